/**
 * The nodes of one schema path as ASCII text: three JSON fields, separated by tabs. The journal's documents hold
 * columns, so changing this text needs a new format version.
 * - The dictionary: `shapes` are versions without path and value text; `values` pair a shape with a text.
 * - For each node, the index of its value.
 * - The paths, sorted. Each is the text between the head and the tail that it shares with the path before. The lengths
 *   of these two precede it where they change.
 */
import { LRUCache } from "lru-cache";
import { filledNode, plainTextOf, shapesEqual } from "../../codec/item-shape.ts";
import { lowerBound } from "../../model/compare-text.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import type { Value } from "../../model/value.ts";
import { type ItemForm, schemaPathOf } from "../apply/forms.ts";
import { canonicalJson, digestOf } from "../canonical-json.ts";
import { cacheBytes } from "../../runtime/cache-budget.ts";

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

export type Shape = Omit<NodeVersion, "path">;
type Dictionary = readonly [shapes: readonly Shape[], values: readonly (readonly [shape: number, text: string])[]];

interface ShapeCodes {
  readonly index: number;
  readonly byText: Map<string, number>;
}

export function encodeColumn(unsorted: readonly NodeVersion[]): string {
  const versions = [...unsorted].sort(byPath);
  const shapes = new Map<string, ShapeCodes>();
  const values: (readonly [number, string])[] = [];
  let last: { readonly version: NodeVersion; readonly shape: ShapeCodes } | undefined;
  const codes = versions.map((version) => {
    if (last === undefined || !haveOneShape(last.version, version)) {
      const { from, form } = version;
      const key = canonicalJson({ from, form: form && filledNode(form, "", "") });
      last = { version, shape: getOrCreate(shapes, key, () => ({ index: shapes.size, byText: new Map() })) };
    }
    const { index, byText } = last.shape;
    const text = version.form === undefined ? "" : plainTextOf(version.form.item);
    let code = byText.get(text);
    if (code === undefined) byText.set(text, (code = values.push([index, text]) - 1));
    return code;
  });
  const dictionary = `[[${[...shapes.keys()].join(",")}],${JSON.stringify(values)}]`;
  return ascii([dictionary, JSON.stringify(codes), encodePaths(versions)].join("\t"));
}

/** Sorted by path. */
export function decodeColumn(column: string, { sign, value: accept, node }: ColumnFilter = {}): NodeVersion[] {
  if (sign !== undefined && !column.includes(sign)) return [];
  const [dictionary = "", codes = "", keys = ""] = column.split("\t");
  const [shapes, values] = JSON.parse(dictionary) as Dictionary;
  const tested = (accept ?? node) && values.map(([index, text]) => valueWith(shapes[index], text));
  const accepted = accept && values.map(([index], code) => shapes[index]?.form !== undefined && accept(tested?.[code]));
  if (accepted?.includes(true) === false) return [];
  const paths = decodePaths(keys);
  const versions: NodeVersion[] = [];
  (JSON.parse(codes) as readonly number[]).forEach((code, index) => {
    if (accepted?.[code] === false) return;
    const value = values[code];
    const shape = value && shapes[value[0]];
    const path = paths[index];
    if (value === undefined || shape === undefined || path === undefined) return;
    if (node?.(tested?.[code], path) === false) return;
    versions.push({ path, from: shape.from, form: shape.form && filledNode(shape.form, path, value[1]) });
  });
  return versions;
}

/** Reads ranges of paths from a column, without its deleted nodes. The values are parsed when a range needs them. */
export class ColumnRanges {
  /** Sorted, with those of deleted nodes. */
  readonly paths: readonly string[];
  readonly #column: string;
  #parsed: { readonly dictionary: Dictionary; readonly codes: readonly number[] } | undefined;

  constructor(column: string) {
    this.#column = column;
    this.paths = decodePaths(column.slice(column.lastIndexOf("\t") + 1));
  }

  liveCount(): number {
    const hasDeleted = shapesOf(this.#column).some(({ form }) => form === undefined);
    return hasDeleted ? this.between("", undefined).length : this.paths.length;
  }

  /** From `start` on, and before `end`. */
  between(start: string, end: string | undefined): ItemForm[] {
    const stop = end === undefined ? this.paths.length : lowerBound(this.paths, end);
    const forms: ItemForm[] = [];
    for (let at = lowerBound(this.paths, start); at < stop; at += 1) {
      const form = this.#formAt(at);
      if (form !== undefined) forms.push(form);
    }
    return forms;
  }

  #formAt(at: number): ItemForm | undefined {
    if (this.#parsed === undefined) {
      const [dictionary = "", codes = ""] = this.#column.split("\t");
      this.#parsed = {
        dictionary: JSON.parse(dictionary) as Dictionary,
        codes: JSON.parse(codes) as readonly number[],
      };
    }
    const [shapes, values] = this.#parsed.dictionary;
    const value = values[this.#parsed.codes[at] ?? -1];
    const shape = value && shapes[value[0]]?.form;
    return shape && filledNode(shape, this.paths[at] ?? "", value[1]);
  }
}

