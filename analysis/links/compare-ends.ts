/** What the two ends of a link must agree on. A setting that is not known agrees with every other. */
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import type { Protocol } from "../../plan/state/tables.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../../resources/kinds/fields.ts";
import type { LinkFacts, PeerFacts, PortFacts, Secret } from "./facts.ts";
import type { Link } from "./find-links.ts";

export interface End {
  /** Names it in messages. */
  readonly label: string;
  readonly facts: LinkFacts;
  readonly port: PortFacts | undefined;
  /** Only of a session. */
  readonly peer: PeerFacts | undefined;
}

export type Ends = readonly [End, End];

export interface Mismatch {
  /** Undefined if it breaks the link itself. */
  readonly protocol: Protocol | undefined;
  readonly text: string;
  /** The ends may agree after all. */
  readonly isDoubtful?: true;
  /** It breaks the link also if no routing protocol uses it. */
  readonly isPhysical?: true;
}

type Finding = Pick<Mismatch, "text" | "isDoubtful">;

/** `before` has the same ends in the same order. */
type Comparison = (ends: Ends, before: Ends) => Finding | undefined;

interface Rule extends Pick<Mismatch, "protocol" | "isPhysical"> {
  readonly compare: Comparison;
}

type Setting = string | number | undefined;

const SUBJECTS = { ospf: "OSPF adjacency", isis: "IS-IS adjacency", bgp: "BGP session" } as const;

/** What a mismatch breaks. */
export function subjectOf(protocol: Protocol | undefined): string {
  return protocol === undefined ? "link" : SUBJECTS[protocol];
}

/** The mismatches of `after` that `before` does not have. Where the link itself breaks, its protocols are left out. */
export function addedMismatches(kind: Link["kind"], before: Ends, after: Ends): readonly Mismatch[] {
  const added = RULES[kind].flatMap(({ compare, ...harm }): readonly Mismatch[] => {
    const found = compare(after, before);
    return found === undefined || compare(before, before) !== undefined ? [] : [{ ...harm, ...found }];
  });
  const ofLink = added.filter(({ protocol }) => protocol === undefined);
  return ofLink.length > 0 ? ofLink : added;
}

export function reversed([a, b]: Ends): Ends {
  return [b, a];
}

function differs([a, b]: Ends, what: string, own: Setting, other: Setting): Finding {
  return { text: `${a.label} would have ${what} ${String(own)}, but ${b.label} has ${String(other)}` };
}

function same(
  what: string,
  valueOf: (port: PortFacts) => Setting,
  agree: (a: Setting, b: Setting) => boolean = (a, b) => a === b,
): Comparison {
  return (ends) => {
    const [own, other] = ends.map(({ port }) => port && valueOf(port));
    if (own === undefined || other === undefined || agree(own, other)) return undefined;
    return differs(ends, what, own, other);
  };
}

/** For a comparison that looks from one end at the other. */
function bothWays(compare: Comparison): readonly Comparison[] {
  return [compare, (ends, before) => compare(reversed(ends), reversed(before))];
}

function addressesOf({ port }: End, version: IpVersion): readonly string[] {
  return port?.addresses.filter((each) => ipVersionOf(each) === version) ?? [];
}

/** An end without an address has left the link, which is no disagreement. */
function sharedSubnet(version: IpVersion, fit: (a: string, b: string) => boolean = reachEachOther): Comparison {
  return (ends) => {
    const own = addressesOf(ends[0], version);
    const other = addressesOf(ends[1], version);
    if (own.length === 0 || other.length === 0) return undefined;
    if (own.some((a) => other.some((b) => fit(a, b)))) return undefined;
    return differs(ends, "the address", own.join(" and "), other.join(" and "));
  };
}

/** The ends of an unnumbered link may get any addresses, such as those of their loopbacks. */
function keptSubnet(version: IpVersion): Comparison {
  return (ends, before) => {
    const wasNumbered = before.every((end) => addressesOf(end, version).length > 0);
    return wasNumbered ? sharedSubnet(version)(ends, before) : undefined;
  };
}

function reachEachOther(a: string, b: string): boolean {
  return prefixContains(a, withoutLength(b)) && prefixContains(b, withoutLength(a));
}

function sameAddress([a, b]: Ends): Finding | undefined {
  const taken = new Set(b.port?.addresses.map(withoutLength));
  const address = a.port?.addresses.map(withoutLength).find((each) => taken.has(each));
  if (address === undefined) return undefined;
  return { text: `${a.label} and ${b.label} would both have the address ${address}` };
}

