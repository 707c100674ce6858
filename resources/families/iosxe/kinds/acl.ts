import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { type AclEntry, type AclSpec, aclKind, unlessAny } from "../../../kinds/acl.ts";
import type { IpVersion } from "../../../kinds/fields.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { allInterfaces, interfaceNamed, nameOf, native } from "../native.ts";
import { keep, leavesOf } from "../values.ts";
import { type AclType, readRule, writeRule } from "../acl-rule.ts";
import { type Present, bySequence, isSameEntry, numbered, presentNode, withoutFinal } from "../filters/sequence.ts";

type Attachment = NonNullable<AclSpec["attach"]>[number] & { readonly acl: string; readonly node: ConfigNode };

const LISTS = {
  standard: "ip/access-list/standard",
  extended: "ip/access-list/extended",
  "named-acl": "ipv6/access-list/named-acl",
} as const;
const RULES = "access-list-seq-rule";
const PERMIT_ALL: AclEntry = { action: "permit", source: undefined, destination: undefined };

export const aclCapability: Capability<AclSpec> = {
  read({ root }) {
    const attached = { ipv4: attachments(root, "ipv4"), ipv6: attachments(root, "ipv6") };
    return (["standard", "extended", "named-acl"] as const).flatMap((type) =>
      native(root)
        .entries(LISTS[type])
        .map((acl) =>
          readAcl(
            acl,
            type,
            attached[versionOf(type)].filter((each) => each.acl === acl.key),
          ),
        ),
    );
  },
  ensure({ root, spec }) {
    const type = typeOf(root, spec);
    const acl = native(root).for("name").at(LISTS[type], spec.name).create().for("entries").only();
    const { present, remarks } = rulesOf(acl, type);
    const entries = spec.entries.map((entry) => ({
      ...entry,
      source: unlessAny(entry.source),
      destination: unlessAny(entry.destination),
    }));
    const last = spec.otherwise === "permit" ? PERMIT_ALL : undefined;
    const wanted = numbered<AclEntry>(entries, present, isSameEntry(entries.at(-1), last) ? undefined : last);
    for (const entry of wanted) {
      const node = presentNode<AclEntry>(entry, present);
      if (node === undefined) writeRule(acl.at(RULES, entry.sequence), type, entry);
      else keep(node);
    }
    for (const remark of remarks) if (!wanted.some(({ sequence }) => String(sequence) === remark.key)) keep(remark);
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
  delete: ownedNodesOnly,
  notes: {
    entries: "no description; an IPv6 ACL may permit neighbor discovery implicitly",
    otherwise: "permit is a last entry",
  },
};

const versionOf = (type: AclType): IpVersion => (type === "named-acl" ? "ipv6" : "ipv4");

/** The numbers 1 to 99 and 1300 to 1999 name standard ACLs. */
function typeOf(root: ConfigNode, { name, version }: AclSpec): AclType {
  if (version === "ipv6") return "named-acl";
  return /^(?:\d\d?|1[3-9]\d\d)$/u.test(name) || native(root).at(LISTS.standard, name).exists()
    ? "standard"
    : "extended";
}

function rulesOf(
  acl: ConfigNode,
  type: AclType,
): { present: Present<AclEntry>[]; remarks: ConfigNode[]; problems: string[] } {
  const present: Present<AclEntry>[] = [];
  const remarks: ConfigNode[] = [];
  const problems = acl.children().flatMap(({ name }) => (name === RULES || name === "name" ? [] : [`it has ${name}`]));
  for (const node of acl.entries(RULES)) {
    const isRemark = [...leavesOf(node).keys()].every((path) => /^(?:sequence|remarks?)$/u.test(path));
    const entry = isRemark ? undefined : readRule(node, type);
    if (entry === undefined) remarks.push(node);
    else if (typeof entry === "string") problems.push(`entry ${node.key} has ${entry}`);
    else present.push({ node, entry });
  }
  return { present: bySequence(present), remarks, problems };
}

function readAcl(acl: ConfigNode, type: AclType, attached: readonly Attachment[]): Found<AclSpec> | Unread {
  const { present, problems } = rulesOf(acl, type);
  const all = present.map(({ entry }) => entry);
  const entries = all.length > 1 ? [...withoutFinal(all, PERMIT_ALL)] : all;
  const spec: AclSpec = {
    name: acl.key,
    version: versionOf(type),
    entries,
    otherwise: entries.length < all.length ? "permit" : "deny",
    attach:
      attached.length === 0
        ? undefined
        : attached.map((each) => ({ interface: each.interface, direction: each.direction })),
  };
  const nodes = [acl, ...attached.map(({ node }) => node)];
  const reason = problems[0] ?? (all.length === 0 ? "it has no entries" : undefined);
  return checked(aclKind, spec, nodes, reason);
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

function attachments(root: ConfigNode, version: IpVersion): Attachment[] {
  return allInterfaces(root).flatMap((port) =>
    (["in", "out"] as const).flatMap((direction) => {
      const { node, leaf } = attachmentAt(port, version, direction);
      const acl = node.value(leaf);
      return acl === undefined ? [] : [{ interface: nameOf(port), direction, acl, node }];
    }),
  );
}
