/** The links whose ends a plan makes disagree, and whether state shows that they work today. */
import { groupBy } from "../../model/grouped.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { statedName } from "../../plan/state/prefix-names.ts";
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import { isSameInterface } from "../../plan/state/expected-state.ts";
import { statedOn } from "../../plan/state/stated-losses.ts";
import { PROTOCOLS, type Protocol } from "../../plan/state/tables.ts";
import { inVrf } from "../../plan/state/totals.ts";
import { type End, type Ends, type Mismatch, addedMismatches, mtuWarnings, subjectOf } from "./compare-ends.ts";
import { addressHolders, duplicateWarnings } from "./duplicate-addresses.ts";
import { type LinkedDevice, NO_FACTS, type PeerFacts } from "./facts.ts";
import type { Link, LinkEnd } from "./find-links.ts";
import { type LinkChange, isWorking, peerIn, portIn } from "./link-change.ts";
import { shutdownWarnings } from "./shut-ports.ts";
import { trunkWarnings } from "./trunk-vlans.ts";
import { unknownEndWarnings } from "./unknown-ends.ts";

export interface PlannedNetwork {
  /** By device id. */
  readonly changes: ReadonlyMap<string, LinkChange>;
  /** Before the plan: the links of the changed devices, and the devices at their ends. */
  readonly links: readonly Link[];
  readonly devices: ReadonlyMap<string, LinkedDevice>;
  /** The request's `expectLoss`. */
  readonly stated: readonly string[];
  /** Each device has a transaction of its own, as in a rollout. */
  readonly isPerDevice: boolean;
}

export interface LinkProblem {
  /** Sentences, without the last period. */
  readonly problem: string;
  /** Only if the link is known to work and the request does not state its loss: the entry of `expectLoss` for it. */
  readonly statement?: string;
}

type Side = "before" | "after";

export function linkProblems(network: PlannedNetwork): readonly LinkProblem[] {
  const broken = new Set<string>();
  const problems: LinkProblem[] = [];
  const links = distinctLinks(network);
  // The links of ports come first, so that a session is not reported beside the link that carries it.
  for (const link of links) {
    const ports = keyOf(link, ({ port }) => port.name);
    if (broken.has(ports)) continue;
    const { mismatches, isParted } = mismatchesOf(network, link);
    if (mismatches.some(({ protocol }) => protocol === undefined)) broken.add(ports);
    for (const [protocol, same] of Map.groupBy(mismatches, (each) => each.protocol))
      problems.push(problemOf(network, link, { protocol, mismatches: same, isParted }));
  }
  const warnings = [...endWarnings(network, links), ...deviceWarnings(network)];
  return [...problems, ...warnings.map((problem) => ({ problem }))];
}

/** A link between two changed devices counts once. */
function distinctLinks({ links }: PlannedNetwork): readonly Link[] {
  const nameOf = ({ port, peer }: LinkEnd): string => `${port.name} ${peer?.address ?? ""}`;
  return groupBy(links, (link) => keyOf(link, nameOf)).map(([first]) => first);
}

function endWarnings(network: PlannedNetwork, links: readonly Link[]): readonly string[] {
  const ofPorts = links.filter(({ kind }) => kind !== "bgp");
  return ofPorts.flatMap((link) => {
    const before = endsOf(network, link, "before");
    const after = endsOf(network, link, "after");
    return [...(link.kind === "cable" ? trunkWarnings(before, after) : []), ...mtuWarnings(before, after)];
  });
}

function deviceWarnings({ changes, links, devices }: PlannedNetwork): readonly string[] {
  const linksOf = Map.groupBy(links, ({ near }) => near.device);
  const holders = addressHolders(
    [...devices.values()].map((each) => ({ ...each, facts: changes.get(each.device)?.after ?? each.facts })),
  );
  return [...changes.values()].flatMap((change) => {
    const own = { name: devices.get(change.device)?.name ?? change.device, links: linksOf.get(change.device) ?? [] };
    return [
      ...shutdownWarnings(change, own.name),
      ...unknownEndWarnings(change, own),
      ...duplicateWarnings(change, own, holders),
    ];
  });
}

function keyOf({ near, far }: Link, name: (end: LinkEnd) => string): string {
  return JSON.stringify([near, far].map((end) => `${end.device} ${name(end)}`).sort());
}

