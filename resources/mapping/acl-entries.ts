/** Reads and edits the entries of an ACL, in the format that a family gives. */
import type { Found, ResourceRequest, Unread } from "../family.ts";
import { type AclEntry, type AclSpec, aclKind, matchesAll, withoutAny } from "../kinds/acl.ts";
import { type IpVersion, isAscending } from "../kinds/fields.ts";
import type { ConfigNode } from "./config-node.ts";
import { type Numbering, type Place, entryName, meaningOf, nameEntries, numberEntries } from "./entry-places.ts";
import type { Scalar } from "./location.ts";
import { readNeighborDiscovery, withNeighborDiscovery } from "./neighbor-discovery.ts";
import { type Obstacles, checked, isObstacles, obstacles } from "./whole-objects.ts";
import { warnOfHiddenEntries } from "./hidden-rules.ts";
import { requireList } from "./list-members.ts";

/** The nodes of an entry that state some of its fields. */
export interface EntryPart {
  /** While these keep their values, the nodes keep the device's spelling. Without any, the part is always written. */
  readonly fields: readonly (keyof AclEntry)[];
  /** Matches their paths below the entry, without keys. */
  readonly nodes: RegExp;
  /** `refuse` takes the reason why the device cannot store the fields. */
  write(node: ConfigNode, entry: AclEntry, refuse: (reason: string) => void): void;
}

/** A field that is one leaf. The last step of `path` may list alternatives. */
export function leafPart<Field extends keyof AclEntry>(
  field: Field,
  path: string,
  spell: (value: AclEntry[Field], node: ConfigNode) => Scalar | undefined = (value) => value,
): EntryPart {
  return {
    fields: [field],
    nodes: new RegExp(`^${path.replace(/[^/]*$/u, "(?:$&)")}$`, "u"),
    write(node, entry, refuse) {
      const value = spell(entry[field], node);
      if (value === undefined || node.supports(path)) node.set(path, value);
      else refuse(`the device's modules have no ${path} for ${field}`);
    },
  };
}

/** A field that is the key of one list entry. */
export function listPart(field: "sourcePrefixList" | "destinationPrefixList", path: string): EntryPart {
  return {
    fields: [field],
    nodes: new RegExp(`^${path}$`, "u"),
    write(node, { [field]: key }) {
      if (key !== undefined) node.at(path, key).create();
    },
  };
}

export function requirePacketLists({ entries }: AclSpec, listOf: (name: string) => ConfigNode): void {
  for (const name of entries.flatMap((each) => [each.sourcePrefixList, each.destinationPrefixList]))
    if (name !== undefined) requireList(listOf(name), `prefix list ${name} with forPackets`);
}

/** For a model whose entries have no description. */
export function noDescription(reason: string): EntryPart {
  return {
    fields: ["description"],
    nodes: /^$/u,
    write(_, { description }, refuse) {
      if (description !== undefined) refuse(reason);
    },
  };
}

export interface AclFormat {
  readonly version: IpVersion;
  /** The list of entries, below the ACL. */
  readonly list: string;
  /** The highest free sequence number. Absent: entries have names, and the user orders them. */
  readonly max?: number;
  /** The leaf for the ICMP type, below an entry. */
  readonly icmpType: string;
  /** The device applies an edit entry by entry, and stores no entry that equals another. */
  readonly isLineByLine?: true;
  /** The entry without its key, or why the kind cannot express it. Undefined for a remark on its own. */
  read(node: ConfigNode): AclEntry | Obstacles | undefined;
  /** A node of no part is a setting without a field, such as a counter. */
  readonly parts: readonly EntryPart[];
  /** `last` is the final entry, if it stands only for `otherwise`. */
  lastRule(stored: readonly AclEntry[], acl: ConfigNode): LastRule;
  /** The entry to write after `entries`, if `otherwise` needs one. */
  lastEntry(request: ResourceRequest<AclSpec>, rule: LastRule & { readonly isEmpty: boolean }): AclEntry | undefined;
}

export interface LastRule {
  readonly otherwise: AclEntry["action"];
  readonly last?: AclEntry | undefined;
}

export interface Attached {
  readonly at: NonNullable<AclSpec["attach"]>[number];
  readonly node: ConfigNode;
}

interface StoredEntry extends AclEntry {
  readonly problem?: Obstacles;
}

