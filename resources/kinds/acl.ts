import { z } from "zod";
import {
  IP_VERSIONS,
  description,
  integer,
  ipAddress,
  ipVersionOf,
  isAscending,
  listOf,
  name,
  network,
  sequence,
  text,
} from "./fields.ts";
import { ICMP_TYPE_NAMES, NEIGHBOR_TYPES, icmpTypeNumber } from "./icmp.ts";
import { type Kind, named } from "./kind.ts";

export const IP_PROTOCOLS = { icmp: 1, tcp: 6, udp: 17, icmpv6: 58 } as const;
type ProtocolName = keyof typeof IP_PROTOCOLS;
export type IpProtocol = ProtocolName | number;

const PROTOCOL_NAMES = Object.keys(IP_PROTOCOLS) as ProtocolName[];

/** By name, if it has one here. */
export function ipProtocol(number: number): IpProtocol {
  return PROTOCOL_NAMES.find((each) => IP_PROTOCOLS[each] === number) ?? number;
}

export function protocolNumber(protocol: IpProtocol): number {
  return typeof protocol === "number" ? protocol : IP_PROTOCOLS[protocol];
}

/** One port as a number, or `FROM-TO`. */
export type Ports = number | string;

export function portRange(ports: Ports): { readonly from: number; readonly to: number } {
  const [from = Number.NaN, to = from] = String(ports)
    .split(/-|\.\./u)
    .map(Number);
  return { from, to };
}

export function portsOf(from: number, to: number): Ports {
  return from === to ? from : `${String(from)}-${String(to)}`;
}

const PORTS = "expected a port, or a range such as 1000-2000";
const ports = z
  .union([z.int(), z.string().regex(/^\d+(?:(?:-|\.\.)\d+)?$/u, PORTS)], PORTS)
  .transform(portRange)
  .refine(({ from, to }) => from >= 0 && from <= to && to <= 65_535, PORTS)
  .transform(({ from, to }) => portsOf(from, to))
  .optional();

const addresses = z
  .union([z.literal("any"), network, ipAddress], "expected any, an address, or a prefix without host bits")
  .transform((given) => {
    if (given === "any") return undefined;
    return given.includes("/") ? given : `${given}/${ipVersionOf(given) === "ipv4" ? "32" : "128"}`;
  })
  .optional();

const entry = z
  .strictObject({
    name: z.union([text, z.int()], "expected a name").transform(String).optional(),
    sequence,
    description,
    action: z.enum(["permit", "deny"]),
    protocol: z
      .union(
        [z.enum(PROTOCOL_NAMES), integer(1, 254).transform(ipProtocol)],
        "expected tcp, udp, icmp, icmpv6 or a number",
      )
      .optional(),
    source: addresses,
    sourcePrefixList: name.optional(),
    sourcePort: ports,
    destination: addresses,
    destinationPrefixList: name.optional(),
    destinationPort: ports,
    established: z.boolean().optional(),
    icmpType: z
      .union([integer(0, 255), z.enum(ICMP_TYPE_NAMES)], `expected 0 to 255, or ${ICMP_TYPE_NAMES.join(", ")}`)
      .optional(),
    icmpCode: integer(0, 255).optional(),
    log: z.boolean().optional(),
  })
  .refine(
    ({ protocol, sourcePort, destinationPort }) =>
      (sourcePort ?? destinationPort) === undefined || protocol === "tcp" || protocol === "udp",
    { path: ["protocol"], error: "ports need the protocol tcp or udp" },
  )
  .refine(({ protocol, icmpType }) => icmpType === undefined || protocol === "icmp" || protocol === "icmpv6", {
    path: ["protocol"],
    error: "icmpType needs the protocol icmp or icmpv6",
  })
  .refine(({ protocol, icmpType = 0 }) => !Number.isNaN(icmpTypeNumber(protocol, icmpType)), {
    path: ["icmpType"],
    error: "expected a type of ICMP; only ICMPv6 has this one",
  })
  .refine(({ icmpType, icmpCode }) => icmpCode === undefined || icmpType !== undefined, {
    path: ["icmpCode"],
    error: "icmpCode needs icmpType",
  })
  .refine(({ protocol, established }) => established !== true || protocol === "tcp", {
    path: ["protocol"],
    error: "established needs the protocol tcp",
  })
  .refine(
    (each) => !(each.source && each.sourcePrefixList) && !(each.destination && each.destinationPrefixList),
    "expected either an address or a prefix list",
  )
  .transform(({ icmpType, ...rest }): typeof rest & { icmpType?: number | undefined } =>
    icmpType === undefined ? rest : { ...rest, icmpType: icmpTypeNumber(rest.protocol, icmpType) },
  );

function hasDistinctNames(entries: readonly AclEntry[]): boolean {
  const names = entries.flatMap((each) => each.name ?? each.sequence ?? []).map(String);
  return new Set(names).size === names.length;
}

