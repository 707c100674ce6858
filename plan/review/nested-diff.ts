/** Operations nested as the configuration is. Entries of a system-ordered list are in natural order; other siblings keep the order of their first operation. */
import { sortNaturally } from "../../model/natural-order.ts";
import type { InsertJson, OperationLine } from "../documents/operation-json.ts";
import type { PlainJson, PlainJsonObject } from "../documents/plain-json.ts";
import { isContent, isMultiLine, valueText } from "../text/value-text.ts";
import { groupBy } from "../../model/grouped.ts";
import type { ListOrders } from "./list-orders.ts";
import { keyWord, siblingNames, stepWords } from "./path-words.ts";
import type { ChangeKind, DiffLine } from "./review.ts";
import { type Step, pathSegments, stepOf } from "../../model/paths/path-text.ts";
import { lineDiff } from "../text/line-diff.ts";
import { type JoinLines, cliDiff } from "./cli-diff.ts";
import { isJunosRoot, junosEntryWords } from "../../codec/set-text/junos-keywords.ts";
import { ARGUMENT_KEY, KEYWORD_KEY } from "../../model/keyword-keys.ts";
import { localName } from "../../model/path.ts";

export interface Change extends OperationLine, Pick<DiffLine, "remark" | "risk"> {
  /** Its list may be user-ordered, so the entries stay in the order of their changes. */
  readonly keepsOrder?: boolean;
}

interface DiffNode {
  readonly step: Step;
  readonly changes: Change[];
  readonly children: Map<string, DiffNode>;
}

interface Position {
  readonly kind: ChangeKind;
  readonly depth: number;
}

/** A node's path without keys, and what is known of the lists. */
interface Place {
  readonly path: string;
  readonly orders: ListOrders;
}

function placeOf({ path, orders }: Place, name: string): Place {
  return { path: `${path}/${name}`, orders };
}

export function changeKind({ op }: Pick<Change, "op">): ChangeKind {
  return op === "replace" ? "update" : op;
}

/** The changes, and what the device deletes because of them. */
export function withImpliedDeletes(changes: readonly Change[]): readonly Change[] {
  return changes.flatMap(({ implied = [], ...change }) => [
    change,
    ...implied.map((node): Change => ({ op: "delete", ...node, remark: "deleted implicitly" })),
  ]);
}

/** Without its order, a list counts as user-ordered if an entry gets a position, or if it is inside a value. */
export function nestedDiff(changes: readonly Change[], orders: ListOrders = {}, join?: JoinLines): readonly DiffLine[] {
  const asLines = changes.flatMap(({ lines, op, remark, risk }) =>
    lines ? { ...lines, remark, risk, isMove: op === "move" } : [],
  );
  if (asLines.length > 0)
    return [
      ...cliDiff(asLines, join),
      ...nestedDiff(
        changes.filter(({ lines }) => !lines),
        orders,
      ),
    ];
  const root = newNode("");
  for (const change of withImpliedDeletes(changes)) {
    pathSegments(change.path).reduce(childNode, root).changes.push(change);
  }
  return [...childLines(root, 0, { path: "", orders })];
}

function newNode(segment: string): DiffNode {
  return { step: stepOf(segment), changes: [], children: new Map() };
}

function childNode({ children }: DiffNode, segment: string): DiffNode {
  const child = children.get(segment) ?? newNode(segment);
  children.set(segment, child);
  return child;
}

function inDisplayOrder(nodes: readonly DiffNode[], parent: Place): readonly DiffNode[] {
  return groupBy(nodes, ({ step }) => step.name).flatMap((entries) => {
    const isUserOrdered =
      parent.orders[placeOf(parent, entries[0].step.name).path]?.orderedBy === "user" ||
      entries.some(({ changes }) =>
        changes.some(({ op, insert, keepsOrder = false }) => op === "move" || insert !== undefined || keepsOrder),
      );
    if (isUserOrdered || entries.length === 1) return entries;
    return sortNaturally(entries, ({ step }) => step.keys.map(([, value]) => value).join("\0"));
  });
}

function sortedEntries(entries: readonly PlainJson[], { path, orders }: Place): readonly PlainJson[] {
  const order = orders[path];
  if (order?.orderedBy !== "system") return entries;
  return sortNaturally(entries, (entry) =>
    isContent(entry) ? order.keys.map((key) => keyText(entry[key])).join("\0") : keyText(entry),
  );
}

function* childLines({ children }: DiffNode, depth: number, parent: Place): Iterable<DiffLine> {
  if (children.size === 0) return;
  const shorten = siblingNames([...children.values()].map(({ step }) => step.name));
  for (const node of inDisplayOrder([...children.values()], parent)) {
    const place = placeOf(parent, node.step.name);
    const label = labelOf(node.step, place, shorten);
    if (node.changes.length === 0) yield { kind: "context", depth, text: label };
    for (const change of node.changes) {
      const [first, ...rest] = changeLines(change, { label, step: node.step, depth }, place);
      if (first !== undefined) yield { ...first, remark: remarkOf(change, place), risk: change.risk };
      yield* rest;
    }
    yield* childLines(node, depth + 1, place);
  }
}

