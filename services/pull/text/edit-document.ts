/**
 * Edits the text of one YAML document so that it holds other data. The `yaml` library gives the ranges of its nodes, and
 * only the ranges of changed values are replaced. A collection whose members change is composed from the text of each.
 *
 *     spec:                              spec:
 *       # to the core                      # to the core
 *       mtu: 1500   # jumbo later   ->     mtu: 9000   # jumbo later
 *       vlans: [10, 20]                    vlans: [10, 20, 30]
 */
import {
  type Node,
  type YAMLMap,
  type YAMLSeq,
  isMap as isMapNode,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
} from "yaml";
import { Verbatim, blockLines, flowText, memberLines } from "../../discovery/document-text.ts";
import {
  type Data,
  type DataMap,
  type Field,
  fieldAt,
  interleaved,
  isList,
  isMap,
  isSameData,
  member,
  readData,
  withBlocks,
} from "../data/document-data.ts";
import { pairByIdentity, pairByPlace } from "../data/pair-items.ts";
import { type AliasUse, firstUse, lostAnchor } from "./anchors.ts";

interface Span {
  readonly start: number;
  readonly end: number;
}

interface Splice extends Span {
  readonly text: string;
}

interface Source {
  readonly text: string;
  readonly isJson: boolean;
  readonly newline: string;
  /** This map is to lose its merge key. */
  readonly unmerged?: YAMLMap;
}

/** A member of a collection as the text has it. It starts at its key or dash. */
interface Written extends Span {
  readonly node: Node | undefined;
  readonly value: Field;
}

/** A member that the collection is to have. A list item has no key. */
interface Wanted {
  readonly key?: string;
  readonly value: Data;
  readonly written: Written | undefined;
}

interface Collection {
  readonly written: readonly Written[];
  readonly wanted: readonly Wanted[];
}

/** How many levels of maps lie above the settings. Each setting starts a line, as in a discovered document. */
const SECTION_LEVELS = new Map([
  ["native", 1],
  ["notation", 2],
]);

const LONG_LINE = 160;
/** A line that a small edit makes a little longer stays one line, so that the difference is one line. */
const LEAST_GROWTH = 60;

/**
 * Undefined if no edit gives exactly `next`. The edit of an anchored value also changes its aliases, so a further pass
 * gives those their own values. An anchor that a pass would delete first moves to its next user.
 */
export function editDocument(original: string, next: DataMap, isJson = false): string | undefined {
  const aliases = original.split("*").length - 1;
  let text: string | undefined = original;
  for (let pass = 0; pass <= 2 * aliases + 1 && text !== undefined; pass += 1) {
    const data = readData(text);
    if (isSameData(data, next)) return text;
    text = data && afterPass({ text, isJson, newline: newlineOf(text) }, data, next);
  }
  return undefined;
}

function afterPass(source: Source, data: DataMap, next: DataMap): string | undefined {
  const root = rootOf(source.text);
  const splice = root && editNode(source, root, data, next, 0);
  if (root === undefined || splice === undefined) return undefined;
  const edited = withSplice(source.text, splice);
  const editedRoot = edited.includes("*") ? rootOf(edited) : undefined;
  const lost = editedRoot && lostAnchor(editedRoot);
  if (lost === undefined) return edited === source.text ? undefined : edited;
  const use = firstUse(root, lost);
  return use && withOwnValue(source, use, fieldAt(data, use.path), lost);
}

function rootOf(text: string): Node | undefined {
  return parseDocument(text, { keepSourceTokens: true, uniqueKeys: false }).contents ?? undefined;
}

