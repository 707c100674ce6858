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
  interleaved,
  isList,
  isMap,
  isSameData,
  member,
  readData,
  withBlocks,
} from "../data/document-data.ts";
import { pairByIdentity, pairByPlace } from "../data/pair-items.ts";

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

/** Undefined if no edit gives exactly `next`, as when an alias shares the changed value. */
export function editDocument(text: string, next: DataMap, isJson = false): string | undefined {
  const data = readData(text);
  if (isSameData(data, next)) return text;
  const { contents } = parseDocument(text, { keepSourceTokens: true, uniqueKeys: false });
  if (data === undefined || contents === null) return undefined;
  const splice = editNode({ text, isJson, newline: newlineOf(text) }, contents, data, next, 0);
  const edited = splice && spliced(text, { start: 0, end: text.length }, splice);
  return edited !== undefined && isSameData(readData(edited), next) ? edited : undefined;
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
  // A merge key stays, and so do the members that it supplies.
  const isSupplied = (key: string): boolean => !written.has(key) && isSameData(member(from, key), member(to, key));
  const keys = interleaved([...written.keys()], Object.keys(to)).filter((key) => !isSupplied(key));
  const wanted = keys.flatMap((key): Wanted[] => {
    const own = written.get(key);
    const value = member(to, key);
    if (key === "<<" && own !== undefined) return [{ key, value: key, written: { ...own, value: key } }];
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

/** Each member takes along the comment lines above it. Those of a deleted member stay, above the next one. */
function editBlock(source: Source, { written, wanted }: Collection, depth: number): Splice {
  const { text, newline } = source;
  const first = written[0]?.start ?? 0;
  // The comments at the top are about the whole document.
  const start = depth === 0 ? first : commentsStart(text, first);
  const lineBreak = newline + " ".repeat(columnOf(text, first));
  const staying = new Set(wanted.map((each) => each.written?.start));
  const leads = new Map<number | undefined, string>();
  let orphaned = "";
  let end = start;
  for (const each of written) {
    const lead = each.start === start ? lineBreak : text.slice(end, each.start);
    if (staying.has(each.start)) leads.set(each.start, orphaned + lead);
    orphaned = staying.has(each.start) ? "" : orphaned + lead.trimEnd();
    end = lineEnd(text, each.end);
  }
  const members = wanted.map((each) => {
    const edited = editedMember(source, each, lineEnd(text, each.written?.end ?? 0), depth);
    const isKept = edited !== undefined && !outgrowsLine(edited, each);
    return (
      (leads.get(each.written?.start) ?? lineBreak) + (isKept ? edited : rewritten(source, each, lineBreak, depth))
    );
  });
  const joined = members.join("");
  return { start, end, text: (start === first ? joined.trimStart() : joined) + orphaned };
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

/** Each member keeps the separator after it, which may hold its comment. */
function editFlow(source: Source, { written, wanted }: Collection, depth: number): Splice {
  const { text, newline } = source;
  const start = written[0]?.start ?? 0;
  const column = columnOf(text, start);
  const usual = text.slice(start - column, start).trim() === "" ? `,${newline}${" ".repeat(column)}` : ", ";
  const separators = new Map(
    written.slice(1).map((next, at) => [written[at], text.slice(written[at]?.end, next.start)]),
  );
  const tail = LINE_TAIL.exec(restOfLine(text, written.at(-1)));
  const [lastTail = "", comma = "", comment] = tail ?? [];
  if (comment !== undefined) separators.set(written.at(-1), `,${comment}${newline}${" ".repeat(column)}`);
  const members = wanted.map((each, at) => {
    const label = each.key === undefined ? "" : `${inlineText(source, each.key)}: `;
    const own = editedMember(source, each, each.written?.end ?? 0, depth) ?? label + inlineText(source, each.value);
    return at === wanted.length - 1 ? own : own + (separators.get(each.written) ?? usual);
  });
  // If the bracket is on a later line, the new last member keeps its comment too.
  const lastComment = tail && LINE_TAIL.exec(restOfLine(text, wanted.at(-1)?.written))?.[2];
  const end = (written.at(-1)?.end ?? start) + lastTail.length;
  return { start, end, text: members.join("") + comma + (lastComment ?? "") };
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