/** Hellos carry the mask, and only point-to-point networks ignore it (RFC 2328, 10.5). */
function ospfMask(ends: Ends, before: Ends): Finding | undefined {
  if (!ends.every(({ port }) => port?.ospf?.network === "broadcast")) return undefined;
  return sharedSubnet("ipv4", (a, b) => canonicalPrefix(a) === canonicalPrefix(b))(ends, before);
}

function ospfChecksMtu(port: PortFacts | undefined): boolean {
  return port?.ospf !== undefined && port.ospf.ignoresMtu !== true;
}

/** Sessions and hellos are small enough to pass, so no check would notice. */
export function mtuWarnings(before: Ends, after: Ends): readonly string[] {
  const compare = same("the MTU", ({ mtu }) => mtu);
  if (after.every(({ port }) => ospfChecksMtu(port)) || compare(before, before) !== undefined) return [];
  const found = compare(after, before);
  return found === undefined ? [] : [`${found.text}. Large packets may be dropped, and no check tests that`];
}

/** Other network types can work together. */
function haveSameNetwork(a: Setting, b: Setting): boolean {
  return a === b || ![a, b].every((each) => each === "broadcast" || each === "point-to-point");
}

function authenticateAlike(a: Setting, b: Setting): boolean {
  return a === b || ([a, b].includes("key chain") && ![a, b].includes("none"));
}

/** Two passive ends form no LAG. */
function formLag(a: Setting, b: Setting): boolean {
  if (a === "off" || b === "off") return a === b;
  return a === "active" || b === "active";
}

function isisLevels(ends: Ends): Finding | undefined {
  const [own, other] = ends.map(({ port }) => port?.isis);
  if (own === undefined || other === undefined) return undefined;
  const common = own.levels.filter((level) => other.levels.includes(level));
  if (common.length === 0) return differs(ends, "IS-IS level", own.levels.join("-"), other.levels.join("-"));
  // Only level 1 stays within an area.
  return common.includes(2) ? undefined : sharedArea(ends, own.areas, other.areas);
}

function sharedArea(ends: Ends, own: readonly string[] = [], other: readonly string[] = []): Finding | undefined {
  if (own.length === 0 || other.length === 0 || own.some((area) => other.includes(area))) return undefined;
  return differs(ends, "IS-IS area", own[0], other[0]);
}

/** The ends need one key ID in common whose secret changes at both or at neither. */
function sameKeys(what: string, keysOf: (end: End) => readonly Secret[] | undefined): Comparison {
  return (ends, before) => {
    const [a, b] = ends;
    const [own, other] = ends.map(keysOf);
    if (own === undefined || other === undefined || own.length + other.length === 0) return undefined;
    if (own.length === 0) return { text: `${a.label} would have no ${what}, but ${b.label} has one` };
    if (other.length === 0) return { text: `${a.label} would have a ${what}, but ${b.label} has none` };
    const pairs = own.flatMap((key) => other.filter(({ id }) => id === key.id).map((twin) => ({ key, twin })));
    const [first] = pairs;
    if (first === undefined) return differs(ends, `the ${what}`, keyIds(own), keyIds(other));
    const [ownBefore, otherBefore] = before.map(keysOf);
    if (pairs.some(({ key, twin }) => isReplaced(key, ownBefore) === isReplaced(twin, otherBefore))) return undefined;
    return isReplaced(first.key, ownBefore)
      ? anotherSecret(ends, what, first.key)
      : anotherSecret(reversed(ends), what, first.twin);
  };
}

function keyIds(keys: readonly Secret[]): string {
  return keys.map(({ id }) => id).join(" and ");
}

function anotherSecret([changing, staying]: Ends, what: string, { isClear }: Secret): Finding {
  const text = `${changing.label} would get another ${what}, but ${staying.label} keeps its own`;
  return isClear === true ? { text } : { text, isDoubtful: true };
}

function isReplaced({ id, fingerprint }: Secret, earlier: readonly Secret[] = []): boolean {
  const old = earlier.find((each) => each.id === id)?.fingerprint;
  return old !== undefined && old.place === fingerprint?.place && old.hmac !== fingerprint.hmac;
}

