/**
 * The nodes of one schema path as text: three JSON fields, separated by tabs.
 * - The dictionary: `shapes` are versions without path and value text; `values` pair a shape with a text.
 * - For each node, the index of its value.
 * - The paths, sorted. Each is the text between the head and the tail that it shares with the path before. The lengths
 *   of these two precede it where they change.
 */
import { LRUCache } from "lru-cache";
import { compareText } from "../../model/compare-text.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import type { Value } from "../../model/value.ts";
import type { ItemForm } from "../apply/forms.ts";
import { canonicalJson, digestOf } from "../canonical-json.ts";

/** A data node from revision `from` on. Without a form, it was deleted then. */
export interface NodeVersion {
  readonly path: string;
  readonly from: number;
  readonly form: ItemForm | undefined;
}

/** Gets undefined for a node that has no value. */
export type AcceptValue = (value: Value | undefined) => boolean;

/** Selects among the nodes of one schema path. Both tests must be pure. */
export interface ColumnFilter {
  /** A character that every wanted node has in its value or path. A column without it is not decoded. */
  readonly sign?: "." | undefined;
  /** Asked once for each distinct value. Excludes deleted nodes. */
  readonly value?: AcceptValue | undefined;
  /** Asked for each node, which costs more. */
  readonly node?: (value: Value | undefined, path: string) => boolean;
}

type Shape = Omit<NodeVersion, "path">;
type Dictionary = readonly [shapes: readonly Shape[], values: readonly (readonly [shape: number, text: string])[]];

interface ShapeCodes {
  readonly index: number;
  readonly byText: Map<string, number>;
}

export function encodeColumn(unsorted: readonly NodeVersion[]): string {
  const versions = [...unsorted].sort((a, b) => compareText(a.path, b.path));
  const shapes = new Map<string, ShapeCodes>();
  const values: (readonly [number, string])[] = [];
  let last: { readonly version: NodeVersion; readonly shape: ShapeCodes } | undefined;
  const codes = versions.map((version) => {
    if (last === undefined || !haveOneShape(last.version, version)) {
      const { from, form } = version;
      const key = canonicalJson({ from, form: form && { ...form, item: withText({ ...form.item, path: "" }, "") } });
      last = { version, shape: getOrCreate(shapes, key, () => ({ index: shapes.size, byText: new Map() })) };
    }
    const { index, byText } = last.shape;
    const value = version.form && valueOf(version.form.item);
    const text = value?.kind === "plain" ? value.text : "";
    return getOrCreate(byText, text, () => values.push([index, text]) - 1);
  });
  const dictionary = `[[${[...shapes.keys()].join(",")}],${JSON.stringify(values)}]`;
  return [dictionary, JSON.stringify(codes), encodePaths(versions)].join("\t");
}

/** Sorted by path. */
export function decodeColumn(column: string, { sign, value: accept, node }: ColumnFilter = {}): NodeVersion[] {
  if (sign !== undefined && !column.includes(sign)) return [];
  const [dictionary = "", codes = "", keys = ""] = column.split("\t");
  const [shapes, values] = JSON.parse(dictionary) as Dictionary;
  const shapeValues = shapes.map(({ form }) => form && valueOf(form.item));
  const templates = values.map(([index, text]) => {
    const shape = shapes[index];
    if (shape?.form === undefined)
      return accept === undefined && shape !== undefined ? { ...shape, value: undefined } : undefined;
    const blank = shapeValues[index];
    const value = blank?.kind === "plain" ? { kind: blank.kind, text, type: blank.type } : blank;
    if (accept?.(value) === false) return undefined;
    return { from: shape.from, form: { ...shape.form, item: withText(shape.form.item, text) }, value };
  });
  if (templates.every((template) => template === undefined)) return [];
  const paths = decodePaths(keys);
  const versions: NodeVersion[] = [];
  (JSON.parse(codes) as readonly number[]).forEach((code, index) => {
    const template = templates[code];
    const path = paths[index];
    if (template === undefined || path === undefined) return;
    const { from, form, value } = template;
    if (node?.(value, path) === false) return;
    versions.push({ path, from, form: form && { ...form, item: { ...form.item, path } } });
  });
  return versions;
}

export function valueOf(item: Item): Value | undefined {
  return "value" in item ? item.value : undefined;
}

function withText(item: Item, text: string): Item {
  return "value" in item && item.value.kind === "plain" ? { ...item, value: { ...item.value, text } } : item;
}

function haveOneShape({ from, form: a }: NodeVersion, { from: other, form: b }: NodeVersion): boolean {
  if (from !== other || a === undefined || b === undefined) return from === other && a === b;
  return a.since === b.since && a.retained === b.retained && alike(a.setBy, b.setBy) && alike(a.item, b.item, true);
}

/** Deep equality of JSON values. Of an item, the path and the text of the value are not compared. */
function alike(a: unknown, b: unknown, isItem = false): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object") return false;
  const [left, right] = [a as Readonly<Record<string, unknown>>, b as Readonly<Record<string, unknown>>];
  for (const name in right) if (!(name in left)) return false;
  for (const name in left) {
    if (isItem && (name === "path" || name === "text")) continue;
    if (!alike(left[name], right[name], isItem && name === "value")) return false;
  }
  return true;
}

function encodePaths(versions: readonly NodeVersion[]): string {
  const edits: (string | number)[] = [];
  let [before, lastHead, lastTail] = ["", 0, 0];
  for (const { path } of versions) {
    const most = Math.min(before.length, path.length);
    // Most paths share as much as the one before did, and comparing slices is faster than comparing characters.
    let head = lastHead <= most && before.slice(0, lastHead) === path.slice(0, lastHead) ? lastHead : 0;
    while (head < most && before.charCodeAt(head) === path.charCodeAt(head)) head += 1;
    let tail = 0;
    while (
      head + tail < most &&
      before.charCodeAt(before.length - 1 - tail) === path.charCodeAt(path.length - 1 - tail)
    )
      tail += 1;
    if (head !== lastHead || tail !== lastTail) edits.push(head, tail);
    edits.push(path.slice(head, path.length - tail));
    [before, lastHead, lastTail] = [path, head, tail];
  }
  return JSON.stringify(edits);
}

const PATH_OVERHEAD_BYTES = 64;

/** Devices of a fleet have mostly the same paths, and so share these strings. By the digest of the encoded paths. */
const pathPool = new LRUCache<string, readonly string[]>({
  maxSize: 32 * 1024 * 1024,
  sizeCalculation: (paths) => paths.reduce((sum, path) => sum + path.length + PATH_OVERHEAD_BYTES, 256),
});

function decodePaths(keys: string): readonly string[] {
  return getOrCreate<string, readonly string[]>(pathPool, digestOf(keys), () => {
    const paths: string[] = [];
    let [path, head, tail] = ["", 0, 0];
    for (const edit of JSON.parse(keys) as readonly (string | number)[]) {
      if (typeof edit === "number") [head, tail] = [tail, edit];
      // A join gives one flat string; `+` would keep its operands alive.
      else paths.push((path = [path.slice(0, head), edit, path.slice(path.length - tail)].join("")));
    }
    return paths;
  });
}