function storedEntries(
  format: AclFormat,
  acl: ConfigNode | undefined,
): { entries: StoredEntry[]; remarks: ConfigNode[] } {
  const [entries, remarks]: [StoredEntry[], ConfigNode[]] = [[], []];
  for (const node of acl?.entries(format.list) ?? []) {
    const read = format.read(node);
    const key = format.max === undefined ? { name: node.key } : { sequence: Number(node.key) };
    if (read === undefined) remarks.push(node);
    // Its protocol keeps it from passing for any other entry.
    else if (isObstacles(read)) entries.push({ ...key, action: "deny", protocol: Number.NaN, problem: read });
    else entries.push({ ...read, ...key });
  }
  return { entries: entries.sort((a, b) => (a.sequence ?? 0) - (b.sequence ?? 0)), remarks };
}

export function readAcl(
  format: AclFormat,
  acl: ConfigNode,
  attached: readonly Attached[],
  obstacle?: Obstacles,
): Found<AclSpec> | Unread {
  const stored = storedEntries(format, acl).entries;
  const { otherwise, last } = format.lastRule(stored, acl);
  const { entries, neighborDiscovery } = readNeighborDiscovery(last === undefined ? stored : stored.slice(0, -1));
  const spec: AclSpec = {
    name: acl.key,
    version: format.version,
    entries: areNumbers(entries.map(({ name }) => name))
      ? entries.map(({ name, ...entry }) => ({ ...entry, sequence: Number(name) }))
      : entries,
    otherwise,
    ...(neighborDiscovery && { neighborDiscovery }),
    ...(attached.length > 0 && { attach: attached.map(({ at }) => at) }),
  };

  const reason = obstacles(
    obstacle,
    ...stored.map(({ problem }) => problem),
    stored.length === 0 && "it has no entries",
  );
  const read = checked(aclKind, spec, [acl, ...attached.map(({ node }) => node)], reason);
  return "spec" in read && last === undefined ? { ...read, endsImplicitly: true } : read;
}

/** Names count as sequence numbers if they all ascend. */
function areNumbers(names: readonly (string | undefined)[]): boolean {
  return (
    names.every((name) => /^[1-9]\d{0,8}$/u.test(name ?? "")) &&
    isAscending(names.map((name) => ({ sequence: Number(name) })))
  );
}

/** An ACL of a type or in a place that the kind does not cover. */
export function unreadAcl(node: ConfigNode, name: string, reason: string): Unread {
  return { name, nodes: [node], reason };
}

/** For models that deny by default, and state a last rule as an entry that matches every packet. */
export const EXPLICIT_LAST_RULE: Pick<AclFormat, "lastRule" | "lastEntry"> = {
  lastRule(stored) {
    const last = plainLast(stored);
    return { otherwise: last?.action ?? "deny", last };
  },
  lastEntry({ spec: { entries, otherwise: action = "deny" }, existing }, { last, isEmpty }) {
    const staysImplied = existing !== undefined && !isEmpty && last === undefined && action === "deny";
    return staysImplied && plainLast(entries) === undefined ? undefined : { action };
  },
};

/** The last of several entries, if it matches every packet and has nothing but an action. */
export function plainLast(entries: readonly AclEntry[]): AclEntry | undefined {
  const last = entries.length > 1 ? entries.at(-1) : undefined;
  return last !== undefined && matchesAll(last) && last.log !== true && last.description === undefined
    ? last
    : undefined;
}

/** States the entries of `acl`, and deletes all others. */
export function ensureEntries(request: ResourceRequest<AclSpec>, format: AclFormat, acl: ConfigNode): void {
  const { root, spec, present, previous } = request;
  const old = present?.nodes?.[0];
  const { entries: stored, remarks } = storedEntries(format, old);
  const rule = format.lastRule(stored, old ?? acl);
  const last = format.lastEntry(request, { ...rule, isEmpty: stored.length === 0 });
  const canMatchTypes = acl.at(format.list, 1).supports(format.icmpType);
  const listed = withNeighborDiscovery(request, rule.last === undefined ? stored : stored.slice(0, -1), canMatchTypes);
  const wanted = last === undefined ? listed : [...listed, last];
  const places = placesOf(request, format, { stored, wanted, remarks });
  warnOfHiddenEntries(request);

  const list = acl.for("entries");
  list.at(format.list).only();
  const described = new Set(previous?.entries.map((each) => `${meaningOf(withoutAny(each))}${each.description ?? ""}`));
  let isRefused = false;
  for (const [index, { key, was }] of places.entries()) {
    const entry = wanted[index] ?? { action: "deny" };
    const from = was === undefined || was.problem !== undefined ? undefined : was;
    // A description that no document gave is a setting like any other.
    const keepsDescription =
      entry.description === undefined &&
      from?.description !== undefined &&
      !described.has(meaningOf(from) + from.description);
    const parts = format.parts.filter(({ fields }) => !keepsDescription || !fields.includes("description"));
    const source = from && old && { entry: from, node: old.at(format.list, entryName(from) ?? "") };
    const reason =
      entry.icmpType !== undefined && !canMatchTypes
        ? "the device's modules have no ICMP type"
        : (unwritten(entry, parts) ?? writeEntry(list.at(format.list, key).create(), entry, parts, source));
    const position = spec.entries.indexOf(entry);
    if (reason === undefined || position < 0 || isRefused) continue;
    root.refuse("UnsupportedField", `entries.${String(position)}`, `entry ${String(key)}: ${reason}`);
    isRefused = true;
  }
  const keys = new Set(places.map(({ key }) => String(key)));
  for (const remark of remarks)
    if (!keys.has(remark.key)) copy(remark, list.at(format.list, remark.key).create(), () => "own");
    else root.warn("entries", `entry ${remark.key} replaces the remark with that number; omit sequence to keep it`);
}

