import { grouped } from "../../../../model/grouped.ts";
import type { Capability, ResourceRequest } from "../../../family.ts";
import {
  type AclEntry,
  type AclSpec,
  type Ports,
  aclKind,
  ipProtocol,
  portRange,
  portsOf,
  protocolNumber,
} from "../../../kinds/acl.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { aclEntries, aclRules } from "../../../mapping/acl-entries.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, isSameSpec, localValue, restate, unknownSetting } from "../../../mapping/whole-objects.ts";
import { ownedEntry, sharedEntry } from "../entries.ts";
import { referToInterface, referredInterface, requireInterface } from "../references.ts";

const SETS = "openconfig-acl:acl/acl-sets/acl-set";
const INTERFACES = "openconfig-acl:acl/interfaces/interface";
const ATTACHED = { in: "ingress-acl-sets/ingress-acl-set", out: "egress-acl-sets/egress-acl-set" } as const;
const ANY = { ipv4: "0.0.0.0/0", ipv6: "::/0" } as const;
const PROTOCOLS = new Map(
  Object.entries({
    IP_ICMP: 1,
    IP_IGMP: 2,
    IP_IN_IP: 4,
    IP_TCP: 6,
    IP_UDP: 17,
    IP_RSVP: 46,
    IP_GRE: 47,
    IP_AUTH: 51,
    IP_PIM: 103,
    IP_L2TP: 115,
  }),
);

export const aclCapability: Capability<AclSpec> = {
  read({ root }) {
    const byName = grouped(attachments(root), ({ node }) => node.key);
    return root.entries(SETS).map((set) => {
      const version = versionOf(set);
      if (version === undefined)
        return {
          name: `${set.key} (${localValue(set, "config/type") ?? "other type"})`,
          nodes: [set],
          reason: "it is no IPv4 or IPv6 ACL",
        };
      const entries = sortedEntries(set);
      const attached = (byName.get(set.key) ?? []).filter(({ node }) => versionOf(node) === version);
      const spec = {
        name: set.key,
        version,
        ...aclRules(entries.map((each) => readEntry(each, version))),
        attach: attached.length === 0 ? undefined : attached.map(({ at }) => at),
      };
      const [problem] = entries.flatMap((each) => problemOf(each, version) ?? []);
      return checked(aclKind, spec, [set, ...attached.map(({ node }) => node)], problem);
    });
  },
  ensure(request) {
    const { spec, existing } = request;
    const { version } = spec;
    const set = aclSet(request);
    const list = set.for("entries").at("acl-entries").only();
    // An entry with unknown matches, or with those of an earlier put, must not pass for the last rule.
    const present = sortedEntries(set).map((each) => ({
      ...readEntry(each, version),
      ...((problemOf(each, version) !== undefined || matchLeafs(version).some((leaf) => each.wasOwn(leaf))) && {
        description: "",
      }),
    }));
    const nodeAt = (sequence: number): ConfigNode => list.at("acl-entry", sequence);
    for (const wanted of aclEntries(spec, existing && present.length > 0 ? present : undefined, nodeAt)) {
      const entry = ownedEntry(list, "acl-entry", { "sequence-id": wanted.sequence });
      const isKept = existing !== undefined && entry.exists() && problemOf(entry, version) === undefined;
      if (isKept && isSameSpec(readEntry(entry, version), { log: false, ...wanted })) restate(entry);
      else setEntry(entry, version, wanted);
    }
    for (const each of spec.attach ?? []) attach(request, each);
  },
  delete: (request) => [aclSet(request)],
  notes: { otherwise: "a last entry; an ACL without one is taken to deny" },
};

type Attachment = NonNullable<AclSpec["attach"]>[number];

function aclSet({ root, spec }: ResourceRequest<AclSpec>): ConfigNode {
  return ownedEntry(root, SETS, { name: spec.name, type: `ACL_${spec.version.toUpperCase()}` });
}

function versionOf({ keys }: ConfigNode): IpVersion | undefined {
  return IP_VERSIONS.find((version) => keys[1]?.endsWith(`ACL_${version.toUpperCase()}`));
}

function sortedEntries(set: ConfigNode): ConfigNode[] {
  return set.entries("acl-entries/acl-entry").sort((a, b) => Number(a.key) - Number(b.key));
}

