/** SR Linux accepts the packets that match no entry, so `otherwise: deny` is a last entry that drops everything. */
import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import {
  type AclEntry,
  type AclSpec,
  type Ports,
  aclKind,
  ipProtocol,
  portRange,
  portsOf,
} from "../../../kinds/acl.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, restate } from "../../../mapping/whole-objects.ts";
import { ACL, type Binding, attachFilter, bindingsByFilter } from "../acl-binding.ts";
import { leafsOf, unknownLeaf } from "../values.ts";

const LAST = 65_535;
const SIDES = ["source", "destination"] as const;
/** The filters of these names have a fixed purpose. */
const RESERVED = /^(?:system|capture)$/u;
const ENTRY_LEAFS =
  /^(?:sequence-id|description|action\/(?:(?:accept\/|drop\/)?log|collect-stats)|match\/(?:ipv[46]\/|transport\/)?(?:protocol|next-header|\w+-ip\/prefix|\w+-port\/.*))$/u;

export const aclCapability: Capability<AclSpec> = {
  read({ root }) {
    const bindings = bindingsByFilter(root);
    return IP_VERSIONS.flatMap((version) =>
      [
        ...root.entries(`${ACL}/acl-filter`).filter(({ keys }) => keys[1] === version),
        ...root.entries(`${ACL}/${version}-filter`),
      ].map((filter) => readFilter(filter, version, bindings.get(`${version} ${filter.key}`) ?? [])),
    );
  },
  ensure({ root, spec }) {
    const { name, version } = spec;
    const acl = root.at(ACL).for("name");
    const filter = acl.supports("acl-filter") ? acl.at("acl-filter", name, version) : acl.at(`${version}-filter`, name);
    if (RESERVED.test(name)) root.refuse("InvalidArgument", "name", `SR Linux reserves ${name}; choose another name`);
    setEntries(filter.create().for("entries"), spec);
    attachFilter(root.for("attach"), filter.for("attach"), spec);
  },
  delete: ownedNodesOnly,
  notes: { otherwise: "deny is entry 65535", attach: "to a subinterface; PORT means PORT.0" },
};

function readFilter(filter: ConfigNode, version: IpVersion, bindings: readonly Binding[]): Found<AclSpec> | Unread {
  const nodes = [filter, ...bindings.map(({ node }) => node)];
  const spec: AclSpec = { name: filter.key, version, entries: [] };
  const unread = (reason: string): Unread => ({ name: aclKind.identify(spec).name, nodes, reason });
  if (RESERVED.test(filter.key)) return unread("it is a system filter");
  for (const node of listedEntries(filter)) {
    const entry = readEntry(node, version);
    if (typeof entry === "string") return unread(`entry ${node.key} ${entry}`);
    spec.entries.push(entry);
  }
  if (spec.entries.length === 0) return unread("it has no entries");
  const attach = bindings.map((each) => ({
    interface: each.subinterface.replace(/\.0$/u, ""),
    direction: each.direction,
  }));
  return checked(aclKind, { ...spec, otherwise: otherwiseOf(filter), ...(attach.length > 0 && { attach }) }, nodes);
}

function sortedEntries(filter: ConfigNode): ConfigNode[] {
  return filter.entries("entry").sort((a, b) => Number(a.key) - Number(b.key));
}

function dropsAll(entry: ConfigNode | undefined): boolean {
  return entry?.exists("action/drop") === true && leafsOf(entry.at("match")).length === 0;
}

function otherwiseOf(filter: ConfigNode): "deny" | "permit" {
  return dropsAll(sortedEntries(filter).at(-1)) ? "deny" : "permit";
}

/** Without the entry that stands for `otherwise`. */
function listedEntries(filter: ConfigNode): ConfigNode[] {
  const entries = sortedEntries(filter);
  const last = filter.at("entry", LAST);
  const isPlain = leafsOf(last).every(([path, value]) => path === "sequence-id" || value === "false");
  return entries.length > 1 && dropsAll(last) && isPlain ? entries.slice(0, -1) : entries;
}