function unwritten(entry: AclEntry, parts: readonly EntryPart[]): string | undefined {
  const field = (["established", "sourcePrefixList", "destinationPrefixList"] as const).find(
    (each) => (entry[each] ?? false) !== false && parts.every(({ fields }) => !fields.includes(each)),
  );
  return field && `the device's model has no ${field}`;
}

function placesOf(
  { root, previous }: ResourceRequest<AclSpec>,
  { max, isLineByLine }: AclFormat,
  lists: { stored: readonly StoredEntry[]; wanted: readonly AclEntry[]; remarks: readonly ConfigNode[] },
): readonly Place<StoredEntry, string | number>[] {
  const [stored, wanted] = [lists.stored.map(withoutAny), lists.wanted.map(withoutAny)];
  // A model stores names or numbers, and names that ascend are read as numbers.
  if (wanted.some(({ name }) => name !== undefined)) root.deviates("entries.name");
  if (max === undefined) {
    root.deviates("entries.sequence");
    return nameEntries(stored, wanted, previous?.entries);
  }
  const numbering = numberEntries(stored, wanted, { max, reserved: lists.remarks.map(({ key }) => Number(key)) });
  const refusal = numbering.refusal ?? (isLineByLine && numbering.duplicate);
  if (refusal !== undefined) root.refuse("InvalidArgument", "entries", refusal);
  if (isLineByLine && becomesEmpty(stored, numbering))
    root.warn(
      "entries",
      "all entries are deleted before the new ones are created, and an empty ACL permits everything",
    );
  if (numbering.warning !== undefined) root.warn("entries", numbering.warning);
  return numbering.places;
}

function becomesEmpty(stored: readonly AclEntry[], { places }: Numbering<AclEntry>): boolean {
  const keys = new Set(places.map(({ key }) => key));
  return stored.length > 0 && !stored.some(({ sequence = 0 }) => keys.has(sequence));
}

/** Writes the parts that changed, and restates the others as `from` spells them. Returns the first refusal. */
function writeEntry(
  node: ConfigNode,
  entry: AclEntry,
  parts: readonly EntryPart[],
  from: { readonly entry: AclEntry; readonly node: ConfigNode } | undefined,
): string | undefined {
  const plain = withoutAny(entry);
  const isKept = ({ fields }: EntryPart): boolean =>
    from !== undefined &&
    fields.length > 0 &&
    fields.every((each) => (from.entry[each] ?? false) === (plain[each] ?? false));
  const changed = parts.filter((part) => !isKept(part));
  if (from !== undefined)
    copy(from.node, node, (path) => {
      const part = parts.find(({ nodes }) => nodes.test(path));
      return part === undefined ? "carry" : changed.includes(part) ? "skip" : "own";
    });
  const reasons: string[] = [];
  for (const part of changed) part.write(node, entry, (reason) => reasons.push(reason));
  return reasons[0];
}

function copy(from: ConfigNode, to: ConfigNode, how: (path: string) => "own" | "carry" | "skip", prefix = ""): void {
  for (const child of from.children()) {
    const [path, value, target] = [prefix + child.name, child.value(""), to.at(child.name, ...child.keys)];
    const way = value === undefined && child.children().length > 0 ? "descend" : how(path);
    if (way === "descend") copy(child, target, how, `${path}/`);
    else if (way === "carry") target.carry("", value);
    else if (way === "own" && value === undefined) target.create();
    else if (way === "own") target.set("", value);
  }
}
