/** Stored parameters are JSON, which loses spellings such as `0x8100`. An instance that may be compiled again keeps them apart. */
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";

/** By the JSON text of a scalar's path. */
export type Spellings = Readonly<Record<string, string>>;
type Path = readonly (string | number)[];

export function spellingEntries(data: PositionedValue, path: Path = []): readonly (readonly [string, string])[] {
  if (data.kind === "sequence") return data.items.flatMap((item, index) => spellingEntries(item, [...path, index]));
  if (data.kind === "map") return data.entries.flatMap(({ key, value }) => spellingEntries(value, [...path, key]));
  return data.written === undefined ? [] : [[JSON.stringify(path), data.written]];
}

/** The paths of the integers that JSON cannot hold, and that are stored as text. */
export function largeIntegerPaths(data: PositionedValue, path: Path = []): string[] {
  if (data.kind === "sequence") return data.items.flatMap((item, index) => largeIntegerPaths(item, [...path, index]));
  if (data.kind === "map") return data.entries.flatMap(({ key, value }) => largeIntegerPaths(value, [...path, key]));
  return typeof data.value === "bigint" && !Number.isSafeInteger(Number(data.value)) ? [JSON.stringify(path)] : [];
}

/** Stored JSON sorts keys, but an expression goes through a map in the written order. The parameters' own names are left out. */
export function keyOrderEntries(data: PositionedValue, path: Path = []): readonly (readonly [string, string[]])[] {
  if (data.kind === "sequence") return data.items.flatMap((item, index) => keyOrderEntries(item, [...path, index]));
  if (data.kind !== "map") return [];
  const keys = data.entries.map(({ key }) => key);
  const isSorted = path.length === 0 || keys.every((key, at) => (keys[at - 1] ?? key) <= key);
  const below = data.entries.flatMap(({ key, value }) => keyOrderEntries(value, [...path, key]));
  return isSorted ? below : [[JSON.stringify(path), keys], ...below];
}

export function withSpellings(data: PositionedValue, spellings: Spellings, path: Path = []): PositionedValue {
  const below = (value: PositionedValue, step: string | number): PositionedValue =>
    withSpellings(value, spellings, [...path, step]);
  if (data.kind === "sequence") return { ...data, items: data.items.map(below) };
  if (data.kind === "map")
    return { ...data, entries: data.entries.map((each) => ({ ...each, value: below(each.value, each.key) })) };
  const written = spellings[JSON.stringify(path)];
  return written === undefined ? data : { ...data, written };
}
