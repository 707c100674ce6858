/** Compares an object as a family reads it with the document that was put. */
import type { Kind, ListField } from "./kinds/kind.ts";
import { identityOf, itemsAt, itemsOf } from "./lists.ts";

export interface SpecDifference {
  /** Dotted path in the spec, without list positions. */
  readonly field: string;
  readonly message: string;
  /** Set if the difference is only that an item stays. */
  readonly stays?: true;
}

export interface Expectation {
  readonly spec: unknown;
  /** By field, the items that must be gone. */
  readonly dropped: ReadonlyMap<string, readonly string[]>;
}

const SHOWN_ITEMS = 8;

/** `read` may have more than the document: values that the device implies, and items that no document listed. */
export function specDifferences(kind: Kind, { spec, dropped }: Expectation, read: unknown): readonly SpecDifference[] {
  const [wanted, found] = [kind.normal?.(spec) ?? spec, kind.normal?.(read) ?? read];
  const staying = [...dropped].flatMap(([field, items]): SpecDifference | [] => {
    const [present, needed] = [itemsAt(kind, found, field), itemsAt(kind, wanted, field)];
    const stays = (key: string): boolean =>
      (key === kind.lists?.[field]?.implied ? itemsAt(kind, read, field) : present).has(key);
    const keys = items.filter((key) => stays(key) && !needed.has(key));
    return keys.length === 0 ? [] : { field, message: `${field} would still have ${listed(keys)}`, stays: true };
  });
  return [...compare(kind, wanted, found, { field: "", label: "" }), ...staying];
}

interface Place {
  readonly field: string;
  /** With the identities of list items. */
  readonly label: string;
  /** In an entry of a filter, the fields that may be omitted. Any other that is omitted must not be read either. */
  readonly optional?: readonly string[] | undefined;
}

function compare(kind: Kind, wanted: unknown, found: unknown, place: Place): readonly SpecDifference[] {
  const { field, label, optional } = place;
  if (wanted === undefined && optional === undefined) return [];
  const list = kind.lists?.[field];
  if (Array.isArray(wanted) || (list?.all !== undefined && wanted === "all"))
    return compareLists(kind, itemsOf(list ?? {}, wanted), itemsOf(list ?? {}, found), place);
  if (!isMap(wanted) && !isMap(found))
    return (wanted ?? false) === (found ?? false)
      ? []
      : [{ field, message: `${label} would be ${shown(found)} instead of ${shown(wanted)}` }];
  const [given, read] = [isMap(wanted) ? wanted : {}, isMap(found) ? found : {}];
  if ("secretRef" in given) return "secretRef" in read ? [] : [{ field, message: `${label} would not be set` }];
  return Object.keys({ ...given, ...read }).flatMap((name) =>
    given[name] === undefined && optional?.includes(name) === true
      ? []
      : compare(kind, given[name], read[name], { field: below(field, name), label: below(label, name), optional }),
  );
}

function compareLists(
  kind: Kind,
  wanted: readonly unknown[],
  found: readonly unknown[],
  { field, label }: Place,
): readonly SpecDifference[] {
  const list: ListField = kind.lists?.[field] ?? {};
  const inItem = (item: unknown, read: unknown, name: string): readonly SpecDifference[] =>
    isMap(item) ? compare(kind, item, read, { field, label: `${label}[${name}]`, optional: list.isWhole }) : [];
  if (list.isWhole && wanted.length !== found.length)
    return [
      { field, message: `${label} would have ${String(found.length)} items instead of ${String(wanted.length)}` },
    ];
  if (list.isWhole && list.key === undefined)
    return wanted.flatMap((item, index) => inItem(item, found[index], String(index)));
  const read = new Map(found.map((item) => [identityOf(list, item), item]));
  const items = wanted.map((item) => [identityOf(list, item), item] as const);
  const missing = items.flatMap(([key]) => (read.has(key) ? [] : key));
  if (missing.length > 0) return [{ field, message: `${label} would lack ${listed(missing)}` }];
  return items.flatMap(([key, item]) => inItem(item, read.get(key), key));
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function below(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}

function shown(value: unknown): string {
  return value === undefined ? "unset" : JSON.stringify(value);
}

export function listed(texts: readonly string[]): string {
  const more = texts.length - SHOWN_ITEMS;
  return texts.slice(0, SHOWN_ITEMS).join(", ") + (more > 0 ? ` and ${String(more)} more` : "");
}
