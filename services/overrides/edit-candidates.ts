/** Guesses the fields of a document that hold overridden values. Each guess is still to be proved. */
import type { Value } from "../../model/value.ts";
import type { Inconsistency } from "../desired-state.ts";
import { entriesOf, isCollection } from "../discovery/document-text.ts";

export type FieldPath = readonly (string | number)[];

export interface Candidate {
  readonly path: FieldPath;
  /** JSON. Absent: the field is removed. */
  readonly value?: string;
}

interface Field {
  readonly path: FieldPath;
  readonly value: unknown;
}

/** Parents come first. */
function fieldsOf(value: unknown, path: FieldPath): readonly Field[] {
  return membersOf(value).flatMap(([key, each]) => [
    { path: [...path, key], value: each },
    ...fieldsOf(each, [...path, key]),
  ]);
}

function membersOf(value: unknown): readonly (readonly [string | number, unknown])[] {
  return Array.isArray(value) ? [...value.entries()] : isCollection(value) ? entriesOf(value) : [];
}

function plainText(value: Value | undefined): string | undefined {
  return value?.kind === "plain" ? value.text : undefined;
}

function scalarText(value: unknown): string | undefined {
  return typeof value === "string" || typeof value === "number" || typeof value === "bigint"
    ? String(value)
    : undefined;
}

/** The fields in which a spec that was read from a device differs from the written one. */
export function readCandidates(written: unknown, read: unknown, path: FieldPath): readonly Candidate[] {
  const isAligned = Array.isArray(read)
    ? Array.isArray(written) && written.length === read.length
    : isCollection(read) && isCollection(written);
  if (!isAligned)
    return JSON.stringify(written) === JSON.stringify(read) ? [] : [{ path, value: JSON.stringify(read) }];
  const members = new Map(membersOf(written));
  return membersOf(read).flatMap(([key, each]) => readCandidates(members.get(key), each, [...path, key]));
}

/** Replaces a field that is part of a required value, or flips a switch. `null` stands for a field that is not set. */
export function valueCandidates(root: Field, overrides: readonly Inconsistency[]): readonly Candidate[] {
  const fields = fieldsOf(root.value, root.path);
  const changes = new Map(
    overrides.flatMap((each) => {
      const [required, found] = [plainText(each.required), plainText(each.found)];
      return required === undefined || found === undefined ? [] : [[`${required} ${found}`, { required, found }]];
    }),
  );
  const replaced = [...changes.values()].flatMap(({ required, found }) =>
    fields.flatMap(({ path, value }) => {
      const text = value === null ? found : replacement(scalarText(value), required, found);
      if (text === undefined) return [];
      const isBare = typeof value !== "string" && /^(?:-?\d+(?:\.\d+)?|true|false)$/u.test(text);
      return [{ path, value: isBare ? text : JSON.stringify(text) }];
    }),
  );
  const flipped = fields.flatMap(({ path, value }) =>
    typeof value === "boolean" ? [{ path, value: String(!value) }] : [],
  );
  return [...replaced, ...flipped];
}

/** What `part` has to become so that the text around it gives `found`. */
function replacement(part: string | undefined, required: string, found: string): string | undefined {
  if (part === undefined || !required.includes(part)) return undefined;
  const start = required.indexOf(part);
  const [before, after] = [required.slice(0, start), required.slice(start + part.length)];
  if (!found.startsWith(before) || !found.slice(start).endsWith(after)) return undefined;
  return found.slice(start, found.length - after.length);
}

/** Removes a field that names a deleted node or its value. Last first, so that the indices of the others stay valid. */
export function removalCandidates(root: Field, overrides: readonly Inconsistency[]): readonly Candidate[] {
  const deleted = overrides.filter(({ found, absent }) => found === undefined && absent !== true);
  const texts = deleted.map(({ path, required }) => `${path} ${plainText(required) ?? ""}`).join("\n");
  const isNamed = (value: unknown): boolean => {
    const text = scalarText(value);
    return text === undefined ? membersOf(value).some(([, each]) => isNamed(each)) : texts.includes(text);
  };
  const within = (value: unknown, path: FieldPath): readonly Candidate[] =>
    [...membersOf(value)]
      .reverse()
      .flatMap(([key, each]) => (isNamed(each) ? [{ path: [...path, key] }, ...within(each, [...path, key])] : []));
  return within(root.value, root.path);
}
