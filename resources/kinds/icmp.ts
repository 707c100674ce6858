/** Names for the common ICMP and ICMPv6 types. */
export const ICMP_TYPES = {
  icmp: {
    "echo-reply": 0,
    "destination-unreachable": 3,
    redirect: 5,
    "echo-request": 8,
    "router-advertisement": 9,
    "router-solicitation": 10,
    "time-exceeded": 11,
    "parameter-problem": 12,
  },
  icmpv6: {
    "destination-unreachable": 1,
    "packet-too-big": 2,
    "time-exceeded": 3,
    "parameter-problem": 4,
    "echo-request": 128,
    "echo-reply": 129,
    "router-solicitation": 133,
    "router-advertisement": 134,
    "neighbor-solicitation": 135,
    "neighbor-advertisement": 136,
    redirect: 137,
  },
} as const;

export const ICMP_TYPE_NAMES = Object.keys({ ...ICMP_TYPES.icmp, ...ICMP_TYPES.icmpv6 });

/** Without these, no neighbor's link-layer address is resolved. */
export const NEIGHBOR_TYPES: readonly number[] = [
  ICMP_TYPES.icmpv6["neighbor-solicitation"],
  ICMP_TYPES.icmpv6["neighbor-advertisement"],
];

/** NaN if the protocol has no type of this name. */
export function icmpTypeNumber(protocol: unknown, type: string | number): number {
  const types: Readonly<Record<string, number>> = protocol === "icmp" ? ICMP_TYPES.icmp : ICMP_TYPES.icmpv6;
  return typeof type === "number" ? type : (types[type] ?? Number.NaN);
}
