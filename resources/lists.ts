/** The items of a spec's lists, and those that a put takes away. */
import type { Kind, ListField } from "./kinds/kind.ts";

/** The identities of the items. A path through a list, such as `areas.interfaces`, gives the items of all its entries. */
export function itemsAt(kind: Kind, spec: unknown, field: string): ReadonlySet<string> {
  const list = kind.lists?.[field] ?? {};
  const items = valuesAt(spec, field).flatMap((value) => itemsOf(list, value));
  return new Set(items.map((item) => identityOf(list, item)));
}

export function itemsOf(list: ListField, value: unknown): readonly unknown[] {
  if (value === "all") return list.all ?? [];
  return Array.isArray(value) ? value : [];
}

export function identityOf({ key }: ListField, item: unknown): string {
  return key === undefined ? String(item) : key.flatMap((name) => valuesAt(item, name)).join(" ");
}

export function valuesAt(spec: unknown, field: string): readonly unknown[] {
  let values = [spec];
  for (const step of field.includes(".") ? field.split(".") : [field]) {
    const members: unknown[] = [];
    for (const value of values)
      for (const each of Array.isArray(value) ? value : [value]) {
        const member: unknown = typeof each === "object" && each !== null ? Reflect.get(each, step) : undefined;
        if (member !== undefined) members.push(member);
      }
    values = members;
  }
  return values;
}

/** The lists that `exclusive: true` applies to, if the spec gives them. */
export function replaceableLists({ lists = {} }: Kind): readonly string[] {
  return Object.entries(lists).flatMap(([field, { onlyAdds }]) => (onlyAdds ? [] : field));
}

export interface ListSources {
  /** The documents of the submission for the object. */
  readonly next: readonly unknown[];
  readonly previous: readonly unknown[];
  /** The object on the device, and its lists that the document replaces. */
  readonly present: unknown;
  readonly replaced: readonly string[];
}

/** By field. Omitting a list that has a default drops nothing: the default may have the same items. */
export function droppedItems(
  kind: Kind,
  { next, previous, present, replaced }: ListSources,
): ReadonlyMap<string, readonly string[]> {
  const dropped = new Map<string, readonly string[]>();
  for (const [field, { hasDefault, isWhole, isGroup }] of Object.entries(kind.lists ?? {})) {
    const before = replaced.includes(field) ? [...previous, present] : previous;
    if (isWhole || isGroup || before.length === 0 || (hasDefault && valuesAt(next, field).length === 0)) continue;
    const stated = itemsAt(kind, next, field);
    const items = [...itemsAt(kind, before, field)].filter((key) => !stated.has(key));
    if (items.length > 0) dropped.set(field, items);
  }
  return dropped;
}

/** `spec` with the value that `other` has in a field. */
export function withField(spec: unknown, field: string, other: unknown): unknown {
  const [step = "", ...rest] = field.split(".");
  const [[own], [value]] = [valuesAt(spec, step), valuesAt(other, step)];
  const isLast = rest.length === 0 || Array.isArray(value);
  return Object.assign({}, spec, { [step]: (isLast ? value : withField(own, rest.join("."), value)) ?? own });
}
