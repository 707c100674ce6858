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
} from "./fields.ts";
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
    sourcePort: ports,
    destination: addresses,
    destinationPort: ports,
    log: z.boolean().optional(),
  })
  .refine(
    ({ protocol, sourcePort, destinationPort }) =>
      (sourcePort ?? destinationPort) === undefined || protocol === "tcp" || protocol === "udp",
    { path: ["protocol"], error: "ports need the protocol tcp or udp" },
  );

const acl = z.strictObject({
  name,
  version: z.enum(IP_VERSIONS).default("ipv4").describe("ipv4 (default) or ipv6."),
  entries: z
    .array(entry)
    .min(1)
    .refine(isAscending, "expected ascending sequence numbers on all entries, or none")
    .describe(
      "List of { action, protocol, source, sourcePort, destination, destinationPort, log, description, sequence }. " +
        "The first match decides: permit or deny.",
    ),
  otherwise: z
    .enum(["deny", "permit"])
    .optional()
    .describe("For packets that match nothing: deny (default) or permit."),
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

/** An entry that matches every packet is the last rule, and no later entry has an effect. */
function normalAcl(spec: AclSpec): AclSpec {
  const entries = spec.entries.map((each) => ({
    ...each,
    source: unlessAny(each.source),
    destination: unlessAny(each.destination),
  }));
  const last = entries.findIndex(
    (each) => !each.log && (each.protocol ?? each.source ?? each.destination) === undefined,
  );
  return {
    ...spec,
    entries: last < 0 ? entries : entries.slice(0, last),
    otherwise: entries[last]?.action ?? spec.otherwise,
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
    ),
  isFilter: true,
  isOrdered: true,
  endsOpen: ({ entries }) =>
    entries
      .slice(-1)
      .some(
        ({ action, protocol, source, destination, log }) =>
          action === "permit" &&
          log !== true &&
          (protocol ?? unlessAny(source) ?? unlessAny(destination)) === undefined,
      ),
  defaults: () => ({ otherwise: "deny" }),
  identify: (spec) => named(spec.version === "ipv4" ? spec.name : `${spec.name} (IPv6)`),
};
