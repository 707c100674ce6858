/**
 * A baseline holds the newest version of every node of a device, deleted ones included, as of one revision. It is an
 * ASCII text with a line for each schema path, cut into `BaselinePart` rows. Lines are grouped into buckets by a hash
 * of the schema path, so that one column is found without an index.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { byKey } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { Change, NodeRow } from "../apply/change.ts";
import { schemaHash, schemaPathOf, versionId } from "../apply/forms.ts";
import { canonicalJson } from "../canonical-json.ts";
import { MAX_INLINE_BYTES } from "../database/stored-text.ts";
import { type ColumnFilter, type NodeVersion, decodeColumn, encodeColumn } from "./column.ts";

/** The form of a `Baseline` row. */
export interface Baseline {
  readonly device: string;
  readonly revision: number;
  readonly nodes: number;
  /** The length of each bucket. */
  readonly buckets: readonly number[];
}

/** The texts of `BaselinePart` rows by id. */
export type Parts = ReadonlyMap<string, string>;
export type ReadParts = (ids: readonly string[]) => Promise<Parts>;

/** Without `schemaPaths`, the whole device. */
export interface Selection {
  readonly schemaPaths?: ReadonlySet<string> | undefined;
  readonly filterOf?: FilterOf;
}

/** Undefined skips all nodes of the schema path. */
export type FilterOf = (schemaPath: string) => ColumnFilter | undefined;

/** Their lengths still fit into one property. */
const MAX_BUCKETS = 151;
/** About 20 ms. */
const NODES_A_TURN = 20_000;

export async function baselineRows(
  { device, revision }: Pick<Baseline, "device" | "revision">,
  versions: readonly NodeVersion[],
): Promise<readonly Change[]> {
  const columns = [...grouped(versions, ({ path }) => schemaPathOf(path))].sort(byKey);
  const buckets = Array.from({ length: Math.min(MAX_BUCKETS, 8 * columns.length + 1) }, () => "");
  const pause = pauses();
  for (const [schemaPath, column] of columns) {
    const index = schemaHash(schemaPath) % buckets.length;
    buckets[index] = `${buckets[index] ?? ""}${ascii(`${JSON.stringify(schemaPath)}\t${encodeColumn(column)}\n`)}`;
    await pause(column.length);
  }
  const baseline: Baseline = { device, revision, nodes: versions.length, buckets: buckets.map(({ length }) => length) };
  const text = buckets.join("");
  const parts: NodeRow<"BaselinePart">[] = [];
  for (let start = 0; start < text.length; start += MAX_INLINE_BYTES)
    parts.push({ id: partId(baseline, parts.length), text: text.slice(start, start + MAX_INLINE_BYTES) });
  const row = { id: versionId(device, revision), form: canonicalJson(baseline) };
  return [
    { kind: "create", node: "Baseline", rows: [row] },
    { kind: "create", node: "BaselinePart", rows: parts },
  ];
}

export async function readBaseline(
  baseline: Baseline,
  readParts: ReadParts,
  selection: Selection = {},
): Promise<NodeVersion[]> {
  return decodeBaseline(baseline, await readParts(partIds(baseline, selection)), selection);
}

/** The parts that `decodeBaseline` needs. */
export function partIds(baseline: Baseline, selection: Selection): readonly string[] {
  return [...new Set(spansOf(baseline, selection).flatMap(({ ids }) => ids))];
}

/** Sorted within each schema path. */
export async function decodeBaseline(baseline: Baseline, parts: Parts, selection: Selection): Promise<NodeVersion[]> {
  const versions: NodeVersion[] = [];
  const pause = pauses();
  for (const { ids, offset, length } of spansOf(baseline, selection)) {
    const texts = ids.map((id) => parts.get(id) ?? missing(id));
    for (const line of texts
      .join("")
      .slice(offset, offset + length - 1)
      .split("\n")) {
      const tab = line.indexOf("\t");
      const schemaPath = JSON.parse(line.slice(0, tab)) as string;
      const filter = selection.filterOf === undefined ? {} : selection.filterOf(schemaPath);
      if (filter === undefined || selection.schemaPaths?.has(schemaPath) === false) continue;
      const column = decodeColumn(line.slice(tab + 1), filter);
      for (const version of column) versions.push(version);
      await pause(column.length);
    }
  }
  return versions;
}

/** `older`, with the versions of `newer` in the place of those with the same path. */
export function overlaid(older: readonly NodeVersion[], newer: readonly NodeVersion[]): readonly NodeVersion[] {
  if (older.length === 0) return newer;
  const paths = new Set(newer.map(({ path }) => path));
  return newer.length === 0 ? older : [...older.filter(({ path }) => !paths.has(path)), ...newer];
}

/** Where a bucket is: its parts, and its position in their joined text. */
interface Span {
  readonly ids: readonly string[];
  readonly offset: number;
  readonly length: number;
}

function spansOf(baseline: Baseline, { schemaPaths }: Selection): readonly Span[] {
  const { buckets } = baseline;
  const wanted = schemaPaths && new Set([...schemaPaths].map((path) => schemaHash(path) % buckets.length));
  const spans: Span[] = [];
  let start = 0;
  buckets.forEach((length, index) => {
    if (length > 0 && wanted?.has(index) !== false) {
      const [first, end] = [Math.floor(start / MAX_INLINE_BYTES), Math.ceil((start + length) / MAX_INLINE_BYTES)];
      const ids = Array.from({ length: end - first }, (_, part) => partId(baseline, first + part));
      spans.push({ ids, offset: start % MAX_INLINE_BYTES, length });
    }
    start += length;
  });
  return spans;
}

function partId({ device, revision }: Baseline, part: number): string {
  return `${versionId(device, revision)}/${String(part)}`;
}

function missing(id: string): never {
  throw new Error(`the graph is damaged: BaselinePart ${id} is missing. Run: tenure check`);
}

/** The same JSON with one byte for each character. */
function ascii(json: string): string {
  return json.replace(/[\u007f-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Counts nodes, and lets other work run after every `NODES_A_TURN`. */
function pauses(): (nodes: number) => Promise<void> {
  let done = 0;
  return async (nodes) => {
    done += nodes;
    if (done < NODES_A_TURN) return;
    done = 0;
    await nextTurn();
  };
}
