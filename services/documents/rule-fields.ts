/** The `value` and `insert` of a rule, read from a document that matches its schema. */
import { type PositionedValue, asTyped } from "../../codec/yaml/positioned-value.ts";
import type { SourcePosition } from "../../model/diagnostic.ts";
import type { Placement } from "../desired-state.ts";
import { withDefaultSpellings } from "./default-spellings.ts";
import { withParameterSpellings } from "../nested/parameter-annotation.ts";

export interface RuleValue {
  readonly data: PositionedValue;
  readonly position: SourcePosition;
}

export interface RuleInsert {
  readonly where: Exclude<Placement["where"], "listed">;
  /** The key of the neighbouring entry, or a map of its keys. */
  readonly anchor?: PositionedValue | undefined;
  readonly position: SourcePosition;
}

export function ruleValue(data: PositionedValue | undefined): RuleValue | undefined {
  return data && { data, position: data.position };
}

export function ruleInsert(data: PositionedValue | undefined): RuleInsert | undefined {
  if (data?.kind === "scalar") return { where: data.value === "first" ? "first" : "last", position: data.position };
  const entry = data?.kind === "map" ? data.entries[0] : undefined;
  return entry && { where: entry.key === "before" ? "before" : "after", anchor: entry.value, position: entry.position };
}

/** A definition is stored as JSON, in which only a string keeps a spelling such as `0x8100`. */
export function withValuesAsTyped(data: PositionedValue): PositionedValue {
  if (data.kind === "scalar") return data;
  if (data.kind === "sequence") return { ...data, items: data.items.map(withValuesAsTyped) };
  const entries = data.entries.map((entry) => {
    if (entry.key === "parameters") return { ...entry, value: withDefaultSpellings(entry.value) };
    if (entry.key === "definitions") return { ...entry, value: withParameterSpellings(entry.value) };
    if (entry.key === "rules") return { ...entry, value: withValuesAsTyped(entry.value) };
    return entry.key === "value" || entry.key === "insert" ? { ...entry, value: asTyped(entry.value) } : entry;
  });
  return { ...data, entries };
}
