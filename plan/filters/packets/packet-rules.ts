/** The entries of an access list, in no vendor's words, and the packets that they match. */
import type { Conditions } from "../conditions.ts";
import { BLOCK, type Diagram, type Diagrams, PASS } from "../diagrams.ts";
import { type Bits, type Field, type Range, bitsSet, rangeSet } from "../fields.ts";
import { inPairs, intersection, union } from "../sets.ts";

export const PROTOCOLS = { icmp: 1, tcp: 6, udp: 17, icmpv6: 58 } as const;

/** In the order of their questions, which is also the order in which a set of packets is described. */
export const HEADER = {
  protocol: { first: 0, width: 8 },
  destinationPort: { first: 8, width: 16 },
  icmpType: { first: 24, width: 8 },
  icmpCode: { first: 32, width: 8 },
  established: { first: 40, width: 1 },
  sourcePort: { first: 41, width: 16 },
  source: { first: 57, width: 128 },
  destination: { first: 185, width: 128 },
} as const satisfies Record<string, Field>;

export const NUMBER_FIELDS = [
  "protocol",
  "destinationPort",
  "icmpType",
  "icmpCode",
  "established",
  "sourcePort",
] as const;
export type NumberField = (typeof NUMBER_FIELDS)[number];

/** A field that is absent may have any value. Ports, ICMP fields and `established` need their protocol. */
export type Service = Readonly<Partial<Record<NumberField, readonly Range[] | undefined>>>;

/** A packet must match one of the services, one of the sources and one of the destinations. */
export interface PacketRule {
  /** Rules with the same identity match the same packets, with the same action. */
  readonly identity: string;
  readonly permits: boolean;
  readonly services: readonly Service[];
  readonly sources: readonly Bits[];
  readonly destinations: readonly Bits[];
  /** Its line, if that has a further condition which is not modelled. */
  readonly unmodelled?: string | undefined;
}

export function only(value: number): readonly Range[] {
  return [{ from: value, to: value }];
}

export function ruleForAll(permits: boolean): PacketRule {
  return { identity: permits ? "permit" : "deny", permits, services: [{}], sources: [""], destinations: [""] };
}

export const NEIGHBOR_DISCOVERY: PacketRule = {
  ...ruleForAll(true),
  identity: "neighbor discovery",
  services: [{ protocol: only(PROTOCOLS.icmpv6), icmpType: [{ from: 135, to: 136 }] }],
};

/** Before the implicit deny of an IPv6 list. Catalyst switches have the first, but IOS-XE routers such as the ASR 1000 do not. */
export const IMPLICIT_PERMITS: Readonly<Record<"neighborDiscovery" | "icmpv6", PacketRule>> = {
  neighborDiscovery: {
    ...NEIGHBOR_DISCOVERY,
    identity: "implicit neighbor discovery",
    unmodelled: "the implicit permit of neighbor discovery that some models have",
  },
  icmpv6: {
    ...ruleForAll(true),
    identity: "implicit ICMPv6",
    services: [{ protocol: only(PROTOCOLS.icmpv6) }],
    unmodelled: "the implicit permit of ICMPv6 that some models have",
  },
};

/** It may permit or deny any packet. */
export function unknownRules(line: string, identity = line): readonly PacketRule[] {
  return [true, false].map((permits) => ({
    ...ruleForAll(permits),
    identity: `${String(permits)} ${identity}`,
    unmodelled: line,
  }));
}

export function packetsOf(conditions: Conditions, rule: PacketRule): Diagram {
  const { diagrams } = conditions;
  const further = rule.unmodelled === undefined ? PASS : conditions.unmodelled(rule.unmodelled, rule.identity);
  const destinations = rule.destinations.map((bits) => bitsSet(diagrams, HEADER.destination.first, bits, further));
  const rest = union(diagrams, destinations);
  const sources = rule.sources.map((bits) => bitsSet(diagrams, HEADER.source.first, bits, rest));
  const services = rule.services.map((service) => serviceSet(diagrams, service));
  return intersection(diagrams, [union(diagrams, services), union(diagrams, sources)]);
}

/** The list ends with a rule for all packets. */
export function permittedPackets(conditions: Conditions, rules: readonly PacketRule[]): Diagram {
  return firstVerdict(conditions.diagrams, rules, (rule) => packetsOf(conditions, rule)) ?? BLOCK;
}

/** The verdict of the first rule that matches a packet. Undefined if there are no rules. */
export function firstVerdict(
  diagrams: Diagrams,
  rules: readonly PacketRule[],
  matchedBy: (rule: PacketRule) => Diagram,
): Diagram | undefined {
  const entries = rules.map((rule) => diagrams.guard(matchedBy(rule), rule.permits ? PASS : BLOCK));
  return inPairs(entries, (a, b) => diagrams.first(a, b));
}

function serviceSet(diagrams: Diagrams, service: Service): Diagram {
  const fields = NUMBER_FIELDS.map((name) => {
    const sets = service[name]?.map((range) => rangeSet(diagrams, HEADER[name], range));
    return sets === undefined ? PASS : union(diagrams, sets);
  });
  return intersection(diagrams, fields);
}

/** False only if no packet matches both. It is much cheaper than their diagrams. */
export function mayOverlap(one: PacketRule, other: PacketRule): boolean {
  return (
    somePair(one.sources, other.sources, bitsOverlap) &&
    somePair(one.destinations, other.destinations, bitsOverlap) &&
    somePair(one.services, other.services, servicesOverlap)
  );
}

function somePair<Item>(some: readonly Item[], others: readonly Item[], test: (a: Item, b: Item) => boolean): boolean {
  return some.some((one) => others.some((other) => test(one, other)));
}

function bitsOverlap(one: Bits, other: Bits): boolean {
  for (let at = Math.min(one.length, other.length) - 1; at >= 0; at -= 1)
    if (one[at] !== other[at] && one[at] !== "x" && other[at] !== "x") return false;
  return true;
}

function servicesOverlap(one: Service, other: Service): boolean {
  return NUMBER_FIELDS.every((name) => {
    const some = one[name];
    const others = other[name];
    return (
      some === undefined || others === undefined || somePair(some, others, (a, b) => a.from <= b.to && b.from <= a.to)
    );
  });
}
