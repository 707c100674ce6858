/** A document as plain values that keep the spelling of numbers. */
import { type PositionedValue, readYaml } from "../../../codec/yaml/read-yaml.ts";
import { compareText } from "../../../model/compare-text.ts";
import { Verbatim, asBlock, fieldText } from "../../discovery/document-text.ts";

export type Data = string | number | boolean | Verbatim | readonly Data[] | DataMap;

export interface DataMap {
  readonly [key: string]: Data;
}

/** Undefined stands for a field that is not there. */
export type Field = Data | undefined;

export type FieldPath = readonly (string | number)[];

/** The first document. Undefined if the text is invalid or holds no map. */
export function readData(text: string): DataMap | undefined {
  const read = readYaml("", text);
  const [first] = read.kind === "ok" ? read.value : [];
  const data = first && dataOf(first);
  return isMap(data) ? data : undefined;
}

/** For a text that Tenure wrote. */
export function writtenData(text: string): DataMap {
  const data = readData(text);
  if (data === undefined) throw new RangeError("a generated document is not valid YAML");
  return data;
}

function dataOf(node: PositionedValue): Data {
  if (node.kind === "map") return Object.fromEntries(node.entries.map(({ key, value }) => [key, dataOf(value)]));
  if (node.kind === "sequence") return node.items.map(dataOf);
  const { value, written } = node;
  if (typeof value === "string") return value;
  if (written !== undefined || value === null) return new Verbatim(written ?? "null");
  if (typeof value !== "bigint") return value;
  return Number.isSafeInteger(Number(value)) ? Number(value) : new Verbatim(String(value));
}

export function dataText(document: DataMap): string {
  return Object.entries(document)
    .map(([key, value]) => fieldText(key, withBlocks(value)))
    .join("");
}

/** Marks the strings that are written as blocks. */
export function withBlocks(value: Data): Data {
  return typeof value === "string" ? asBlock(value) : mapMembers(value, withBlocks);
}

export function mapMembers(value: Data, change: (member: Data) => Data): Data {
  if (isList(value)) return value.map((item) => change(item));
  return isMap(value) ? Object.fromEntries(Object.entries(value).map(([key, each]) => [key, change(each)])) : value;
}

export function isList(value: Field): value is readonly Data[] {
  return Array.isArray(value);
}

export function isMap(value: Field): value is DataMap {
  return typeof value === "object" && !isList(value) && !(value instanceof Verbatim);
}

export function member(map: Field, key: string): Field {
  return isMap(map) && Object.hasOwn(map, key) ? map[key] : undefined;
}

export function textMember(map: Field, key: string): string {
  const value = member(map, key);
  return typeof value === "string" ? value : "";
}

/** An existing member keeps its place. */
export function withMembers(map: DataMap, members: Readonly<Record<string, Field>>): DataMap {
  const all = Object.entries({ ...map, ...members });
  return Object.fromEntries(all.filter((entry): entry is [string, Data] => entry[1] !== undefined));
}

/** Equal for values that differ only in the order of their keys. */
export function dataKey(value: Field): string {
  if (value instanceof Verbatim) return value.text;
  if (isList(value)) return `[${value.map(dataKey).join()}]`;
  if (!isMap(value)) return value === undefined ? "" : JSON.stringify(value);
  const entries = Object.entries(value).sort(([a], [b]) => compareText(a, b));
  return `{${entries.map(([key, each]) => `${JSON.stringify(key)}:${dataKey(each)}`).join()}}`;
}

export function isSameData(a: Field, b: Field): boolean {
  return a === b || dataKey(a) === dataKey(b);
}

/** The innermost fields that differ. A list whose length differs counts as one. */
export function differingFields(a: Field, b: Field, path: FieldPath = []): readonly FieldPath[] {
  if (isSameData(a, b)) return [];
  if (isMap(a) && isMap(b))
    return Object.keys({ ...a, ...b }).flatMap((key) =>
      differingFields(member(a, key), member(b, key), [...path, key]),
    );
  if (!isList(a) || !isList(b) || a.length !== b.length) return [path];
  return a.flatMap((item, at) => differingFields(item, b[at], [...path, at]));
}

export function fieldAt(root: Field, path: FieldPath): Field {
  return path.reduce<Field>((value, step) => (isList(value) ? value[Number(step)] : member(value, String(step))), root);
}

export function hasExpression(value: Field): boolean {
  return dataKey(value).includes("${");
}

/** `kept` in its order, with each other element of `next` after the one that precedes it there. */
export function interleaved<T>(kept: readonly T[], next: readonly T[]): readonly T[] {
  const known = new Set(kept);
  const first: T[] = [];
  const following = new Map<T, T[]>();
  let run = first;
  for (const each of next) {
    if (!known.has(each)) run.push(each);
    else following.set(each, (run = []));
  }
  return [...first, ...kept.flatMap((each) => [each, ...(following.get(each) ?? [])])];
}

/** Such as `spec.servers[1].address`. */
export function fieldName(path: FieldPath): string {
  const step = (key: FieldPath[number]): string =>
    typeof key === "string" && /^[\w-]+$/u.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  return path.map(step).join("").replace(/^\./u, "");
}

export function parseFieldName(name: string): FieldPath {
  const steps = [...name.matchAll(/\[(\d+|"(?:[^"\\]|\\.)*")\]|([\w-]+)/gu)];
  return steps.map(([, quoted, plain = ""]) =>
    quoted === undefined ? plain : (JSON.parse(quoted) as string | number),
  );
}

/** Sets or deletes the field at `path`, and creates the maps above it. */
export function withField(root: Field, [step, ...rest]: FieldPath, value: Field): Field {
  if (step === undefined) return value;
  if (isList(root)) return root.flatMap((item, at) => (at === step ? present(withField(item, rest, value)) : [item]));
  const key = String(step);
  return withMembers(isMap(root) ? root : {}, { [key]: withField(member(root, key), rest, value) });
}

/** For `flatMap`, which would flatten a list. */
export function present(value: Field): readonly Data[] {
  return value === undefined ? [] : [value];
}
