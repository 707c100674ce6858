/** An ACL is a firewall filter. Junos discards what no term matches, and accepts in a term without an action. */
import type { Capability, ResourceRequest } from "../../../family.ts";
import { type AclEntry, type AclSpec, aclKind, ipProtocol, protocolNumber } from "../../../kinds/acl.ts";
import { IP_VERSIONS, type IpVersion, isAscending } from "../../../kinds/fields.ts";
import { splitName } from "../../../kinds/interface.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { INTERFACE } from "../network.ts";
import {
  type Read,
  described,
  inheritedFrom,
  interfaceTemplates,
  keysOf,
  plainPrefix,
  refuseInherited,
  resourceName,
  unknownStatement,
} from "../reading.ts";
import { INET, SWITCHING } from "../switchport.ts";

const FIREWALL = "configuration/firewall";
/** New filters go into the first list. */
const LISTS = { ipv4: ["family/inet/filter", "filter"], ipv6: ["family/inet6/filter"] } as const;
const PROTOCOL_LISTS = ["protocol", "payload-protocol", "next-header"];
const MATCHES = [...PROTOCOL_LISTS, "source-address", "destination-address", "source-port", "destination-port"];
const LOGS = ["then/syslog", "then/log"];
const KNOWN = new RegExp(
  `^(?:interface-specific|term/from/(?:${MATCHES.join("|")})|term/then/(?:accept|discard|log|syslog|count))$`,
  "u",
);
const DIRECTIONS = [
  ["in", "input"],
  ["out", "output"],
] as const;

const PROTOCOLS = new Map(
  Object.entries({
    ...{ icmp: 1, igmp: 2, ipip: 4, tcp: 6, egp: 8, udp: 17, ipv6: 41, rsvp: 46, gre: 47, esp: 50, ah: 51 },
    ...{ icmp6: 58, icmpv6: 58, ospf: 89, pim: 103, vrrp: 112, sctp: 132 },
  }),
);
const PORTS = new Map(
  Object.entries({
    ...{ "ftp-data": 20, ftp: 21, ssh: 22, telnet: 23, smtp: 25, tacacs: 49, domain: 53, bootps: 67, dhcp: 67 },
    ...{ bootpc: 68, tftp: 69, http: 80, pop3: 110, ntp: 123, imap: 143, snmp: 161, snmptrap: 162, bgp: 179 },
    ...{ ldap: 389, https: 443, syslog: 514, rip: 520, msdp: 639, ldp: 646, radius: 1812, radacct: 1813 },
  }),
);

export const aclCapability: Capability<AclSpec> = {
  read: ({ root }) =>
    IP_VERSIONS.flatMap((version) => {
      const filters = LISTS[version].flatMap((list) => root.at(FIREWALL).entries(list));
      const uses = filters.length === 0 ? [] : usesOf(root, version);
      return filters.map((filter) => readFilter(root, filter, version, uses));
    }),
  ensure(request) {
    const { root, spec, existing } = request;
    const filter = filterEntry(request).only().for("entries");
    refuseInherited(root, filter);
    filter.dependOn("interface-specific");
    const { terms, last } = termsOf(filter);
    const before = existing?.spec?.entries.map(meaningOf) ?? [];
    const isSame = before.join() === spec.entries.map(meaningOf).join();
    const { otherwise = "deny" } = spec;
    for (const [index, entry] of spec.entries.entries()) {
      const name = String(entry.sequence ?? (isSame ? terms[index]?.key : undefined) ?? 10 * (index + 1));
      const isKept = before[terms.findIndex(({ key }) => key === name)] === meaningOf(entry);
      setTerm(filter.at("term", name), entry, spec.version, isKept);
    }
    if (last !== undefined || otherwise === "permit") {
      const isKept = otherwiseOf(last) === otherwise;
      setTerm(last ?? filter.at("term", "otherwise"), { action: otherwise }, spec.version, isKept);
    }
    for (const attachment of spec.attach ?? []) attach(root.for("attach"), spec, attachment);
  },
  delete: (request) => [filterEntry(request)],
  notes: {
    entries: "terms named by sequence; no description; IPv6: protocol is next-header if there is no payload-protocol",
    attach: "routed interfaces",
  },
};

