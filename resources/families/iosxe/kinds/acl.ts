import type { Capability, Unread } from "../../../family.ts";
import { type AclSpec, matchesAll } from "../../../kinds/acl.ts";
import type { IpVersion } from "../../../kinds/fields.ts";
import {
  type AclFormat,
  type Attached,
  ensureEntries,
  plainLast,
  readAcl,
  unreadAcl,
} from "../../../mapping/acl-entries.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { withUnread } from "../../../mapping/unread-fields.ts";
import { type AclType, ICMP_TYPE, readRule, ruleParts, versionOf } from "../acl-rule.ts";
import { allInterfaces, interfaceNamed, nameOf, native } from "../native.ts";
import { leavesOf } from "../values.ts";

const LISTS = {
  standard: "ip/access-list/standard",
  extended: "ip/access-list/extended",
  "named-acl": "ipv6/access-list/named-acl",
} as const;
const OTHER_LISTS = {
  "ip/access-list/role-based": "role-based",
  "ip/access-list/fqdn": "FQDN",
  "ipv6/access-list/role-based": "role-based IPv6",
  "ipv6/access-list/named-rb-acl": "role-based IPv6",
  "ipv6/access-list/fqdn": "FQDN IPv6",
  "mac/access-list/extended": "MAC",
} as const;
const RULES = "access-list-seq-rule";

export const aclCapability: Capability<AclSpec> = {
  read({ root }) {
    const attached = { ipv4: attachments(root, "ipv4"), ipv6: attachments(root, "ipv6") };
    const elsewhere = otherAttachments(root);
    const acls = (["standard", "extended", "named-acl"] as const).flatMap((type) => {
      const format = formatOf(type);
      return native(root)
        .entries(LISTS[type])
        .map((acl) => {
          const other = acl.children().find(({ name }) => name !== RULES && name !== "name");
          const uses = attached[format.version].filter((each) => each.acl === acl.key);
          const read = readAcl(format, acl, uses, other && `it has ${other.name}`);
          return withUnread(read, { attach: elsewhere.get(acl.key) });
        });
    });
    return [...acls, ...otherAcls(root)];
  },
  ensure(request) {
    const { root, spec } = request;
    const type = typeOf(root, spec);
    ensureEntries(request, formatOf(type), aclEntry(root, spec).for("entries").only());
    for (const { interface: name, direction } of spec.attach ?? []) {
      const port = interfaceNamed(root, name, "attach")?.require(`interface ${name}`);
      if (port === undefined) continue;
      const { node, leaf } = attachmentAt(port, spec.version, direction);
      const isAttached = node.value(leaf) === spec.name;
      node.set(leaf, spec.name);
      if (spec.version === "ipv6") node.create();
      else if (!isAttached || node.exists(direction)) node.set(direction, true);
    }
  },
  delete: ({ root, spec }) => [aclEntry(root, spec)],
  notes: {
    entries: "no name; description is a remark, in an IPv6 ACL only on 16.9",
    otherwise: "permit is a last entry",
    neighborDiscovery: "false adds a last deny",
  },
};

function aclEntry(root: ConfigNode, spec: AclSpec): ConfigNode {
  return native(root).for("name").at(LISTS[typeOf(root, spec)], spec.name);
}

/** The numbers 1 to 99 and 1300 to 1999 name standard ACLs. */
function typeOf(root: ConfigNode, { name, version }: AclSpec): AclType {
  if (version === "ipv6") return "named-acl";
  return /^(?:\d\d?|1[3-9]\d\d)$/u.test(name) || native(root).at(LISTS.standard, name).exists()
    ? "standard"
    : "extended";
}

function formatOf(type: AclType): AclFormat {
  return {
    version: versionOf(type),
    list: RULES,
    max: 2_147_483_647,
    icmpType: type === "standard" ? "" : `ace-rule/${ICMP_TYPE}`,
    isLineByLine: true,
    read(rule) {
      const entry = readRule(rule, type);
      return typeof entry === "string" ? `entry ${rule.key} has ${entry}` : entry;
    },
    parts: ruleParts(type),
    lastRule(stored) {
      const last = plainLast(stored);
      const isOpen = last?.action === "permit" && plainLast([last, ...stored.slice(0, -1)])?.action !== "permit";
      return isOpen ? { otherwise: "permit", last } : { otherwise: "deny" };
    },
    lastEntry({ spec: { entries, otherwise = "deny", neighborDiscovery } }) {
      // An explicit deny hides the entries for neighbor discovery that some platforms imply.
      if (otherwise === "deny")
        return neighborDiscovery === false && !entries.some(matchesAll) ? { action: "deny" } : undefined;
      const isListed = entries.some((each) => matchesAll(each) && each.action === "permit" && each.log !== true);
      return isListed ? undefined : { action: "permit" };
    },
  };
}

function otherAcls(root: ConfigNode): Unread[] {
  return Object.entries(OTHER_LISTS).flatMap(([list, type]) =>
    native(root)
      .entries(list)
      .map((acl) => unreadAcl(acl, `${acl.key} (${type})`, `it is a ${type} ACL`)),
  );
}

function attachmentAt(
  port: ConfigNode,
  version: IpVersion,
  direction: "in" | "out",
): { node: ConfigNode; leaf: string } {
  return version === "ipv4"
    ? { node: port.at(`ip/access-group/${direction}/acl`), leaf: "acl-name" }
    : { node: port.at("ipv6/traffic-filter", direction), leaf: "access-list" };
}

function attachments(root: ConfigNode, version: IpVersion): (Attached & { readonly acl: string })[] {
  return allInterfaces(root).flatMap((port) =>
    (["in", "out"] as const).flatMap((direction) => {
      const { node, leaf } = attachmentAt(port, version, direction);
      const acl = node.value(leaf);
      return acl === undefined ? [] : [{ at: { interface: nameOf(port), direction }, acl, node }];
    }),
  );
}

/** By ACL, a use on an interface that `attach` cannot express. */
function otherAttachments(root: ConfigNode): Map<string, string> {
  const usesIn = (node: ConfigNode, leafs: RegExp, place: string): [string, string][] =>
    [...leavesOf(node)]
      .flatMap(([path, names]) => (leafs.test(path) ? names : []))
      .map((name) => [name, `it is attached ${place}`]);
  const nested = /(?:access-group|traffic-filter).*\/(?:acl-name|access-list)$/u;
  return new Map([
    ...usesIn(native(root).at("template"), nested, "in a template"),
    ...allInterfaces(root).flatMap((port) => [
      ...usesIn(port.at("service"), nested, `in a service instance of ${nameOf(port)}`),
      ...[port.at("ip/access-group"), ...port.entries("ipv6/traffic-filter")].flatMap((node) =>
        usesIn(node, /common/u, `to ${nameOf(port)} with the keyword common`),
      ),
    ]),
  ]);
}