/** Writes out what an alias supplies. If further aliases follow, the result becomes their anchor. */
function withOwnValue(
  source: Source,
  { node, path, isFollowed }: AliasUse,
  value: Field,
  name: string,
): string | undefined {
  if (value === undefined) return undefined;
  const anchor = isFollowed && node.anchor === undefined ? `&${name}` : "";
  const span = spanOf(source, node);
  if (!isMapNode(node)) return withSplice(source.text, { ...span, text: `${anchor} ${flowText(value)}`.trimStart() });
  const splice = editNode({ ...source, unmerged: node }, node, value, value, path.length);
  const text = splice && withSplice(source.text, splice);
  if (text === undefined || anchor === "") return text;
  if (node.flow === true) return withSplice(text, { start: span.start, end: span.start, text: `${anchor} ` });
  // The anchor of a block stands after its dash or key.
  const lines = source.text.slice(0, commentsStart(source.text, span.start)).trimEnd();
  const start = lines.replace(/[ \t]+#.*$/u, "").length;
  const isOnItsLine = start > source.text.lastIndexOf("\n", span.start);
  const lineBreak = isOnItsLine ? source.newline + " ".repeat(columnOf(source.text, span.start) - 1) : "";
  return withSplice(text, { start, end: start, text: ` ${anchor}${lineBreak}` });
}

function withSplice(text: string, splice: Splice): string {
  return spliced(text, { start: 0, end: text.length }, splice);
}

export function newlineOf(text: string): string {
  return text.includes("\r\n") ? "\r\n" : "\n";
}

function spliced(text: string, { start, end }: Span, splice: Splice): string {
  return text.slice(start, splice.start) + splice.text + text.slice(splice.end, end);
}

/** Undefined if the member around the node has to be written again. `depth` counts the collections above it. */
function editNode(source: Source, node: Node, from: Field, to: Data, depth: number): Splice | undefined {
  const collection = collectionOf(source, node, from, to);
  const isFlow = (isMapNode(node) || isSeq(node)) && node.flow === true;
  if (collection !== undefined && collection.written.length > 0 && collection.wanted.length > 0)
    return isFlow ? editFlow(source, collection, depth) : editBlock(source, collection, depth);
  const span = spanOf(source, node);
  if (isFlow || source.isJson) return { ...span, text: inlineText(source, to) };
  const isInline = !isMap(to) && !isList(to) && withBlocks(to) === to;
  if (!isInline || isMapNode(node) || isSeq(node)) return undefined;
  return isScalar(node) && node.type?.startsWith("BLOCK") ? undefined : { ...span, text: scalarLike(node, to) };
}

function collectionOf(source: Source, node: Node, from: Field, to: Data): Collection | undefined {
  if (isMapNode(node) && isMap(from) && isMap(to)) return mapOf(source, node, from, to);
  return isSeq(node) && isList(from) && isList(to) ? listOf(source, node, from, to) : undefined;
}

function mapOf(source: Source, node: YAMLMap, from: DataMap, to: DataMap): Collection {
  const written = new Map<string, Written>();
  for (const pair of node.items) {
    if (!isScalar(pair.key)) continue;
    const key = pair.key.source ?? "";
    const value = isNode(pair.value) ? pair.value : undefined;
    const { end } = spanOf(source, value ?? pair.key);
    written.set(key, { start: spanOf(source, pair.key).start, end, node: value, value: member(from, key) });
  }
  // A merge key stays, and so do the members that it supplies, unless one of them has to be absent.
  const merges =
    node !== source.unmerged && Object.keys(from).every((key) => written.has(key) || Object.hasOwn(to, key));
  const isSupplied = (key: string): boolean =>
    merges && !written.has(key) && isSameData(member(from, key), member(to, key));
  const keys = interleaved([...written.keys()], Object.keys(to)).filter((key) => !isSupplied(key));
  const wanted = keys.flatMap((key): Wanted[] => {
    const own = written.get(key);
    const value = member(to, key);
    if (key === "<<" && own !== undefined && merges) return [{ key, value: key, written: { ...own, value: key } }];
    return value === undefined ? [] : [{ key, value, written: own }];
  });
  return { written: [...written.values()], wanted };
}

function listOf(source: Source, node: YAMLSeq, from: readonly Data[], to: readonly Data[]): Collection {
  const tokens = node.srcToken?.type === "block-seq" ? node.srcToken.items : [];
  const dashes = tokens.flatMap(({ start }) => start.filter(({ type }) => type === "seq-item-ind"));
  const written = node.items.filter(isNode).map((item, at): Written => {
    const { start, end } = spanOf(source, item);
    return { start: dashes[at]?.offset ?? start, end, node: item, value: from[at] };
  });
  const pairs = pairByPlace(pairByIdentity(from, to), (at) => at < from.length);
  return { written, wanted: to.map((value, at) => ({ value, written: written[pairs[at] ?? -1] })) };
}

/** Without the comments and line breaks that follow its last value. */
function spanOf(source: Source, node: Node): Span {
  const [start = 0, end = 0] = node.range ?? [];
  const isBlock = (isMapNode(node) || isSeq(node)) && node.flow !== true;
  const last = !isBlock ? undefined : isMapNode(node) ? node.items.at(-1)?.value : node.items.at(-1);
  if (isNode(last)) return { start, end: spanOf(source, last).end };
  return { start, end: start + source.text.slice(start, end).trimEnd().length };
}

/** The member's text up to `end` with its value edited. Undefined if it has to be written again. */
function editedMember(source: Source, { value, written }: Wanted, end: number, depth: number): string | undefined {
  if (written?.node === undefined) return undefined;
  if (isSameData(written.value, value)) return source.text.slice(written.start, end);
  const splice = editNode(source, written.node, written.value, value, depth + 1);
  return splice && spliced(source.text, { start: written.start, end: Math.max(end, splice.end) }, splice);
}

/** Each member takes along the comment lines above it. */
function editBlock(source: Source, collection: Collection, depth: number): Splice {
  const { text, newline } = source;
  const { written, wanted } = collection;
  const first = written[0]?.start ?? 0;
  // The comments at the top are about the whole document.
  const start = depth === 0 ? first : commentsStart(text, first);
  const lineBreak = newline + " ".repeat(columnOf(text, first));
  const ends = [start, ...written.map((each) => lineEnd(text, each.end))];
  const { leads, orphaned } = keptLeads(
    collection,
    written.map((each, at) => (each.start === start ? lineBreak : text.slice(ends[at], each.start))),
  );
  const members = wanted.map((each) => {
    const edited = editedMember(source, each, lineEnd(text, each.written?.end ?? 0), depth);
    const isKept = edited !== undefined && !outgrowsLine(edited, each);
    return (
      (leads.get(each.written?.start) ?? lineBreak) + (isKept ? edited : rewritten(source, each, lineBreak, depth))
    );
  });
  const joined = members.join("");
  return { start, end: ends.at(-1) ?? start, text: (start === first ? joined.trimStart() : joined) + orphaned };
}

/**
 * `before` has the lines above each written member. The result has those of the members that stay, by their start.
 * The comment directly above a deleted member may head the following ones too. It stays only if the next has none.
 */
function keptLeads(
  { written, wanted }: Collection,
  before: readonly string[],
): { readonly leads: ReadonlyMap<number | undefined, string>; readonly orphaned: string } {
  const staying = new Set(wanted.map((each) => each.written?.start));
  const leads = new Map<number | undefined, string>();
  let orphaned = "";
  let heading = "";
  for (const [at, { start }] of written.entries()) {
    const lead = before[at] ?? "";
    if (lead.includes("#")) heading = "";
    if (staying.has(start)) {
      leads.set(start, orphaned + heading + lead);
      orphaned = heading = "";
      continue;
    }
    const direct = commentsStart(lead, lead.length);
    orphaned += lead.slice(0, direct).trimEnd();
    if (direct < lead.length) heading = lead.slice(lead.slice(0, direct).trimEnd().length).trimEnd();
  }
  return { leads, orphaned };
}

/** The line break before the comment lines directly above a member. Without any, the member's own offset. */
function commentsStart(text: string, offset: number): number {
  const lines = text.slice(0, offset).split(/(?=\r\n|(?<!\r)\n)/u);
  if (lines.pop()?.trim() !== "") return offset;
  const comments = lines.splice(lines.map((line) => line.trimStart().startsWith("#")).lastIndexOf(false) + 1);
  return comments.length === 0 ? offset : lines.join("").length;
}

/** A collection that the edit makes too long for its line becomes a block. */
function outgrowsLine(edited: string, { value, written }: Wanted): boolean {
  if (written === undefined || !(isMap(value) || isList(value)) || edited.includes("\n")) return false;
  return edited.length > LONG_LINE && flowText(value).length - flowText(written.value).length > LEAST_GROWTH;
}

/** A member of a block. It keeps the comment at the end of its line. */
function rewritten({ text }: Source, { key, value, written }: Wanted, lineBreak: string, depth: number): string {
  const [first = "", ...rest] =
    key === undefined ? blockLines([withBlocks(value)], depth) : fieldLines(key, withBlocks(value), depth);
  return [first + restOfLine(text, written), ...rest].join(lineBreak).replace(/ +(?=\r?\n)/gu, "");
}

function fieldLines(key: string, value: Data, depth: number): readonly string[] {
  return depth === 0 ? sectionLines(key, value, SECTION_LEVELS.get(key) ?? 0) : memberLines(key, value, depth);
}

function sectionLines(key: string, value: Data, levels: number): readonly string[] {
  const [label = "", ...others] = memberLines(key, value, 0);
  if (levels === 0 || !isMap(value)) return [label, ...others];
  const lines = Object.entries(value).flatMap(([name, each]) => sectionLines(name, each, levels - 1));
  return [label, ...lines.map((line) => `  ${line}`)];
}

/** Each member keeps the comment lines above it, and the separator after it, which may hold its comment. */
function editFlow(source: Source, collection: Collection, depth: number): Splice {
  const { text, newline } = source;
  const { written, wanted } = collection;
  const start = written[0]?.start ?? 0;
  const column = columnOf(text, start);
  const usual = text.slice(start - column, start).trim() === "" ? `,${newline}${" ".repeat(column)}` : ", ";
  const lineBreak = newline + " ".repeat(column);
  const above = written.map((each, at) => commentsAbove(text, written[at - 1]?.end ?? 0, each.start));
  const { leads } = keptLeads(collection, above);
  const separators = new Map(
    written.slice(1).map((next, at) => {
      const comments = above[at + 1] ?? "";
      return [written[at], text.slice(written[at]?.end, next.start - comments.length) + (comments && lineBreak)];
    }),
  );
  const tail = LINE_TAIL.exec(restOfLine(text, written.at(-1)));
  const [lastTail = "", comma = "", comment] = tail ?? [];
  if (comment !== undefined) separators.set(written.at(-1), `,${comment}${lineBreak}`);
  const members = wanted.map((each, at) => {
    const label = each.key === undefined ? "" : `${inlineText(source, each.key)}: `;
    const own = editedMember(source, each, each.written?.end ?? 0, depth) ?? label + inlineText(source, each.value);
    const lead = leads.get(each.written?.start) ?? "";
    const comments = lead === "" ? "" : lead.trim() + lineBreak;
    return comments + own + (at === wanted.length - 1 ? "" : (separators.get(each.written) ?? usual));
  });
  // If the bracket is on a later line, the new last member keeps its comment too.
  const lastComment = tail && LINE_TAIL.exec(restOfLine(text, wanted.at(-1)?.written))?.[2];
  const end = (written.at(-1)?.end ?? start) + lastTail.length;
  const firstComments = above[0]?.trimStart() ?? "";
  return { start: start - firstComments.length, end, text: members.join("") + comma + (lastComment ?? "") };
}

/** From the line break before them up to the member. Empty if there are none. */
function commentsAbove(text: string, previousEnd: number, start: number): string {
  const between = text.slice(previousEnd, start);
  return between.includes("\n") ? between.slice(commentsStart(between, between.length)) : "";
}

/** The comma and the comment after the last value of a line. */
const LINE_TAIL = /^([ \t]*,)?(?:([ \t]+#.*)|[ \t]*)$/u;

function restOfLine(text: string, written: Written | undefined): string {
  return written === undefined ? "" : text.slice(written.end, lineEnd(text, written.end));
}

function columnOf(text: string, offset: number): number {
  return offset - (text.lastIndexOf("\n", offset - 1) + 1);
}

function lineEnd(text: string, offset: number): number {
  const breaks = /\r?\n|$/gu;
  breaks.lastIndex = offset;
  return breaks.exec(text)?.index ?? text.length;
}

function inlineText({ isJson }: Source, value: Data): string {
  return isJson ? jsonText(value) : flowText(value);
}

function jsonText(value: Data): string {
  if (value instanceof Verbatim) return value.text;
  if (isList(value)) return `[${value.map(jsonText).join(", ")}]`;
  if (!isMap(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, each]) => `${JSON.stringify(key)}: ${jsonText(each)}`);
  return `{ ${members.join(", ")} }`;
}

/** A string gets the quotes of the one that it replaces. */
function scalarLike(node: Node, value: Data): string {
  const usual = flowText(value);
  if (typeof value !== "string" || !isScalar(node) || usual.includes("\\")) return usual;
  if (node.type === "QUOTE_SINGLE") return `'${value.replaceAll("'", "''")}'`;
  return node.type === "QUOTE_DOUBLE" && flowText(node.value) !== JSON.stringify(node.value) ? `"${value}"` : usual;
}
