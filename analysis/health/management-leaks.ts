/**
 * The new external sessions that would be sent the subnet of Tenure's management access, because BGP redistributes
 * connected routes. The state check cannot judge them, since they were sent nothing before.
 */
import { itemsOf } from "../../codec/items.ts";
import type { Item } from "../../model/item.ts";
import { formatInstancePath, isInSubtree } from "../../model/path.ts";
import { pathText } from "../../model/tree.ts";
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import type { RoutingChange, Session } from "../../plan/filters/filter-change.ts";
import type { Leak } from "../../plan/state/predict-leaks.ts";
import { sessionKey } from "../../plan/state/totals.ts";
import { ConfigChange } from "../../resources/effects/config-change.ts";
import { ipVersionOf, splitPrefix } from "../../resources/kinds/fields.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { readFacts } from "../links/read-facts.ts";
import { sessionOf } from "./change-reach.ts";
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
  const subnet = added.length === 0 ? undefined : managementSubnet(change, address);
  if (subnet === undefined || !redistributesConnected(change, subnet)) return [];
  const { prefix, vrf } = subnet;
  const external = readFacts(change.after, change.profile)
    .peers.filter(({ localAs, peerAs }) => localAs !== undefined && peerAs !== undefined && localAs !== peerAs)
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
function managementSubnet({ after, profile }: PlannedChange, address: string | undefined): Subnet | undefined {
  const stated = profile.options?.["managementAddress"] ?? address;
  const subnets = readFacts(after, profile).ports.flatMap(({ addresses, vrf }) =>
    addresses
      .filter((each) => splitPrefix(each).address === stated)
      .map((each) => ({ prefix: canonicalPrefix(each), vrf })),
  );
  return subnets.find(({ prefix }) => splitPrefix(prefix).length < (ipVersionOf(prefix) === "ipv4" ? 32 : 128));
}

function redistributesConnected({ schema, profile, before, after }: PlannedChange, subnet: Subnet): boolean {
  const family = familyFor(schema, profile);
  const processes = family === undefined ? [] : [...new ConfigChange(family, before, after).of("BGP").after.values()];
  const process = processes.find(({ vrf }) => vrf === subnet.vrf);
  if (process === undefined) return false;
  // The node of the default VRF may contain those of the others.
  const innermostFirst = processes
    .flatMap((owner) => owner.paths.map((path) => ({ owner, text: formatInstancePath(path) })))
    .toSorted((a, b) => b.text.length - a.text.length);
  const own = itemsOf(after).filter(
    ({ path }) =>
      REDISTRIBUTION.test(path) &&
      /ipv6/iu.test(path) === (ipVersionOf(subnet.prefix) === "ipv6") &&
      innermostFirst.find(({ text }) => isInSubtree(path, text))?.owner === process,
  );
  // The spec lacks a source that only one address family has.
  const isUnread = process.unreadFields?.["redistribute"] !== undefined;
  const isRedistributed = process.spec?.redistribute.includes("connected") === true || (isUnread && own.length > 0);
  return isRedistributed && !own.some(limitsRedistribution);
}

/** Such a policy is not evaluated, so it may withhold the subnet. */
function limitsRedistribution(item: Item): boolean {
  return /route-map|import-policy/u.test(`${item.path} ${"value" in item ? pathText(item.value) : ""}`);
}
