/**
 * Statements that Junos does not commit together. The modules that a device serves lack these rules; Juniper publishes
 * them as `junos:must` in its `conf-with-extensions` modules. Only a statement that a resource adds is checked.
 */
import type { MappedChange } from "../../family.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { bundleOf } from "./kinds/lag.ts";
import { INSTANCE, VLAN_LISTS, inLists } from "./network.ts";
import { statementText, unitName } from "./reading.ts";
import { SWITCHING } from "./switchport.ts";
import { memberEntries } from "./unit-references.ts";

interface Added {
  readonly root: ConfigNode;
  /** The nearest node of this name above the added statement. */
  readonly above: (name: string) => ConfigNode;
}

interface CommitRule {
  /** Matches the path of the added statement, without keys. */
  readonly statement: RegExp;
  /** The statements that must not exist. */
  readonly excludes: (added: Added) => readonly ConfigNode[];
  readonly remedy?: string;
}

const RULES: readonly CommitRule[] = [
  { statement: /\/ieee-802\.3ad\/bundle$/u, excludes: notOnMember },
  {
    statement: /\/interfaces\/interface\/mtu$/u,
    excludes: ({ above }) => bundleOf(above("interface")),
    remedy: "give the MTU to the LAG instead",
  },
  { statement: /\/aggregated-ether-options\/minimum-links$/u, excludes: notWithMinimumLinks },
  { statement: /\/unit\/vlan-id$/u, excludes: within("interface", "stacked-vlan-tagging") },
  { statement: /\/family\/inet\/address$/u, excludes: within("inet", "dhcp", "unnumbered-address") },
  { statement: /\/family\/inet6\/address$/u, excludes: within("inet6", "unnumbered-address") },
  { statement: /\/unit\/family\/iso$/u, excludes: within("unit", SWITCHING), remedy: "make the port routed first" },
  { statement: /\/unit\/family\/(?:inet6?|iso)$/u, excludes: (added) => [...inVlans(added), ...inSwitches(added)] },
  { statement: /\/family\/ethernet-switching\/(?:interface-mode|vlan)$/u, excludes: inVlans },
  {
    statement: /^configuration\/vlans$/u,
    excludes: bridgeDomains,
    remedy: "state another bridge domain in a Native resource",
  },
  { statement: /\/group\/multihop$/u, excludes: within("group", "ttl") },
  { statement: /\/neighbor\/multihop$/u, excludes: within("neighbor", "ttl") },
  { statement: /\/dynamic-neighbor\/peer-auto-discovery$/u, excludes: authenticationAlgorithms },
  { statement: /\/ospf\/area\/interface\/passive$/u, excludes: within("interface", "secondary") },
  { statement: /\/user\/authentication\/ssh-\w+$/u, excludes: within("authentication", "no-public-keys") },
];

export function refuseCommitFailures({ root, added, stays }: MappedChange): void {
  for (const node of added) {
    const path = node.path.map(({ name }) => name).join("/");
    for (const { excludes, remedy = "delete that first" } of RULES.filter(({ statement }) => statement.test(path))) {
      const conflict = excludes({ root, above: (name) => ancestorOf(node, name) }).find(stays);
      if (conflict === undefined) continue;
      const message = `Junos does not commit "${statementText(node)}" together with "${statementText(conflict)}"`;
      node.refuse("InvalidArgument", node.field, `${message}; ${remedy}`);
    }
  }
}

function ancestorOf({ parent }: ConfigNode, name: string): ConfigNode {
  return parent.name === "" || parent.name === name ? parent : ancestorOf(parent, name);
}

function within(ancestor: string, ...paths: readonly string[]): CommitRule["excludes"] {
  return ({ above }) => paths.map((path) => above(ancestor).at(path));
}

/** The LAG mapping itself refuses VLAN tagging and units. */
function notOnMember({ root, above }: Added): ConfigNode[] {
  const port = above("interface");
  const queueing = root.at("configuration/class-of-service/interfaces/interface", port.key);
  const profile = "output-traffic-control-profile";
  return [
    ...["mtu", "passive-monitor-mode"].map((path) => port.at(path)),
    ...["scheduler-map", "shaping-rate", profile].map((path) => queueing.at(path)),
    ...queueing
      .entries("unit")
      .flatMap((unit) => ["classifiers", "rewrite-rules", profile].map((path) => unit.at(path))),
    root.at("configuration/system/autoinstallation"),
  ];
}

function notWithMinimumLinks({ above }: Added): ConfigNode[] {
  const options = above("aggregated-ether-options");
  const speed = options.at("link-speed");
  return [options.at("minimum-bandwidth"), ...(speed.value("") === "mixed" ? [speed] : [])];
}

const entriesInVlans = inLists(
  VLAN_LISTS.map((list) => `${list}/interface`),
  ({ key }) => [unitName(key)],
);

function inVlans(added: Added): ConfigNode[] {
  return entriesInVlans(added.root, unitOf(added));
}

function inSwitches(added: Added): ConfigNode[] {
  const entries = memberEntries(added.root, unitOf(added));
  return entries.filter(({ parent }) => parent.value("instance-type") === "virtual-switch");
}

function unitOf({ above }: Added): string {
  return `${above("interface").key}.${above("unit").key}`;
}

function bridgeDomains({ root }: Added): ConfigNode[] {
  return [root.at("configuration"), ...root.entries(INSTANCE)].map((each) => each.at("bridge-domains"));
}

/** The mapping of BGPDynamicPeer checks the settings that have a field. */
function authenticationAlgorithms({ above }: Added): ConfigNode[] {
  return ["group", "bgp"].map((level) => above(level).at("authentication-algorithm"));
}
