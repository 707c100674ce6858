import type { SourcePosition } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";

export type PositionedValue =
  | { readonly kind: "map"; readonly position: SourcePosition; readonly entries: readonly PositionedEntry[] }
  | { readonly kind: "sequence"; readonly position: SourcePosition; readonly items: readonly PositionedValue[] }
  | PositionedScalar;

export interface PositionedScalar {
  readonly kind: "scalar";
  readonly position: SourcePosition;
  readonly value: string | bigint | number | boolean | null;
  /** The spelling of a number or boolean that would print differently: `0x8100`, `+1555`, `TRUE`. */
  readonly written?: string;
}

export interface PositionedEntry {
  readonly key: string;
  readonly position: SourcePosition;
  readonly value: PositionedValue;
}

/** With a string in place of each such scalar that `applies` accepts. The same object if there is none. */
export function asTyped(
  data: PositionedValue,
  applies: (scalar: PositionedScalar) => boolean = () => true,
): PositionedValue {
  if (data.kind === "scalar")
    return data.written !== undefined && applies(data)
      ? { kind: "scalar", position: data.position, value: data.written }
      : data;
  if (data.kind === "sequence") {
    const items = data.items.map((item) => asTyped(item, applies));
    return items.every((item, at) => item === data.items[at]) ? data : { ...data, items };
  }
  const entries = data.entries.map((entry) => ({ ...entry, value: asTyped(entry.value, applies) }));
  return entries.every(({ value }, at) => value === data.entries[at]?.value) ? data : { ...data, entries };
}

/** The usual spelling of a YAML integer or boolean. Any other text is returned unchanged. */
export function usualSpelling(text: string): string {
  if (/^(?:True|TRUE|False|FALSE)$/u.test(text)) return text.toLowerCase();
  return /^(?:0x[\da-fA-F]+|0o[0-7]+|[-+]\d+)$/u.test(text) ? String(BigInt(text)) : text;
}

const indexes = new WeakMap<readonly PositionedEntry[], ReadonlyMap<string, PositionedEntry>>();

/** A large map is indexed, because each of its entries may have an error to locate. */
export function entryOf(entries: readonly PositionedEntry[], key: string): PositionedEntry | undefined {
  if (entries.length < 32) return entries.find((each) => each.key === key);
  return getOrCreate(indexes, entries, () => new Map(entries.map((each) => [each.key, each]))).get(key);
}