function expectedAs([a, b]: Ends): Finding | undefined {
  const own = a.peer?.localAs;
  const expected = b.peer?.peerAs;
  if (own === undefined || expected === undefined) return undefined;
  const fits = expected === "external" ? own !== b.peer?.localAs : own === expected;
  if (fits) return undefined;
  const wanted = expected === "external" ? "another AS than its own" : `AS ${String(expected)}`;
  return { text: `${b.label} would expect ${wanted}, but ${a.label} is in AS ${String(own)}` };
}

function expectedAddress([a, b]: Ends): Finding | undefined {
  if (a.peer === undefined || b.peer === undefined || b.peer.port !== undefined) return undefined;
  const { address } = b.peer;
  const hasAddress = (port: PortFacts | undefined): boolean =>
    port?.addresses.some((each) => withoutLength(each) === address) === true;
  const inVrf = a.facts.ports.filter(({ vrf }) => a.facts.hidesVrfs === true || vrf === a.peer?.vrf);
  if (inVrf.some(hasAddress) || addressesOf(a, ipVersionOf(address)).length === 0) return undefined;
  const where = hasAddress(a.port) ? " in the session's VRF" : "";
  return { text: `${a.label} would no longer have the address ${address}${where}, with which ${b.label} peers` };
}

function keptFamilies([a, b]: Ends, before: Ends): Finding | undefined {
  const own = a.peer?.families;
  if (own === undefined) return undefined;
  const wasShared = (family: string): boolean => before.every(({ peer }) => peer?.families?.includes(family));
  const dropped = b.peer?.families?.find((family) => wasShared(family) && !own.includes(family));
  if (dropped === undefined) return undefined;
  return { text: `${a.label} would drop the address family ${dropped}, but ${b.label} keeps it` };
}

/** A port that is shut down, or has no address left, has left the link as a whole. */
function keptProtocol(protocol: "ospf" | "isis", title: string): Comparison {
  return ([a, b], [earlier]) => {
    const stays = a.port?.enabled === true && a.port.addresses.length > 0;
    const leaves = earlier.port?.[protocol] !== undefined && a.port?.[protocol] === undefined;
    if (!stays || !leaves || b.port?.[protocol] === undefined) return undefined;
    return { text: `${a.label} would no longer send hellos of ${title}, but ${b.label} expects them` };
  };
}

function rulesOf(protocol: Protocol | undefined, comparisons: readonly Comparison[]): readonly Rule[] {
  return comparisons.map((compare) => ({ protocol, compare }));
}

const OSPF_RULES = rulesOf("ospf", [
  ...bothWays(keptProtocol("ospf", "OSPF")),
  same("OSPF area", ({ ospf }) => ospf?.area),
  same("the OSPF area type", ({ ospf }) => ospf?.areaType),
  same("the OSPF hello interval", ({ ospf }) => ospf?.hello),
  same("the OSPF dead interval", ({ ospf }) => ospf?.dead),
  same("the OSPF network type", ({ ospf }) => ospf?.network, haveSameNetwork),
  same("the OSPF authentication", ({ ospf }) => ospf?.authentication, authenticateAlike),
  sameKeys("key for OSPF", ({ port }) => port?.ospf?.keys),
  same("the MTU", (port) => (ospfChecksMtu(port) ? port.mtu : undefined)),
  ospfMask,
]);

const ISIS_RULES = rulesOf("isis", [
  ...bothWays(keptProtocol("isis", "IS-IS")),
  isisLevels,
  same("the IS-IS network type", ({ isis }) => isis?.network),
  sameKeys("password for IS-IS", ({ port }) => port?.isis?.keys),
]);

const PORT_RULES: readonly Rule[] = [
  ...rulesOf(undefined, [sameAddress, same("the VLAN tag", ({ tag }) => tag)]),
  { protocol: undefined, compare: same("the LACP mode", ({ lacp }) => lacp, formLag), isPhysical: true },
  ...OSPF_RULES,
  ...ISIS_RULES,
];

const SESSION_RULES = rulesOf("bgp", [
  ...[expectedAddress, expectedAs, keptFamilies].flatMap(bothWays),
  sameKeys("BGP password", ({ peer }) => peer?.keys),
]);

const SHARED_SUBNETS = IP_VERSIONS.map((version) => sharedSubnet(version));
const KEPT_SUBNETS = IP_VERSIONS.map(keptSubnet);

const RULES: Readonly<Record<Link["kind"], readonly Rule[]>> = {
  subnet: [...rulesOf(undefined, SHARED_SUBNETS), ...PORT_RULES],
  cable: [...rulesOf(undefined, KEPT_SUBNETS), ...PORT_RULES],
  bgp: SESSION_RULES,
};
