/** Access control lists (RFC 8519). */
import type { Capability } from "../../../family.ts";
import {
  type AclEntry,
  type AclSpec,
  IP_PROTOCOLS,
  type Ports,
  aclKind,
  ipProtocol,
  portRange,
  portsOf,
  protocolNumber,
} from "../../../kinds/acl.ts";
import { IP_VERSIONS, type IpVersion, isAscending } from "../../../kinds/fields.ts";
import { aclEntries, aclRules } from "../../../mapping/acl-entries.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, isSameSpec, localValue, restate, unknownSetting } from "../../../mapping/whole-objects.ts";
import { requireInterface } from "../interface.ts";

const ACLS = "ietf-access-control-list:acls/acl";
const INTERFACES = "ietf-access-control-list:acls/attachment-points/interface";
const ATTACHED = { in: "ingress/acl-sets/acl-set", out: "egress/acl-sets/acl-set" } as const;
const ENDS = ["source", "destination"] as const;
const TRANSPORTS = ["tcp", "udp"] as const;

export const aclCapability: Capability<AclSpec> = {
  read: ({ root }) =>
    root.entries(ACLS).map((acl) => {
      const version = versionOf(acl);
      if (version === undefined) return { name: acl.key, nodes: [acl], reason: "it is no IPv4 or IPv6 ACL" };
      const attached = root.entries(INTERFACES).flatMap((port) =>
        (["in", "out"] as const)
          .map((direction) => ({
            node: port.at(ATTACHED[direction], acl.key),
            at: { interface: port.key, direction },
          }))
          .filter(({ node }) => node.exists()),
      );
      const attach = attached.length === 0 ? undefined : attached.map(({ at }) => at);
      const spec = { name: acl.key, version, ...aclRules(readEntries(acl, version)), attach };
      const [problem] = acl.entries("aces/ace").flatMap((each) => problemOf(each, version) ?? []);
      return checked(aclKind, spec, [acl, ...attached.map(({ node }) => node)], problem);
    }),
  ensure({ root, spec, existing }) {
    const { name, version } = spec;
    const acl = root.at(ACLS, name);
    if (acl.exists("type") && versionOf(acl) !== version)
      root.refuse("InvalidArgument", "name", `the device has an ACL ${name} of another type`);
    acl.set("type", `${version}-acl-type`);
    const list = acl.for("entries").at("aces").only();
    const present = list.entries("ace");
    const matches = ["protocol", ...ENDS.map((end) => `${end}-${version}-network`)].map(
      (leaf) => `matches/${version}/${leaf}`,
    );
    // An entry whose matches come from an earlier put must not pass for the last rule.
    const rules =
      existing?.spec &&
      readEntries(acl, version).map((each, index) =>
        matches.some((leaf) => present[index]?.wasOwn(leaf)) ? { ...each, description: "" } : each,
      );
    const wanted = aclEntries(spec, rules, (sequence) => list.at("ace", sequence));
    const isNumbered = spec.entries.some(({ sequence }) => sequence !== undefined);
    const plain = (each: AclEntry): AclEntry => ({
      ...each,
      log: each.log ?? false,
      sequence: isNumbered ? each.sequence : undefined,
    });
    if (isSameSpec(wanted.map(plain), rules?.map(plain))) present.forEach(restate);
    else for (const each of wanted) setEntry(list.at("ace", each.sequence).create(), version, each);
    for (const { interface: port, direction } of spec.attach ?? []) {
      requireInterface(root.for("attach"), port);
      root.for("attach").at(INTERFACES, port).share().at(ATTACHED[direction], name).share();
    }
  },
  delete: ({ root, spec }) => [root.at(ACLS, spec.name)],
  notes: { entries: "without description", otherwise: "a last entry; an ACL without one is taken to deny" },
};

function versionOf(acl: ConfigNode): IpVersion | undefined {
  return IP_VERSIONS.find((version) => localValue(acl, "type") === `${version}-acl-type`);
}

