/** The reference model keeps everything in immutable tables. These functions compare and combine them. */
export type Table<T> = Readonly<Record<string, T>>;

/** A data node on a device, such as `core a` or `e1 vlan=100`. */
export type Place = string;

export const deviceOf = (place: Place): string => place.split(" ")[0]!;
export const nodeOf = (place: Place): string => place.split(" ")[1]!;

export const unique = (list: readonly string[]): string[] => [...new Set(list)].sort();
export const devicesOf = (places: readonly Place[]): string[] => unique(places.map(deviceOf));

export const without = (list: readonly string[], others: readonly string[]): string[] =>
  list.filter((each) => !others.includes(each));

export function same(a: unknown, b: unknown): boolean {
  if (typeof a !== "object" || typeof b !== "object") return a === b;
  return differing(a as Table<unknown>, b as Table<unknown>).length === 0;
}

export function differing<T>(a: Table<T>, b: Table<T>): string[] {
  return Object.keys({ ...a, ...b }).filter((key) => !same(a[key], b[key]));
}

/** `table`, in which these keys are as in `source`. */
export function taking<T>(
  table: Table<T>,
  source: Table<T | undefined>,
  keys: readonly string[] = Object.keys(source),
): Table<T> {
  const entries = Object.entries({ ...table, ...Object.fromEntries(keys.map((key) => [key, source[key]])) });
  return Object.fromEntries(entries.filter((entry): entry is [string, T] => entry[1] !== undefined));
}
