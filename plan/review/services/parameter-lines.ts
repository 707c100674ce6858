/** How the parameters of an instance, or the spec of a resource, change: maps field by field, and lists entry by entry. */
import type { PlainJson, PlainJsonObject } from "../../documents/plain-json.ts";
import { markedLines } from "../../text/line-diff.ts";
import { isContent, valueText } from "../../text/value-text.ts";
import type { DiffLine } from "../review.ts";

interface Entry {
  readonly value: PlainJson;
  readonly text: string;
  /** From 1. */
  readonly position: number;
}

/** How many added entries are searched for the new form of a removed one. */
const LOOKAHEAD = 20;

export function parameterLines(before: PlainJson | undefined, after: PlainJson | undefined): readonly DiffLine[] {
  return mapLines("", isContent(before) ? before : {}, isContent(after) ? after : {}, 1);
}

export function fieldLines(
  name: string,
  before: string | undefined,
  after: string | undefined,
  depth: number = 1,
): readonly DiffLine[] {
  if (before === after) return [];
  if (before !== undefined && after !== undefined)
    return [{ kind: "update", depth, text: `${name} ${before} -> ${after}` }];
  return [{ kind: before === undefined ? "create" : "delete", depth, text: `${name} ${after ?? before ?? ""}` }];
}

function mapLines(prefix: string, before: PlainJsonObject, after: PlainJsonObject, depth: number): readonly DiffLine[] {
  const [old, next] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((field): readonly DiffLine[] => {
    const [name, from, to] = [prefix + field, old.get(field), next.get(field)];
    if (isContent(from) && isContent(to)) return mapLines(`${name}.`, from, to, depth);
    if (!Array.isArray(from) || !Array.isArray(to)) return fieldLines(name, textOf(from), textOf(to), depth);
    const lines = listLines(entriesOf(from), entriesOf(to), depth + 1);
    return lines.length === 0 ? [] : [{ kind: "context", depth, text: name }, ...lines];
  });
}

function textOf(value: PlainJson | undefined): string | undefined {
  return value === undefined ? undefined : valueText(value);
}

function entriesOf(list: readonly PlainJson[]): Entry[] {
  return list.map((value, index) => ({ value, text: valueText(value), position: index + 1 }));
}

function listLines(before: readonly Entry[], after: readonly Entry[], depth: number): readonly DiffLine[] {
  const [old, next] = [before.values(), after.values()];
  const hunks: { readonly removed: Entry[]; readonly added: Entry[] }[] = [{ removed: [], added: [] }];
  for (const { mark } of markedLines(
    before.map(({ text }) => text),
    after.map(({ text }) => text),
  )) {
    const [from, to] = [mark === "+" ? undefined : old.next().value, mark === "-" ? undefined : next.next().value];
    if (mark === " ") hunks.push({ removed: [], added: [] });
    else if (from !== undefined) hunks.at(-1)?.removed.push(from);
    else if (to !== undefined) hunks.at(-1)?.added.push(to);
  }
  const gone = new Set(hunks.flatMap(({ removed }) => removed.map(({ text }) => text)));
  const moved = new Set(hunks.flatMap(({ added }) => added.flatMap(({ text }) => (gone.has(text) ? text : []))));
  const line = (kind: "create" | "delete", { text, position }: Entry): DiffLine => {
    const where = moved.has(text) ? (kind === "create" ? "moved to " : "moved from ") : "";
    return { kind, depth, text, remark: `${where}entry ${String(position)}` };
  };
  return hunks.flatMap(({ removed, added }) => [
    ...removed.flatMap((from): readonly DiffLine[] => {
      const shares = added.slice(0, LOOKAHEAD).map((to) => (moved.has(to.text) ? 0 : sharedPart(from, to)));
      const best = Math.max(0, ...shares);
      if (best < 0.5 || moved.has(from.text)) return [line("delete", from)];
      const taken = added.splice(0, shares.indexOf(best) + 1);
      const to = taken.pop() ?? from;
      return [...taken.map((each) => line("create", each)), ...changedLines(from, to, depth)];
    }),
    ...added.map((to) => line("create", to)),
  ]);
}

function fieldsOf({ value }: Entry): PlainJsonObject {
  return isContent(value) ? value : {};
}

function commonFields(from: Entry, to: Entry): [string, PlainJson][] {
  const old = new Map(Object.entries(fieldsOf(from)));
  return Object.entries(fieldsOf(to)).filter(([field, value]) => textOf(old.get(field)) === textOf(value));
}

/** From 0 to 1. Entries that have the same name or number are one entry, and those that have different ones are two. */
function sharedPart(from: Entry, to: Entry): number {
  const [old, next] = [fieldsOf(from), fieldsOf(to)];
  const key = ["name", "sequence"].find((field) => Object.hasOwn(old, field) && Object.hasOwn(next, field));
  if (key !== undefined) return Number(textOf(old[key]) === textOf(next[key]));
  return commonFields(from, to).length / Math.max(1, Object.keys(old).length, Object.keys(next).length);
}

/** The unchanged fields identify the entry. */
function changedLines(from: Entry, to: Entry, depth: number): readonly DiffLine[] {
  const text = valueText(Object.fromEntries(commonFields(from, to)));
  return [
    { kind: "update", depth, text, remark: `entry ${String(to.position)}` },
    ...mapLines("", fieldsOf(from), fieldsOf(to), depth + 1),
  ];
}