function filterEntry({ root, spec }: ResourceRequest<AclSpec>): ConfigNode {
  const at = (list: string): ConfigNode => root.at(FIREWALL).for("name").at(list, spec.name);
  return LISTS[spec.version].map(at).find((filter) => filter.exists()) ?? at(LISTS[spec.version][0]);
}

function meaningOf({ action, protocol, source, sourcePort, destination, destinationPort, log }: AclEntry): string {
  return JSON.stringify([action, protocol, source, sourcePort, destination, destinationPort, log === true]);
}

/** A last term that has a name, matches everything and does not log is `otherwise`. */
function termsOf(filter: ConfigNode): { readonly terms: readonly ConfigNode[]; readonly last?: ConfigNode } {
  const terms = filter.entries("term");
  const last = terms.at(-1);
  const isAlone = terms.length === 1 && !filter.hidesBelow();
  if (last === undefined || isAlone || /^\d+$/u.test(last.key)) return { terms };
  const isBare = unknownStatement(last, /^then\/(?:accept|discard|count)$/u) === undefined;
  return isBare ? { terms: terms.slice(0, -1), last } : { terms };
}

function otherwiseOf(last: ConfigNode | undefined): AclEntry["action"] {
  return last === undefined || last.exists("then/discard") || last.wasOwn("then/discard") ? "deny" : "permit";
}

/** A term that keeps its meaning also keeps its counter and its notation. */
function setTerm(term: ConfigNode, entry: AclEntry, version: IpVersion, isKept: boolean): void {
  const from = term.create().at("from");
  if (entry.description !== undefined) term.refuse("UnsupportedField", "entries", "a Junos term has no description");
  if (entry.protocol !== undefined) {
    const list =
      PROTOCOL_LISTS.find((each) => isKept && keysOf(from, each).length > 0) ??
      (version === "ipv4" ? "protocol" : from.supports("payload-protocol") ? "payload-protocol" : "next-header");
    const number = protocolNumber(entry.protocol);
    const name = [...PROTOCOLS].find(([, each]) => each === number)?.[0] ?? number;
    from.set(list, from.spelledKey(list, name, protocolOf));
  }
  for (const side of ["source", "destination"] as const) {
    const [prefix, ports] = [entry[side], entry[`${side}Port`]];
    if (prefix !== undefined)
      from.at(`${side}-address`, from.spelledKey(`${side}-address`, prefix, plainPrefix)).create();
    if (ports !== undefined) from.set(`${side}-port`, from.spelledKey(`${side}-port`, ports, portsOf));
  }
  const logs = LOGS.filter((path) => term.exists(path));
  if (entry.log === true) for (const path of logs.length > 0 ? logs : ["then/syslog"]) term.set(path, true);
  if (entry.action === "deny") term.at("then/discard").create();
  else if (!isKept || term.exists("then/accept") || term.wasOwn("then/accept")) term.set("then/accept", true);
  if (isKept) term.dependOn("then/count");
}

function protocolOf(text: string): number {
  return PROTOCOLS.get(text) ?? Number(text);
}

function portsOf(text: string): string {
  return String(PORTS.get(text) ?? text.replace(/^(\d+)-\1$/u, "$1"));
}

function attach(root: ConfigNode, spec: AclSpec, to: NonNullable<AclSpec["attach"]>[number]): void {
  const { port, unit: number } = splitName(to.interface);
  const unit = root.at(INTERFACE, port).at("unit", number);
  const side = `family/${INET[spec.version]}/filter/${to.direction === "in" ? "input" : "output"}`;
  if (unit.exists(SWITCHING))
    root.refuse("UnsupportedField", "attach", `${to.interface} is a switchport, which takes no IP filter on Junos`);
  unit.require(`interface ${to.interface}`);
  const listed = keysOf(unit, `${side}-list`);
  if (listed.length > 1)
    root.refuse("InvalidArgument", "attach", `${to.interface} has a list of filters; delete that first`);
  if (listed.length === 0) unit.set(`${side}/filter-name`, spec.name);
  else unit.at(`${side}-list`).only().set("", spec.name);
}