function attachments(root: ConfigNode): { node: ConfigNode; at: Attachment }[] {
  return root
    .entries(INTERFACES)
    .flatMap((port) =>
      (["in", "out"] as const).flatMap((direction) =>
        port
          .entries(ATTACHED[direction])
          .map((node) => ({ node, at: { interface: referredInterface(port) ?? port.key, direction } })),
      ),
    );
}

function attach({ root, spec }: ResourceRequest<AclSpec>, { interface: name, direction }: Attachment): void {
  const parent = root.for("attach");
  const present = parent.entries(INTERFACES).find((each) => (referredInterface(each) ?? each.key) === name);
  const port = sharedEntry(parent, INTERFACES, { id: present?.key ?? name });
  if (present === undefined || referredInterface(present) !== undefined) {
    requireInterface(parent, name);
    if (port.supports("interface-ref/config/interface")) referToInterface(parent, port, name);
  }
  const names = port
    .entries(ATTACHED[direction])
    .filter((each) => versionOf(each) === spec.version)
    .map(({ key }) => key);
  if (names.length > 0 && !names.includes(spec.name))
    root.refuse(
      "InvalidArgument",
      "attach",
      `${name} already has ACL ${names.join(", ")} in that direction; detach it first`,
    );
  ownedEntry(port, ATTACHED[direction], { "set-name": spec.name, type: `ACL_${spec.version.toUpperCase()}` });
}

function matchLeafs(version: IpVersion): string[] {
  return [
    ...["protocol", "source-address", "destination-address"].map((leaf) => `${version}/config/${leaf}`),
    ...["source-port", "destination-port"].map((leaf) => `transport/config/${leaf}`),
  ];
}

function problemOf(entry: ConfigNode, version: IpVersion): string | undefined {
  const unknown = unknownSetting(entry, [
    "config/sequence-id",
    "config/description",
    ...["ACCEPT", "DROP"].map((action) => `actions/config/forwarding-action=${action}`),
    "actions/config/log-action",
    ...matchLeafs(version),
  ]);
  if (unknown !== undefined) return `entry ${entry.key} has ${unknown}`;
  return entry.exists("actions/config/forwarding-action") ? undefined : `entry ${entry.key} has no action`;
}

function readEntry(entry: ConfigNode, version: IpVersion): AclEntry {
  const protocol = localValue(entry, `${version}/config/protocol`);
  const address = (end: string): string | undefined => {
    const prefix = entry.value(`${version}/config/${end}-address`);
    return prefix?.endsWith("/0") === true ? undefined : prefix;
  };
  const ports = (end: string): Ports | undefined => {
    const text = entry.value(`transport/config/${end}-port`) ?? "ANY";
    return text === "ANY" ? undefined : portsOf(portRange(text).from, portRange(text).to);
  };
  const description = entry.value("config/description");
  return {
    sequence: Number(entry.key),
    description: description === "" ? undefined : description,
    action: localValue(entry, "actions/config/forwarding-action") === "ACCEPT" ? "permit" : "deny",
    protocol: protocol === undefined ? undefined : ipProtocol(PROTOCOLS.get(protocol) ?? Number(protocol)),
    source: address("source"),
    sourcePort: ports("source"),
    destination: address("destination"),
    destinationPort: ports("destination"),
    log: localValue(entry, "actions/config/log-action") === "LOG_SYSLOG",
  };
}

function setEntry(entry: ConfigNode, version: IpVersion, wanted: AclEntry): void {
  entry.set("config/description", wanted.description);
  if (wanted.protocol !== undefined) {
    const number = protocolNumber(wanted.protocol);
    const identity = [...PROTOCOLS.keys()].find((each) => PROTOCOLS.get(each) === number);
    const leaf = `${version}/config/protocol`;
    entry.set(leaf, identity !== undefined && entry.supports(leaf, identity) ? identity : number);
  }
  for (const end of ["source", "destination"] as const) {
    entry.set(`${version}/config/${end}-address`, wanted[end] ?? ANY[version]);
    const ports = wanted[`${end}Port`];
    entry.set(`transport/config/${end}-port`, typeof ports === "string" ? ports.replace("-", "..") : ports);
  }
  entry.set("actions/config/forwarding-action", wanted.action === "permit" ? "ACCEPT" : "DROP");
  if (wanted.log === true) entry.set("actions/config/log-action", "LOG_SYSLOG");
}
