/** Reads the JSON of a stored document without parsing it as a definition, which an old document may fail. */
import { entriesOf } from "../discovery/document-text.ts";

export function member(value: unknown, key: string): unknown {
  return entriesOf(value).find(([name]) => name === key)?.[1];
}

/** A single value counts as a list of one. */
export function items(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return value === undefined ? [] : [value];
}

export function nestedNames(document: unknown): readonly string[] {
  return items(member(document, "definitions"))
    .map((each) => member(each, "definition"))
    .filter((name) => typeof name === "string");
}
