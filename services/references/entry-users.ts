/**
 * The users of deleted list entries, found by name. A name may mean several entries, and a list may be keyed by a name
 * that it only uses. So each occurrence goes to the entry that the words around it suggest most.
 *
 * If `forwarding-classes class bulk` is deleted, and these remain:
 *
 *     filter in term all then forwarding-class bulk    a use
 *     scheduler-maps core forwarding-class bulk        a use, as a key
 *     schedulers bulk                                  another entry of that name
 *     scheduler-maps core ... scheduler bulk           it means that other entry
 *     filter out term bulk                             an entry that shares no word with the class
 *
 * Deleting one of the last four instead leaves no user of the class behind, since the class still defines the name.
 */
import { CLI_MODULE, UNMATCHED, hasAnyRule, withoutCount } from "../../codec/cli/pattern.ts";
import { getOrCreate, groupBy } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath, holderOf } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { type DataSchemaNode, ancestorsOf } from "../../model/schema.ts";
import { type DataTree, childrenIn, findNode } from "../../model/tree.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import { shownLine } from "../../plan/cli/placed-lines.ts";
import type { LostValue } from "../../plan/order/dangling-references.ts";
import type { SchemaReferences } from "../../plan/order/schema-references.ts";
import { type Occurrence, indexNames } from "../../resources/references/name-index.ts";
import { lineFinder } from "./line-references.ts";
import { hasWholeNoun, likeness, nounIn, nounOf, overlap, sharesContainer } from "./nouns.ts";

export interface LostEntry extends Occurrence {
  readonly name: string;
}

export interface EntryUsers {
  /** A route map is several entries. */
  readonly definition: readonly InstancePath[];
  readonly uses: readonly { readonly from: InstancePath; readonly isGuessed: boolean }[];
  /** The values that have its name, and that nothing else explains. */
  readonly namesakes: readonly InstancePath[];
}

interface Lost {
  readonly before: DataTree;
  readonly after: DataTree;
  readonly values: readonly LostValue[];
}

/** Such as an address, or the number of a port. */
const NO_NAME = /^(?!\d+$)(?:[^a-z]*|[\da-f]*:[\da-f:./]*)$/iu;
/** A number, or a word that selects entries. It names only a filter, and only where its noun is next to it. */
const COMMON_NAME = /^(?:\d+|all|any|none)$/u;
const FILTER_NOUN = nounIn("access-list", "filter", "policy", "policer", "map", "set", "class", "community", "profile");
/** It could be a keyword of a CLI line. */
const PLAIN_WORD = /^[a-z][a-z\d-]*$/u;

/** The outermost deleted entries that define a name. */
export function lostEntries({ before, after, values }: Lost, declared: SchemaReferences): readonly LostEntry[] {
  const findLine = lineFinder(before);
  return values.flatMap(({ leaf, path, text }): LostEntry | [] => {
    if (leaf.kind !== "leaf" || !leaf.isKey || NO_NAME.test(text)) return [];
    const scope = scopeOf(path);
    if (scope.length > 0 && COMMON_NAME.test(text)) return [];
    // It selects a built-in object, such as the default VRF.
    if (scope.length > 0 && text === "default") return [];
    const isOutermost = scope.length === 0 || findNode(after, scope) !== undefined;
    const node = isOutermost ? findNode(before, path) : undefined;
    if (node === undefined || refersElsewhere(leaf, declared)) return [];
    // The device has the interface or VRF without such a block too.
    if (findLine(path)?.pattern.has.vanishes !== undefined) return [];
    const entry = definitionAt({ path, node, leaf });
    if (entry === undefined) return [];
    return COMMON_NAME.test(entry.name) && overlap(nounOf(entry), FILTER_NOUN) === 0 ? [] : entry;
  });
}