/** Junos has its own words for an entry with several keys, such as `route-filter 10.0.0.0/8 upto /24`. */
function labelOf(step: Pick<Step, "name" | "keys">, { path }: Place, shorten?: (name: string) => string): string {
  const names = path.split("/").slice(1);
  if (step.keys.length < 2 || !isJunosRoot(names[0] ?? "")) return stepWords(step, shorten);
  return junosEntryWords(names.map(localName), step.keys, keyWord).join(" ");
}

function changeLines(
  change: Change,
  { label, step, depth }: { readonly label: string; readonly step: Step; readonly depth: number },
  place: Place,
): readonly DiffLine[] {
  const at = { kind: changeKind(change), depth };
  if (change.op === "replace") return updateLines(label, change, at);
  const value = change.op === "create" ? change.after : change.before;
  const keys = new Set(step.keys.map(([name]) => name));
  // A leaf-list entry's value is in its label, like a list entry's keys.
  if (value === undefined || keys.has(".")) return [{ ...at, text: label }];
  return valueLines(label, isContent(value) ? withoutKeys(value, keys) : value, at, place);
}

function withoutKeys(entry: PlainJsonObject, keys: ReadonlySet<string>): PlainJsonObject {
  return Object.fromEntries(Object.entries(entry).filter(([name]) => !keys.has(name)));
}

/** An entry inside a value is named by its keys, like one in a path. */
function entryLines(name: string, entry: PlainJson, at: Position, place: Place): readonly DiffLine[] {
  const names = place.orders[place.path]?.keys ?? [];
  if (!isContent(entry) || !names.every((key) => key in entry)) return valueLines(name, entry, at, place);
  const keys = names.map((key) => [key, keyText(entry[key])] as const);
  return valueLines(
    labelOf({ name, keys }, place, () => name),
    withoutKeys(entry, new Set(names)),
    at,
    place,
  );
}

function keyText(value: PlainJson | undefined): string {
  return typeof value === "string" ? value : valueText(value);
}

function updateLines(label: string, { before, after }: Change, at: Position): readonly DiffLine[] {
  if (before === undefined && after === undefined) return [{ ...at, text: label }];
  const [old, next] = [stringOf(before), stringOf(after)];
  if (isMultiLine(old) || isMultiLine(next)) return [{ ...at, text: label }, ...stringDiff(old, next, at.depth + 1)];
  return [{ ...at, text: `${label} ${valueText(before)} -> ${valueText(after)}` }];
}

/** A leaf's string, or the content of anydata. */
function stringOf(value: PlainJson | undefined): string {
  const content = isContent(value) ? value["content"] : value;
  return typeof content === "string" ? content : valueText(content);
}

/** The bar keeps a line of a banner from reading as configuration. */
function stringDiff(before: string, after: string, depth: number): readonly DiffLine[] {
  return lineDiff(before, after).map((line) => ({
    kind: line.startsWith("+") ? "create" : line.startsWith("-") ? "delete" : "context",
    depth,
    text: `| ${line.slice(2)}`,
  }));
}

function valueLines(label: string, value: PlainJson, at: Position, place: Place): readonly DiffLine[] {
  const head = { ...at, text: label };
  const below = { ...at, depth: at.depth + 1 };
  // RFC 7951 writes a leaf of type empty as [null].
  if (value === null) return [head];
  if (Array.isArray(value))
    return sortedEntries(value as readonly PlainJson[], place).flatMap((entry) => entryLines(label, entry, at, place));
  if (isContent(value)) return [head, ...memberLines(value, below, place)];
  if (isMultiLine(value)) return [head, ...stringDiff("", value, below.depth).map((line) => ({ ...line, ...below }))];
  return [{ ...at, text: `${label} ${valueText(value)}` }];
}

/** Leafs first: without the modules, as in a plan file, the keys of a nested entry are among them. */
function memberLines(content: PlainJsonObject, at: Position, place: Place): readonly DiffLine[] {
  const members = withKeywordMember(content);
  const shorten = siblingNames(Object.keys(members));
  return Object.entries(members)
    .map(([name, value]) => valueLines(shorten(name), value, at, placeOf(place, name)))
    .sort((a, b) => Number(a.length > 1) - Number(b.length > 1))
    .flat();
}

/** The keyword of a Junos entry and its argument are one line: `upto /24`. */
function withKeywordMember(content: PlainJsonObject): PlainJsonObject {
  const { [KEYWORD_KEY]: keyword, [ARGUMENT_KEY]: argument = "", ...others } = content;
  return typeof keyword === "string" ? { ...others, [keyword]: argument === "" ? null : argument } : content;
}

function remarkOf({ op, insert, default: fallback, remark }: Change, place: Place): string | undefined {
  const remarks = [
    ...(insert === undefined ? [] : [positionText(insert, place)]),
    ...(fallback === undefined ? [] : [`${op === "create" ? "was" : "reverts to"} default ${valueText(fallback)}`]),
    ...(remark === undefined ? [] : [remark]),
  ];
  return remarks.length === 0 ? undefined : remarks.join("; ");
}

function positionText(insert: InsertJson, place: Place): string {
  if (insert.where === "first" || insert.where === "last") return insert.where;
  return `${insert.where} ${labelOf(stepOf(pathSegments(insert.anchor).at(-1) ?? ""), place)}`;
}