function endAt({ changes, devices }: PlannedNetwork, { device, name, port, peer }: LinkEnd, side: Side): End {
  const facts = changes.get(device)?.[side] ?? devices.get(device)?.facts ?? NO_FACTS;
  return {
    label: isNumbered(peer) ? name : `${name} ${port.name}`,
    facts,
    port: portIn(facts, port.name),
    peer: peerIn(facts, peer),
  };
}

function endsOf(network: PlannedNetwork, { near, far }: Link, side: Side): Ends {
  return [endAt(network, near, side), endAt(network, far, side)];
}

/** Any other end is named by its port. */
function isNumbered(peer: PeerFacts | undefined): peer is PeerFacts {
  return peer !== undefined && peer.port === undefined;
}

interface Broken {
  readonly mismatches: readonly Mismatch[];
  /** The ends agree after the plan, but not while only one of them has its change. */
  readonly isParted: boolean;
}

function mismatchesOf(network: PlannedNetwork, { kind, near, far }: Link): Broken {
  const compare = (first: LinkEnd, second: LinkEnd, side: Side): readonly Mismatch[] =>
    addedMismatches(
      kind,
      [endAt(network, first, "before"), endAt(network, second, "before")],
      [endAt(network, first, "after"), endAt(network, second, side)],
    );
  const mismatches = compare(near, far, "after");
  if (mismatches.length > 0 || !network.isPerDevice) return { mismatches, isParted: false };
  const nearFirst = compare(near, far, "before");
  return { mismatches: nearFirst.length > 0 ? nearFirst : compare(far, near, "before"), isParted: true };
}

interface Breakage extends Broken {
  readonly protocol: Protocol | undefined;
}

function problemOf(network: PlannedNetwork, link: Link, breakage: Breakage): LinkProblem {
  const { near, far } = link;
  const certain = breakage.mismatches.find(({ isDoubtful }) => isDoubtful !== true);
  const shown = certain ?? breakage.mismatches[0];
  const problem = `${shown?.text ?? ""}. ${remedyOf(breakage, certain !== undefined)}`;
  const isShut = endsOf(network, link, "after").some(
    ({ port, peer }) => port?.enabled === false || peer?.enabled === false,
  );
  const isIntended = isStated(network.stated, near) || isStated(network.stated, far);
  if (certain === undefined || isShut || isIntended) return { problem };
  if (!isConfirmed(network, link, breakage)) return { problem: `${problem}. State does not show that it works now` };
  return { problem, statement: statementFor(near) };
}

function remedyOf({ protocol, isParted }: Breakage, isCertain: boolean): string {
  const subject = subjectOf(protocol);
  if (isParted)
    return `The ${subject} breaks between the two changes, so change both ends in an all-or-nothing plan, without a rollout`;
  return `The ${subject} breaks unless ${isCertain ? "one plan changes both ends" : "the secrets are the same"}`;
}

function statementFor({ name, port, peer }: LinkEnd): string {
  if (!isNumbered(peer)) return `${name}:${port.name}`;
  return statedName(peer.address, peer.vrf);
}

function isConfirmed(
  network: PlannedNetwork,
  { near, far, isSeen }: Link,
  { protocol, mismatches }: Breakage,
): boolean {
  if (isSeen === true && mismatches.some(({ isPhysical }) => isPhysical)) return true;
  return works(network, near, far, protocol) || works(network, far, near, protocol);
}

/** A port that is up may face any device, so only a neighbor or a session confirms a link. */
function works({ changes }: PlannedNetwork, own: LinkEnd, other: LinkEnd, protocol: Protocol | undefined): boolean {
  const change = changes.get(own.device);
  if (change === undefined) return false;
  const addresses = new Set(other.addresses.map(withoutLength));
  const isOnLink = ({ address, port }: PeerFacts): boolean => addresses.has(address) || port === own.port.name;
  const peers = own.peer ? [own.peer] : change.before.peers.filter(isOnLink);
  return (protocol === undefined ? PROTOCOLS : [protocol]).some((each) => isWorking(change, each, own.port, peers));
}

/** By its port, its subnet, its address or its peer. */
function isStated(stated: readonly string[], { name, port, addresses, peer }: LinkEnd): boolean {
  const vrf = peer?.vrf ?? port.vrf;
  const subnets = addresses.map((each) => statedName(canonicalPrefix(each), vrf));
  const hosts = [...addresses.map(withoutLength), ...(peer ? [peer.address] : [])].map((each) => inVrf(each, vrf));
  return statedOn(name, stated).some(
    (each) => [...subnets, ...hosts].includes(each) || isSameInterface(each, port.name),
  );
}
