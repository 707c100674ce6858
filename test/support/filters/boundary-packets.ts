/** Packets at the edges of an access list's entries: just inside in most fields, and sometimes just outside. */
import { BITS, formatAddress, ones } from "./addresses.ts";
import { ICMP_OF, PROTOCOLS, hasPorts } from "./names.ts";

const clamp = (value, last) => Math.min(last, Math.max(0, value));

function addressAt(dice, family, { base, wildcard }) {
  const bits = BITS[family];
  const [first, last] = [base & ~wildcard, base | wildcard];
  const inside = dice.pick([first, last, first | (dice.bits(bits) & wildcard)]);
  const outside = dice.pick([first - 1n, last + 1n, inside ^ (1n << BigInt(dice.below(bits)))]);
  return formatAddress(family, (dice.oneIn(5) ? outside : inside) & ones(bits));
}

function portAt(dice, condition) {
  const edge = dice.pick(condition?.ports ?? []) ?? dice.pick([0, 1024, 65_535, dice.below(65_536)]);
  return clamp(edge + dice.pick([-1, 0, 0, 1]), 65_535);
}

const byteAt = (dice, value) => clamp((value ?? dice.below(256)) + dice.pick([-1, 0, 0, 0, 0, 1]), 255);

function protocolAt(dice, family, protocol) {
  if (protocol !== undefined) return dice.oneIn(10) ? byteAt(dice, protocol) : protocol;
  return dice.pick([PROTOCOLS.tcp, PROTOCOLS.udp, ICMP_OF[family], dice.below(256)]);
}

/** The fields that `rule` leaves open come from `other`, so that the packet lies where the two overlap. */
function boundaryPacket(dice, family, rule, other) {
  const block = (field) => (other[field].wildcard < rule[field].wildcard && dice.oneIn(2) ? other : rule)[field];
  const protocol = protocolAt(dice, family, rule.protocol ?? other.protocol);
  const isIcmp = protocol === ICMP_OF[family];
  const name = Object.keys(PROTOCOLS).find((each) => PROTOCOLS[each] === protocol);
  return {
    protocol: hasPorts(protocol) || isIcmp ? name : protocol,
    source: addressAt(dice, family, block("source")),
    destination: addressAt(dice, family, block("destination")),
    ...(hasPorts(protocol) && {
      sourcePort: portAt(dice, rule.sourcePorts ?? other.sourcePorts),
      destinationPort: portAt(dice, rule.destinationPorts ?? other.destinationPorts),
    }),
    ...(isIcmp && {
      icmpType: byteAt(dice, rule.icmpType ?? other.icmpType),
      icmpCode: byteAt(dice, rule.icmpCode ?? other.icmpCode ?? 0),
    }),
    ...(protocol === PROTOCOLS.tcp && dice.oneIn(2) && { established: true }),
  };
}

/** Half of the packets are at the entries that only one of the two lists has. */
export function boundaryPackets(dice, family, [before, after], count) {
  const textOf = (rule) => JSON.stringify(rule, (_, value) => (typeof value === "bigint" ? String(value) : value));
  const all = [...before, ...after].filter((rule) => rule !== undefined);
  const groups = [...Map.groupBy(all, textOf).values()];
  const edited = groups.filter((group) => group.length % 2 === 1).flat();
  const pickRule = () => dice.pick(edited.length > 0 && dice.oneIn(2) ? edited : all);
  return dice.times(count, () => boundaryPacket(dice, family, pickRule(), pickRule()));
}