/** Entries have names, which count as sequence numbers if they ascend. */
function readEntries(acl: ConfigNode, version: IpVersion): AclEntry[] {
  const entries = acl.entries("aces/ace");
  const isNumbered =
    entries.every(({ key }) => /^[1-9]\d{0,8}$/u.test(key)) &&
    isAscending(entries.map(({ key }) => ({ sequence: Number(key) })));
  return entries.map((entry) => {
    const transport = transportOf(entry);
    const protocol = entry.number(`matches/${version}/protocol`);
    const [source, destination] = ENDS.map((end) => entry.value(`matches/${version}/${end}-${version}-network`)).map(
      (prefix) => (prefix?.endsWith("/0") === true ? undefined : prefix),
    );
    const [sourcePort, destinationPort] = ENDS.map(
      (end) => transport && readPorts(entry.at(`matches/${transport}/${end}-port`)),
    );
    return {
      sequence: isNumbered ? Number(entry.key) : undefined,
      action: localValue(entry, "actions/forwarding") === "accept" ? "permit" : "deny",
      protocol: protocol === undefined ? transport : ipProtocol(protocol),
      source,
      sourcePort,
      destination,
      destinationPort,
      log: localValue(entry, "actions/logging") === "log-syslog",
    };
  });
}

function transportOf(entry: ConfigNode): "tcp" | "udp" | undefined {
  return TRANSPORTS.find((each) => entry.at(`matches/${each}`).children().length > 0);
}

function readPorts(node: ConfigNode): Ports | undefined {
  const [port, operator] = [node.number("port"), node.value("operator")];
  if (port !== undefined) return portsOf(operator === "lte" ? 0 : port, operator === "gte" ? 65_535 : port);
  const [from, to] = [node.number("lower-port"), node.number("upper-port")];
  return from === undefined || to === undefined ? undefined : portsOf(from, to);
}

function problemOf(entry: ConfigNode, version: IpVersion): string | undefined {
  const transport = transportOf(entry) ?? "tcp";
  const ports = ["port", "lower-port", "upper-port", "operator=eq", "operator=lte", "operator=gte"];
  const unknown = unknownSetting(entry, [
    "actions/forwarding=accept",
    "actions/forwarding=drop",
    "actions/logging",
    `matches/${version}/protocol${transportOf(entry) === undefined ? "" : `=${String(IP_PROTOCOLS[transport])}`}`,
    ...ENDS.flatMap((end) => [
      `matches/${version}/${end}-${version}-network`,
      ...ports.map((leaf) => `matches/${transport}/${end}-port/${leaf}`),
    ]),
  ]);
  return unknown && `entry ${entry.key} has ${unknown}`;
}

function setEntry(entry: ConfigNode, version: IpVersion, wanted: AclEntry): void {
  const { protocol, description, action, log } = wanted;
  if (description !== undefined) entry.refuse("UnsupportedField", "entries", "an IETF ACL entry has no description");
  if (protocol !== undefined) entry.set(`matches/${version}/protocol`, protocolNumber(protocol));
  for (const end of ENDS) {
    entry.set(`matches/${version}/${end}-${version}-network`, wanted[end]);
    const ports = wanted[`${end}Port`];
    // `only` leaves a leaf that has its default value, and this one would keep its case of the choice.
    for (const transport of TRANSPORTS) {
      const operator = entry.at(`matches/${transport}/${end}-port/operator`);
      if (operator.exists() && (transport !== protocol || typeof ports !== "number")) operator.remove();
    }
    if (ports === undefined) continue;
    const { from, to } = portRange(ports);
    const leafs = from === to ? { operator: "eq", port: from } : { "lower-port": from, "upper-port": to };
    for (const [leaf, value] of Object.entries<string | number | undefined>(leafs))
      entry.set(`matches/${String(protocol)}/${end}-port/${leaf}`, value);
  }
  entry.set("actions/forwarding", action === "permit" ? "accept" : "drop");
  if (log === true) entry.set("actions/logging", "log-syslog");
}