export function entryUsers(after: DataTree, entries: readonly LostEntry[], declared: SchemaReferences): EntryUsers[] {
  const index = indexNames(after, new Set(entries.map(({ name }) => name)));
  const findLine = lineFinder(after);
  const hasKnownMeaning = ({ path, leaf, wordsBefore }: Occurrence): boolean => {
    const line = findLine(path);
    if (line !== undefined && shownLine(line).startsWith(`${line.pattern.negation} `)) return true;
    if (wordsBefore !== undefined) return false;
    if (line !== undefined && hasAnyRule(line.pattern, "refers")) return true;
    return refersElsewhere(leaf, declared) || declared.to(leaf.schemaPath).length > 0;
  };
  const typeOf = ({ name, node, wordsBefore }: LostEntry): string =>
    JSON.stringify([name, node.schema.schemaPath, wordsBefore]);
  return groupBy(entries, typeOf).flatMap((lost) => {
    const occurrences = (index.get(lost[0].name) ?? []).filter((each) => isName(each, lost[0].name));
    const rivals = occurrences.filter((each) => isRival(each, lost[0]) && !refersElsewhere(each.leaf, declared));
    const isRivalEntry = new Set(rivals);
    const candidates = occurrences.filter((each) => !isRivalEntry.has(each) && !hasKnownMeaning(each));
    return usersAmong(COMMON_NAME.test(lost[0].name) ? candidates.map(withLastWord) : candidates, lost, rivals);
  });
}

function withLastWord(occurrence: Occurrence): Occurrence {
  const { wordsBefore } = occurrence;
  return wordsBefore === undefined ? occurrence : { ...occurrence, wordsBefore: wordsBefore.slice(-1) };
}

/** `lost` are entries of one list with one name. `rivals` remain, and define that name too. */
function usersAmong(
  candidates: readonly Occurrence[],
  lost: readonly [LostEntry, ...LostEntry[]],
  rivals: readonly Occurrence[],
): EntryUsers[] {
  const [entry] = lost;
  const noun = nounOf(entry);
  if (rivals.some((each) => compareDepth(each, entry) < 0 && overlap(nounOf(each), noun) > 0)) return [];

  const users = groupBy(lost, ({ path }) => formatInstancePath(scopeOf(path))).map((group) => ({
    definition: group.map(({ path }) => path),
    uses: new Map<InstancePath, boolean>(),
    namesakes: new Set<InstancePath>(),
  }));
  const byScope = indexByScope(users, ({ definition }) => definition[0] ?? []);
  const rivalsByScope = indexByScope(rivals, ({ path }) => path);
  const isNested = scopeOf(entry.path).length > 0;
  const allRivals = onePerList(rivals);
  for (const occurrence of candidates) {
    const [local] = byScope.atOrAbove(occurrence.path);
    const visible = local !== undefined && isNested ? onePerList(rivalsByScope.atOrAbove(occurrence.path)) : allRivals;
    if (visible.some((rival) => score(occurrence, rival) >= score(occurrence, entry))) continue;
    const meant = local ?? users[0];
    if (likeness(occurrence, noun) > 0) meant?.uses.set(occurrence.path, !hasWholeNoun(occurrence, entry));
    else if (!isNested && isUnexplained(occurrence, entry.name)) meant?.namesakes.add(occurrence.path);
  }
  return users.map(({ definition, uses, namesakes }) => ({
    definition,
    uses: Array.from(uses, ([from, isGuessed]) => ({ from, isGuessed })),
    namesakes: [...namesakes].filter((path) => !uses.has(path)),
  }));
}

function score(occurrence: Occurrence, entry: Occurrence): number {
  const like = likeness(occurrence, nounOf(entry));
  return like > 0 && sharesContainer(occurrence, entry) ? like + 0.25 : like;
}

/** Neither a keyword nor an entry with content of its own. */
function isUnexplained({ node, wordsBefore }: Occurrence, name: string): boolean {
  const mayBeKeyword = name === "default" || (wordsBefore !== undefined && PLAIN_WORD.test(name));
  return !mayBeKeyword && !COMMON_NAME.test(name) && childrenIn(node).size === 0;
}