/** Whether `decodeColumn` gives every node, each once and in order, and the first and last have this schema path. */
export function isIntact(schemaPath: string, column: string): boolean {
  const [dictionary = "", listed = "", keys = ""] = column.split("\t");
  const [shapes, values] = JSON.parse(dictionary) as Dictionary;
  const [codes, paths] = [JSON.parse(listed) as readonly number[], decodePaths(keys)];
  return (
    codes.length === paths.length &&
    [paths[0], paths.at(-1)].every((path) => path !== undefined && schemaPathOf(path) === schemaPath) &&
    codes.every((code) => shapes[values[code]?.[0] ?? -1] !== undefined) &&
    paths.every((path, at) => at === 0 || (paths[at - 1] ?? "") < path)
  );
}

function valueWith(shape: Shape | undefined, text: string): Value | undefined {
  const blank = shape?.form && valueOf(shape.form.item);
  return blank?.kind === "plain" ? { kind: blank.kind, text, type: blank.type } : blank;
}

export function shapesOf(column: string): readonly Shape[] {
  return JSON.parse(column.slice(1, shapesEnd(column))) as readonly Shape[];
}

/** The number of its nodes. */
export function columnSize(column: string): number {
  const start = column.indexOf("\t") + 1;
  const end = column.indexOf("\t", start);
  let size = 1;
  for (let at = start; at < end; at += 1) if (column[at] === ",") size += 1;
  return size;
}

/** The same nodes, as created by this revision. Needs: they all have one `from` and one `since`. */
export function createdAt(column: string, revision: number): string {
  const created = shapesOf(column).map(({ form }) => ({ from: revision, form: form && { ...form, since: revision } }));
  return `[${ascii(canonicalJson(created))}${column.slice(shapesEnd(column))}`;
}

/** Each shape ends with its `from`. No string holds this text, because a string escapes its quotes. */
const LAST_SHAPE = /[{,]"from":\d+\}\](?=,\[\[0,")/u;

/** Most of a dictionary is values, which then need not be parsed. */
function shapesEnd(column: string): number {
  const last = LAST_SHAPE.exec(column);
  return last === null ? 0 : last.index + last[0].length;
}

export function valueOf(item: Item): Value | undefined {
  return "value" in item ? item.value : undefined;
}

/** Needs distinct paths. */
export function byPath(a: Pick<Item, "path">, b: Pick<Item, "path">): number {
  return a.path < b.path ? -1 : 1;
}

/** The same JSON with one byte for each character. */
export function ascii(json: string): string {
  return json.replace(/[\u007f-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function haveOneShape({ from, form: a }: NodeVersion, { from: other, form: b }: NodeVersion): boolean {
  return from === other && (a === undefined || b === undefined ? a === b : shapesEqual(a, b));
}

function encodePaths(versions: readonly NodeVersion[]): string {
  const edits: (string | number)[] = [];
  let [before, lastHead, lastTail] = ["", 0, 0];
  for (const { path } of versions) {
    const most = Math.min(before.length, path.length);
    // Most paths share as much as the one before did, and comparing slices is faster than comparing characters.
    let head = lastHead <= most && before.slice(0, lastHead) === path.slice(0, lastHead) ? lastHead : 0;
    while (head < most && before.charCodeAt(head) === path.charCodeAt(head)) head += 1;
    let tail = head + lastTail <= most && before.slice(-lastTail) === path.slice(-lastTail) ? lastTail : 0;
    while (
      head + tail < most &&
      before.charCodeAt(before.length - 1 - tail) === path.charCodeAt(path.length - 1 - tail)
    )
      tail += 1;
    if (head !== lastHead || tail !== lastTail) edits.push(head, tail);
    edits.push(path.slice(head, path.length - tail));
    before = path;
    lastHead = head;
    lastTail = tail;
  }
  return JSON.stringify(edits);
}

const PATH_OVERHEAD_BYTES = 64;

/** Devices of a fleet have mostly the same paths, and so share these strings. By the digest of the encoded paths. */
const pathPool = new LRUCache<string, readonly string[]>({
  maxSize: cacheBytes("columnPaths"),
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
