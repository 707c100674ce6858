/** The edits of one item or field that a spec allows. */
import { isDeepStrictEqual } from "node:util";
import { KINDS } from "../../../../resources/families.ts";
import type { Random } from "../../../fuzz/random.ts";
import type { Spec } from "./read-back.ts";
import { type ListShape, type Shape, valueAt, withValue } from "./shapes.ts";

export const OPERATIONS = ["add", "change", "replace", "move", "delete"] as const;
export type Operation = (typeof OPERATIONS)[number];

export interface Edit {
  readonly operation: Operation;
  /** Such as `delete servers[1]`. */
  readonly label: string;
  readonly spec: Spec;
}

/** One valid edit for each operation that has any. */
export function drawEdits(kind: string, spec: Spec, shape: Shape, random: Random): Edit[] {
  const { schema } = KINDS.get(kind)!;
  const present = schema.safeParse(spec).data;
  const all = editsOf(spec, shape, random);
  return OPERATIONS.flatMap((operation) => {
    const open = all.filter((each) => each.operation === operation);
    while (open.length > 0) {
      const [edit] = open.splice(random.below(open.length), 1);
      const parsed = schema.safeParse(edit!.spec);
      if (parsed.success && !isDeepStrictEqual(parsed.data, present)) return edit!;
    }
    return [];
  });
}

function editsOf(spec: Spec, { fields = {}, lists = {} }: Shape, random: Random): Edit[] {
  const edit = (operation: Operation, path: string, label: string, value: unknown): Edit => ({
    operation,
    label: `${operation} ${path}${label}`,
    spec: withValue(spec, path, value),
  });
  return [
    ...Object.entries(fields).flatMap(([path, values]) =>
      values.map((value) => edit(value === undefined ? "delete" : "change", path, "", value)),
    ),
    ...Object.entries(lists).flatMap(([path, list]) => {
      const items = valueAt(spec, path) ?? [];
      // A trunk without a list of VLANs may carry all of them.
      if (!Array.isArray(items) || (path === "switchport.vlans" && items.length === 0)) return [];
      const edits = listEdits(items, list, random).map(([operation, label, next]) =>
        edit(operation, path, label, next),
      );
      return items.length === 1 ? [...edits, edit("delete", path, "", undefined)] : edits;
    }),
  ];
}

type ListEdit = readonly [operation: Operation, label: string, items: readonly unknown[]];

function listEdits(items: readonly unknown[], list: ListShape, random: Random): ListEdit[] {
  const isOrdered = list.isOrdered === true || items.some((each) => valueAt(each, "sequence") !== undefined);
  const fresh = list.items.filter((item) => !items.some((each) => isSameItem(each, item)));
  const edits = fresh.map((item): ListEdit => {
    const at = isOrdered ? random.below(items.length + 1) : items.length;
    return ["add", `[${at}]`, inserted(items, at, item)];
  });
  if (items.length === 0) return edits;
  const at = random.below(items.length);
  const [item, label] = [items[at], `[${at}]`];
  const others = items.filter((_, index) => index !== at);
  const instead = (other: unknown): unknown[] => items.map((each, index) => (index === at ? other : each));
  edits.push(["delete", label, others]);
  // The new item takes the place and the number of the old one.
  const key = numberField(items);
  for (const other of fresh)
    edits.push([
      "replace",
      label,
      instead(key === undefined ? other : { ...(other as Spec), [key]: valueAt(item, key) }),
    ]);
  if (isOrdered && others.length > 0) {
    const to = (at + 1 + random.below(others.length)) % items.length;
    edits.push(["move", `${label} to ${to}`, inserted(others, to, item)]);
  }
  if (typeof item === "object")
    for (const inner of editsOf(item as Spec, list, random))
      edits.push([inner.operation, `${label}.${inner.label.replace(/^\w+ /u, "")}`, instead(inner.spec)]);
  return edits;
}

function isSameItem(present: unknown, item: unknown): boolean {
  if (typeof item !== "object") return present === item;
  // A statement gets another name when it is inserted.
  const fields = Object.entries(item as Spec).filter(
    ([key]) => key !== "name" || valueAt(item, "action") === undefined,
  );
  return fields.every(([key, value]) => isDeepStrictEqual(valueAt(present, key), value));
}

/** The field that numbers the entries of a filter. */
function numberField(items: readonly unknown[]): "sequence" | "name" | undefined {
  const isNumbered = (key: string): boolean => items.every((each) => /^\d+$/u.test(String(valueAt(each, key))));
  return items.length === 0 ? undefined : (["sequence", "name"] as const).find(isNumbered);
}

/** In a numbered list, the item gets a number between those of its neighbours. */
function inserted(items: readonly unknown[], at: number, item: unknown): unknown[] {
  const key = numberField(items);
  let placed = item;
  if (key !== undefined) {
    const before = Number(valueAt(items[at - 1], key) ?? 0);
    const number = Math.floor((before + Number(valueAt(items[at], key) ?? before + 20)) / 2);
    placed = { ...(item as Spec), [key]: key === "name" ? String(number) : number };
  }
  return [...items.slice(0, at), placed, ...items.slice(at)];
}