const acl = z.strictObject({
  name,
  version: z.enum(IP_VERSIONS).default("ipv4").describe("ipv4 (default) or ipv6."),
  entries: z
    .array(entry)
    .min(1)
    .refine(isAscending, {
      error: "expected ascending sequence numbers",
      abort: true,
    })
    .refine(hasDistinctNames, "two entries have the same name")
    .describe(
      "List of { action, protocol, source, sourcePort, destination, destinationPort, icmpType, icmpCode, log, " +
        "established, sourcePrefixList, destinationPrefixList, description, name, sequence }. The first match decides: permit or deny.",
    ),
  otherwise: z
    .enum(["deny", "permit"])
    .optional()
    .describe("For packets that match nothing: deny (default) or permit."),
  neighborDiscovery: z
    .boolean()
    .optional()
    .describe(
      "IPv6: true permits neighbor solicitations and advertisements before the last deny. Default: true if the resource " +
        "creates and attaches the ACL.",
    ),
  attach: listOf(
    z.strictObject({ interface: name, direction: z.enum(["in", "out"]) }),
    (each) => `${each.interface} ${each.direction}`,
  )
    .optional()
    .describe("List of { interface, direction }, with direction in or out."),
});

export type AclSpec = z.output<typeof acl>;
export type AclEntry = z.output<typeof entry>;

export function unlessAny(prefix: string | undefined): string | undefined {
  return prefix?.endsWith("/0") === true ? undefined : prefix;
}

export function withoutAny<Entry extends AclEntry>(each: Entry): Entry {
  return { ...each, source: unlessAny(each.source), destination: unlessAny(each.destination) };
}

export function matchesAll({
  protocol,
  source,
  destination,
  sourcePrefixList,
  destinationPrefixList,
}: AclEntry): boolean {
  return (
    (protocol ?? sourcePrefixList ?? destinationPrefixList ?? unlessAny(source) ?? unlessAny(destination)) === undefined
  );
}

/** One of the entries that `neighborDiscovery` stands for. */
export function isNeighborPermit({ protocol, icmpType = 0, icmpCode, ...rest }: AclEntry): boolean {
  const isType = protocol === "icmpv6" && NEIGHBOR_TYPES.includes(icmpType) && icmpCode === undefined;
  return isType && rest.action === "permit" && rest.log !== true && matchesAll(rest);
}

/** The positions of such entries directly before the first entry that matches every packet, or at the end. */
export function neighborPlace(entries: readonly AclEntry[]): { readonly from: number; readonly to: number } {
  const last = entries.findIndex(matchesAll);
  const to = last < 0 ? entries.length : last;
  return { from: entries.slice(0, to).map(isNeighborPermit).lastIndexOf(false) + 1, to };
}

/** An entry that matches every packet is the last rule, and no later entry has an effect. A put may add neighbor discovery. */
function normalAcl(spec: AclSpec): AclSpec {
  const { from, to } = neighborPlace(spec.entries);
  const last = spec.entries[to];
  return {
    ...spec,
    entries: [...spec.entries.slice(0, from), ...(last?.log === true ? [last] : [])].map(withoutAny),
    otherwise: last?.action ?? spec.otherwise,
    neighborDiscovery: undefined,
    attach: spec.attach?.map((each) => ({ ...each, interface: each.interface.replace(/\.0$/u, "") })),
  };
}

export const aclKind: Kind<AclSpec> = {
  lists: {
    entries: { isWatched: true, isWhole: ["sequence", "name", "description"] },
    attach: { key: ["interface", "direction"], onlyAdds: true },
  },
  normal: normalAcl,
  schema: acl
    .refine(
      ({ version, entries }) =>
        entries
          .flatMap(({ source, destination }) => [source, destination])
          .every((prefix) => prefix === undefined || ipVersionOf(prefix) === version),
      { path: ["entries"], error: "expected addresses of the ACL's IP version; for IPv6, add version: ipv6" },
    )
    .refine(
      ({ version, entries }) => entries.every(({ protocol }) => protocol !== (version === "ipv4" ? "icmpv6" : "icmp")),
      { path: ["entries"], error: "expected icmp in an IPv4 ACL, and icmpv6 in an IPv6 ACL" },
    )
    .refine(({ version, neighborDiscovery }) => version === "ipv6" || neighborDiscovery === undefined, {
      path: ["neighborDiscovery"],
      error: "only an IPv6 ACL has neighborDiscovery; add version: ipv6",
    }),
  isFilter: true,
  isOrdered: true,
  endsOpen: ({ entries }) =>
    entries.slice(-1).some((last) => last.action === "permit" && last.log !== true && matchesAll(last)),
  defaults: () => ({ otherwise: "deny" }),
  identify: (spec) => named(spec.version === "ipv4" ? spec.name : `${spec.name} (IPv6)`),
};
