/** Compares what a device reads as with a document. It shares no code with the comparison that a put makes. */
import { isDeepStrictEqual } from "node:util";
import type { ResourceLab } from "../lab.ts";

export type Spec = Readonly<Record<string, unknown>>;

const readings = new WeakMap<object, Map<string, ReadonlyMap<string, unknown>>>();

/** The specs by key. Many trials start from one configuration. */
export function readingOf(lab: ResourceLab, kind: string): ReadonlyMap<string, unknown> {
  const known = readings.get(lab.desired.items) ?? new Map<string, ReadonlyMap<string, unknown>>();
  readings.set(lab.desired.items, known);
  if (!known.has(kind))
    known.set(kind, new Map([...lab.read(kind, "tree").found].map(([key, { spec }]) => [key, spec])));
  return known.get(kind)!;
}

export interface Versions {
  /** The document, as its kind's schema gives it. */
  readonly wanted: unknown;
  /** The document before. */
  readonly previous?: unknown;
  readonly read: unknown;
}

/** Values that a field has when it is not set, so they stay when it is deleted from a document. */
const DEFAULTS: Readonly<Record<string, readonly unknown[]>> = {
  mtu: [1500],
  port: [514],
  minLinks: [1],
  maximumPaths: [1],
  preference: [1, 5],
  nativeVlan: [1],
};
/** Fields that say where an item is; the order of the list shows that. */
const PLACES = new Set(["sequence"]);
const IDENTITIES = ["address", "name", "id"];

type HasOrder = (list: string) => boolean;

export function isOrdered(kind: string, list: string): boolean {
  return kind === "DNS" || list === "statements" || (kind === "ACL" && list === "entries");
}

/** The dotted paths at which `read` is not the document. */
export function differences(hasOrder: HasOrder, versions: Versions, path = ""): string[] {
  const { wanted, previous, read } = versions;
  const field = path.split(".").at(-1)!;
  if (wanted === undefined) return isLeftOver(field, versions) ? [path] : [];
  if (isSecret(wanted)) return isSecret(read) ? [] : [path];
  if (Array.isArray(wanted)) return listDifferences(hasOrder, { wanted, previous, read: read ?? [] }, path);
  // A flag that is off need not be read.
  if (typeof wanted !== "object") return wanted === (read ?? (field === "enabled" ? undefined : false)) ? [] : [path];
  return Object.keys({ ...(previous as Spec), ...wanted }).flatMap((key) =>
    differences(
      hasOrder,
      { wanted: memberOf(wanted, key), previous: memberOf(previous, key), read: memberOf(read, key) },
      path === "" ? key : `${path}.${key}`,
    ),
  );
}

function listDifferences(
  hasOrder: HasOrder,
  versions: Versions & { readonly wanted: unknown[] },
  path: string,
): string[] {
  const { wanted, previous = [], read } = versions;
  if (!Array.isArray(read) || read.length !== wanted.length) return [path];
  const isFilter = path === "statements" || path === "entries";
  const inItem = (item: unknown, other: unknown): string[] => {
    const key = IDENTITIES.find((each) => memberOf(item, each) !== undefined);
    const earlier = key && (previous as unknown[]).find((each) => memberOf(each, key) === memberOf(item, key));
    // An entry of a filter has no field that the document does not state.
    return differences(hasOrder, { wanted: item, previous: isFilter ? other : earlier, read: other }, path);
  };
  const found = wanted.flatMap((item, index) => {
    const candidates = (hasOrder(path) ? [read[index]] : read).map((other) => inItem(item, other));
    return candidates.sort((a, b) => a.length - b.length)[0] ?? [];
  });
  return [...new Set(found)];
}

/** The previous document had it, this one does not, and it still reads as it did. */
function isLeftOver(field: string, { previous, read }: Versions): boolean {
  if (previous === undefined || previous === false || PLACES.has(field)) return false;
  // A source that only one address family has was in no document, and may be read once the others are gone.
  if (field === "redistribute")
    return (previous as unknown[]).some((each) => (read as unknown[] | undefined)?.includes(each));
  if (Array.isArray(previous)) return Array.isArray(read) && field !== "addressFamilies" && read.length > 0;
  if (isSecret(previous)) return isSecret(read);
  if (typeof previous === "object") return Object.values({ ...(read as Spec) }).some((each) => each !== undefined);
  return isDeepStrictEqual(read, previous) && DEFAULTS[field]?.includes(read) !== true;
}

function isSecret(value: unknown): boolean {
  return memberOf(value, "secretRef") !== undefined;
}

function memberOf(value: unknown, key: string): unknown {
  return typeof value === "object" ? (value as Spec | null)?.[key] : undefined;
}

/** For comparing two readings: without undefined fields, and with the lists sorted whose order means nothing. */
export function comparable(hasOrder: HasOrder, value: unknown, field = ""): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (!Array.isArray(value))
    return Object.fromEntries(
      Object.entries(value)
        .filter(([, each]) => each !== undefined && !(Array.isArray(each) && each.length === 0))
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([key, each]) => [key, comparable(hasOrder, each, key)]),
    );
  const items = value.map((each) => comparable(hasOrder, each));
  return hasOrder(field) ? items : items.sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
}