/** Older releases have the conditions directly in `match`, and `log` in each action. */
function partsOf(
  entry: ConfigNode,
  version: IpVersion,
  action: string,
): Record<"ip" | "transport" | "log", ConfigNode> {
  return {
    ip: entry.firstOf(`match/${version}`, "match"),
    transport: entry.firstOf("match/transport", "match"),
    log: entry.firstOf("action/log", `action/${action}/log`),
  };
}

/** The entry, or why the kind cannot express it. */
function readEntry(entry: ConfigNode, version: IpVersion): AclEntry | string {
  const extra = unknownLeaf(entry, ENTRY_LEAFS);
  if (extra !== undefined) return `has ${extra}`;
  const action = ["accept", "drop"].find((each) => entry.exists(`action/${each}`));
  if (action === undefined) return "neither accepts nor drops";
  const { ip, transport, log } = partsOf(entry, version, action);
  const protocol = ip.numeric("protocol|next-header");
  const ports = SIDES.map((side) => transport.at(`${side}-port`));
  if (ports.some((each) => leafsOf(each).length > 0 && readPorts(each) === undefined)) return "has an open port range";
  const [sourcePort, destinationPort] = ports.map(readPorts);
  return {
    sequence: Number(entry.key),
    description: entry.value("description"),
    action: action === "accept" ? "permit" : "deny",
    protocol: protocol === undefined ? undefined : ipProtocol(protocol),
    source: ip.value("source-ip/prefix"),
    sourcePort,
    destination: ip.value("destination-ip/prefix"),
    destinationPort,
    log: log.value("") === "true" ? true : undefined,
  };
}

function readPorts(ports: ConfigNode): Ports | undefined {
  const [value, operator] = [ports.numeric("value"), ports.value("operator")];
  const from = ports.numeric("range/start") ?? (operator === "le" ? 0 : value);
  const to = ports.numeric("range/end") ?? (operator === "ge" ? 65_535 : value);
  return from === undefined || to === undefined ? undefined : portsOf(from, to);
}

function meaning(entry: AclEntry | string | undefined): string {
  if (typeof entry !== "object") return "";
  const { action, protocol, source, sourcePort, destination, destinationPort, description, log = false } = entry;
  return JSON.stringify([action, protocol, source, sourcePort, destination, destinationPort, description, log]);
}

function setEntries(filter: ConfigNode, { entries, version, otherwise }: AclSpec): void {
  filter.at("entry").only();
  const listed = listedEntries(filter);
  const isSame =
    listed.length === entries.length &&
    listed.every((each, index) => meaning(readEntry(each, version)) === meaning(entries[index]));
  const numbers = entries.map(
    ({ sequence }, index) => sequence ?? (isSame ? Number(listed[index]?.key) : 10 * (index + 1)),
  );
  for (const [index, entry] of entries.entries()) setEntry(filter.at("entry", numbers[index] ?? 0), version, entry);
  if (otherwise === "permit") return;
  const last = entries.at(-1);
  const endsInDeny = last?.action === "deny" && (last.protocol ?? last.source ?? last.destination) === undefined;
  if (!numbers.includes(LAST)) {
    if (!endsInDeny || dropsAll(filter.at("entry", LAST)))
      setEntry(filter.for("otherwise").at("entry", LAST), version, { action: "deny" });
  } else if (!endsInDeny)
    filter.refuse("InvalidArgument", "entries", "otherwise: deny needs the sequence number 65535; use a lower one");
}

function setEntry(node: ConfigNode, version: IpVersion, entry: AclEntry): void {
  const action = entry.action === "permit" ? "accept" : "drop";
  node.create().at(`action/${action}`).create();
  if (meaning(readEntry(node, version)) === meaning(entry)) {
    restate(node);
    return;
  }
  const { ip, transport, log } = partsOf(node, version, action);
  node.set("description", entry.description);
  if (entry.log === true) log.set("", true);
  ip.set("protocol|next-header", entry.protocol === "icmpv6" ? "icmp6" : entry.protocol);
  for (const side of SIDES) {
    ip.set(`${side}-ip/prefix`, entry[side]);
    const ports = entry[`${side}Port`];
    if (ports === undefined) continue;
    const { from, to } = portRange(ports);
    const leafs = from === to ? { operator: "eq", value: from } : { "range/start": from, "range/end": to };
    for (const [path, value] of Object.entries(leafs)) transport.set(`${side}-port/${path}`, value);
  }
}