interface Use {
  readonly filter: string | undefined;
  readonly node: ConfigNode;
  /** Undefined in a list of filters, an interface range or a group. */
  readonly at?: { readonly interface: string; readonly direction: string };
}

function usesOf(root: ConfigNode, version: IpVersion): Use[] {
  const usesOn = (port: ConfigNode, isTemplate: boolean): Use[] =>
    port.entries("unit").flatMap((unit) =>
      DIRECTIONS.flatMap(([direction, side]) => {
        const filters = unit.at(`family/${INET[version]}/filter`);
        const single = filters.at(`${side}/filter-name`);
        const listed = [`${side}-list`, `${side}-chain`].flatMap((list) => filters.entries(list));
        const nodes = single.exists() ? [single, ...listed] : listed;
        const isAlone = !isTemplate && nodes.length === 1 && nodes[0]?.name !== `${side}-chain`;
        const at = { interface: resourceName(`${port.key}.${unit.key}`), direction };
        return nodes.map((node) => ({ filter: node.value(""), node, ...(isAlone && { at }) }));
      }),
    );
  return [
    ...root.entries(INTERFACE).flatMap((port) => usesOn(port, false)),
    ...interfaceTemplates(root, "interface", "interface-range").flatMap((port) => usesOn(port, true)),
  ];
}

function readTerm(term: ConfigNode, hasSequence: boolean): object {
  const first = <T>(lists: readonly string[], convert: (text: string) => T): T | undefined =>
    lists.flatMap((list) => keysOf(term, `from/${list}`)).map(convert)[0];
  return {
    sequence: hasSequence ? Number(term.key) : undefined,
    action: term.exists("then/discard") ? "deny" : "permit",
    protocol: first(PROTOCOL_LISTS, (text) => ipProtocol(protocolOf(text))),
    source: first(["source-address"], plainPrefix),
    sourcePort: first(["source-port"], portsOf),
    destination: first(["destination-address"], plainPrefix),
    destinationPort: first(["destination-port"], portsOf),
    log: LOGS.some((path) => term.exists(path)) || undefined,
  };
}

function readFilter(root: ConfigNode, filter: ConfigNode, version: IpVersion, all: readonly Use[]): Read<AclSpec> {
  const { terms, last } = termsOf(filter);
  const uses = all.filter((use) => use.filter === filter.key);
  const hasSequence =
    terms.every(({ key }) => /^[1-9]\d{0,8}$/u.test(key)) &&
    isAscending(terms.map(({ key }) => ({ sequence: Number(key) })));
  const several = terms.find((term) =>
    [PROTOCOL_LISTS, ...MATCHES.map((list) => [list])].some(
      (lists) => lists.flatMap((list) => keysOf(term, `from/${list}`)).length > 1,
    ),
  );
  const obstacle =
    inheritedFrom(root, filter) ??
    unknownStatement(filter, KNOWN) ??
    (several && `term ${several.key} matches several values of one field`) ??
    (uses.some(({ at }) => !at) ? "it is attached in a list of filters, an interface-range or a group" : undefined);
  const fields = {
    name: filter.key,
    version,
    entries: terms.map((term) => readTerm(term, hasSequence)),
    otherwise: otherwiseOf(last),
    attach: uses.length > 0 ? uses.map(({ at }) => at) : undefined,
  };
  const subject = aclKind.identify({ name: filter.key, version, entries: [] });
  return described(aclKind, { subject, nodes: [filter, ...uses.map(({ node }) => node)], obstacle }, fields);
}
