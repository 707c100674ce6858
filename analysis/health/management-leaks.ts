/**
 * The new external sessions that would be sent the subnet of Tenure's management access, because BGP redistributes
 * connected routes. The state check cannot judge them, since they were sent nothing before.
 */
import { itemsOf } from "../../codec/items.ts";
import type { Item } from "../../model/item.ts";
import { formatInstancePath, innermostOwner } from "../../model/path.ts";
import { type DataTree, pathText } from "../../model/tree.ts";
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import type { RoutingChange, Session } from "../../plan/filters/filter-change.ts";
import type { Leak } from "../../plan/state/predict-leaks.ts";
import { sessionKey } from "../../plan/state/totals.ts";
import { ConfigChange } from "../../resources/effects/config-change.ts";
import { ipVersionOf, splitPrefix } from "../../resources/kinds/fields.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { blocksOf } from "../links/config-lines.ts";
import type { PortFacts } from "../links/facts.ts";
import { familyOf, vrfOf } from "../links/line-peers.ts";
import { readFacts } from "../links/read-facts.ts";
import { sessionOf } from "./change-reach.ts";
import { managementAddress } from "./in-band.ts";
import type { PlannedChange } from "./plan-checks.ts";

interface Subnet {
  readonly prefix: string;
  readonly vrf: string | undefined;
}

const REDISTRIBUTION = /bgp.*redistribute.*connected|table-connection.*DIRECTLY_CONNECTED.*BGP/u;

export function managementLeaks(
  change: PlannedChange,
  routing: readonly RoutingChange[],
  address: string | undefined,
): readonly Leak[] {
  const added = routing.filter(({ isNew }) => isNew === true);
  if (added.length === 0) return [];
  const { ports, peers } = readFacts(change.after, change.profile);
  const subnet = managementSubnet(ports, managementAddress(change.profile, address));
  if (subnet === undefined || !redistributesConnected(change, subnet)) return [];
  const { prefix, vrf } = subnet;
  const external = peers
    .filter(({ localAs, peerAs }) => localAs !== undefined && peerAs !== undefined && localAs !== peerAs)
    .map(sessionOf);
  // A peer inside the subnet has a route to it anyway.
  const learnsIt = (session: Session): boolean =>
    session.direction === "out" &&
    session.vrf === vrf &&
    session.family === ipVersionOf(prefix) &&
    external.includes(sessionKey(session)) &&
    !prefixContains(prefix, session.peer);
  return added
    .filter(({ fateOf }) => fateOf({ prefix, protocol: "connected" }) === "permitted")
    .flatMap(({ sessions }) => sessions.filter(learnsIt))
    .map((session) => ({ session: sessionKey(session), routes: "its management subnet", prefix }));
}

/** None for a loopback, which is meant to be advertised. */
function managementSubnet(ports: readonly PortFacts[], stated: string | undefined): Subnet | undefined {
  const subnets = ports.flatMap(({ addresses, vrf }) =>
    addresses
      .filter((each) => splitPrefix(each).address === stated)
      .map((each) => ({ prefix: canonicalPrefix(each), vrf })),
  );
  return subnets.find(({ prefix }) => splitPrefix(prefix).length < (ipVersionOf(prefix) === "ipv4" ? 32 : 128));
}

function redistributesConnected({ schema, profile, before, after }: PlannedChange, subnet: Subnet): boolean {
  const family = familyFor(schema, profile);
  if (family?.kinds.BGP === undefined) return hasRedistributingLine(after, subnet);
  const processes = [...new ConfigChange(family, before, after).of("BGP").after.values()];
  const process = processes.find(({ vrf }) => vrf === subnet.vrf);
  if (process === undefined) return false;
  // The node of the default VRF may contain those of the others.
  const processOf = innermostOwner(processes, ({ paths }) => paths.map((path) => formatInstancePath(path)));
  const own = itemsOf(after).filter(
    ({ path }) =>
      REDISTRIBUTION.test(path) &&
      /ipv6/iu.test(path) === (ipVersionOf(subnet.prefix) === "ipv6") &&
      processOf(path) === process,
  );
  // The spec lacks a source that only one address family has.
  const isUnread = process.unreadFields?.["redistribute"] !== undefined;
  const isRedistributed = process.spec?.redistribute.includes("connected") === true || (isUnread && own.length > 0);
  return isRedistributed && !own.some(limitsRedistribution);
}

/** IOS and EOS. A line outside the address families counts only for IPv4. */
function hasRedistributingLine(tree: DataTree, { prefix, vrf = "" }: Subnet): boolean {
  const lines = blocksOf(tree)
    .filter(({ header }) => header.startsWith("router bgp "))
    .flatMap((router) => router.lines)
    .filter((line) => /^redistribute connected\b/u.test(line.text))
    .filter((line) => vrfOf(line) === vrf && familyOf(line) === ipVersionOf(prefix));
  return lines.length > 0 && !lines.some(({ text }) => / (?:route-map|rcf) /u.test(text));
}

/** Such a policy is not evaluated, so it may withhold the subnet. */
function limitsRedistribution(item: Item): boolean {
  return /route-map|import-policy/u.test(`${item.path} ${"value" in item ? pathText(item.value) : ""}`);
}