/** A list that lies deeper than the entry's, or that is keyed by its noun, takes its names from elsewhere. */
function isRival(occurrence: Occurrence, entry: LostEntry): boolean {
  if (definitionAt(occurrence)?.name !== entry.name) return false;
  const { node, leaf } = occurrence;
  const noun = nounOf(entry);
  const hasNoun = [node.schema.name, leaf.name].some((name) => overlap(nounIn(name), noun) === 1);
  const isKeyedByNoun = hasNoun && overlap(nounIn(node.schema.name), nounIn(entry.node.schema.name)) < 1;
  if (isKeyedByNoun && compareDepth(occurrence, entry) >= 0) return false;
  const isRelated = overlap(nounOf(occurrence), noun) > 0;
  return isRelated ? compareDepth(occurrence, entry) <= 0 : entriesIn(occurrence) <= entriesIn(entry);
}

/** The name that a key defines. */
function definitionAt({ path, node, leaf }: Occurrence): LostEntry | undefined {
  const key = node.kind === "entry" ? node.keys[node.schema.keys.findIndex((each) => each === leaf)] : undefined;
  if (node.kind !== "entry" || key?.kind !== "plain") return undefined;
  const isLine = leaf.module === CLI_MODULE;
  if (isLine && node.schema.name === UNMATCHED) return unmatchedBlock({ path, node, leaf }, key.text);
  const isNameKey = isLine
    ? leaf.name === "name" || leaf.name === "number"
    : node.keys.length === 1 || leaf.name.endsWith("name");
  const entry = { path, node, leaf, name: key.text };
  return isNameKey && isName(entry, key.text) ? entry : undefined;
}

/** The name of a top-level CLI block without a pattern is its first word that is no keyword, or else its last. */
function unmatchedBlock(line: Occurrence, text: string): LostEntry | undefined {
  const isBlock = [...childrenIn(line.node).values()].some(({ kind }) => kind === "entry");
  if (!isBlock || line.path.length > 1) return undefined;
  const words = withoutCount(text).split(" ");
  const at = words.findIndex((word) => !PLAIN_WORD.test(word));
  const wordsBefore = words.slice(0, at);
  const name = words.at(at) ?? "";
  return wordsBefore.length === 0 || NO_NAME.test(name) ? undefined : { ...line, name, wordsBefore };
}

/** The value is a string, and none of the keywords of its type. */
function isName({ leaf }: Occurrence, name: string): boolean {
  const types = simpleTypesOf(leaf.type);
  const isKeyword = types.some((type) => type.kind === "enumeration" && type.enums.some((each) => each.name === name));
  return !isKeyword && types.some(({ kind }) => kind === "string");
}

/** An OpenConfig key refers only to its copy in the same entry, which may refer further. */
function refersElsewhere(leaf: Occurrence["leaf"], declared: SchemaReferences): boolean {
  const copy = leaf.kind === "leaf" && leaf.isKey && leaf.type.kind === "leafref" ? leaf.type.target() : undefined;
  return declared.from(copy?.parent?.parent === leaf.parent && copy !== undefined ? copy : leaf) !== undefined;
}

/** The entry around an entry. Empty if there is none. */
function scopeOf(path: InstancePath): InstancePath {
  const holder = holderOf(path.slice(0, -1));
  return holder.at(-1)?.kind === "entry" ? holder : [];
}

function indexByScope<Item>(items: readonly Item[], pathOf: (item: Item) => InstancePath): PathIndex<Item> {
  const index = new PathIndex<Item>();
  for (const item of items) index.add(scopeOf(pathOf(item)), item);
  return index;
}

function onePerList(entries: readonly Occurrence[]): readonly Occurrence[] {
  const byList = new Map<DataSchemaNode, Map<string, Occurrence>>();
  for (const entry of entries)
    getOrCreate(byList, entry.node.schema, () => new Map()).set(entry.wordsBefore?.join(" ") ?? "", entry);
  return [...byList.values()].flatMap((each) => [...each.values()]);
}

function entriesIn({ node }: Occurrence): number {
  return ancestorsOf(node.schema).filter(({ kind }) => kind === "list").length;
}

/** By the list entries around them, then by all nodes. */
function compareDepth(one: Occurrence, other: Occurrence): number {
  return entriesIn(one) - entriesIn(other) || one.path.length - other.path.length;
}
