/** Statements outside `interfaces` that refer to a port's unit 0. The modules do not declare these references. */
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, inLists } from "./network.ts";
import { statementText, unitName } from "./reading.ts";

const SPANNING_TREE = /^(?:stp|rstp|mstp|vstp)$/u;
const ROUTING = /^(?:ospf3?|isis|pim|ldp)$/u;
const UNRELATED = /^(?:interfaces|groups|policy-options|firewall|system)$/u;

/** The entries with which routing instances list the unit. */
export const memberEntries = inLists([`${INSTANCE}/interface`], ({ key }) => [unitName(key)]);

/** Junos refuses a commit with spanning tree on a port that does not switch. */
export function leaveSpanningTree(root: ConfigNode, port: string): void {
  const protocols = root.at("configuration/protocols").children();
  for (const protocol of protocols.filter(({ name }) => SPANNING_TREE.test(name)))
    for (const entry of nodesBelow(protocol, (each) => each.name === "interface" && unitName(each.key) === `${port}.0`))
      entry.drop();
}

/** For a unit 0 that the put deletes. */
export function releaseUnit(root: ConfigNode, port: string, field: string): void {
  leaveSpanningTree(root, port);
  const statements = root
    .at("configuration")
    .children()
    .filter(({ name }) => !UNRELATED.test(name))
    .flatMap((top) => nodesBelow(top, (each) => (each.value("") ?? each.key) === `${port}.0`))
    .filter(({ path }) => !SPANNING_TREE.test(path[2]?.name ?? ""))
    .map(statementText);
  if (statements.length > 0)
    root.warn(field, `${port}.0 is deleted, but these statements still refer to it: ${statements.join("; ")}`);
}

/** For a unit that leaves a routing instance. */
export function warnOfProtocols(instance: ConfigNode, unit: string): void {
  const isUnit = (each: ConfigNode): boolean => each.name === "interface" && unitName(each.key) === unit;
  const names = instance
    .at("protocols")
    .children()
    .flatMap((each) => (ROUTING.test(each.name) && nodesBelow(each, isUnit).length > 0 ? each.name : []));
  if (names.length > 0)
    instance.warn("vrf", `${unit} is still under ${names.join(", ")} in the instance that it leaves; delete it there`);
}

function nodesBelow(parent: ConfigNode, isWanted: (node: ConfigNode) => boolean): ConfigNode[] {
  return parent.children().flatMap((each) => (isWanted(each) ? each : nodesBelow(each, isWanted)));
}
