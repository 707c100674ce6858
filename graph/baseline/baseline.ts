/**
 * A baseline holds the newest version of every node of a device, deleted ones included, as of one revision. It is an
 * ASCII text with a line for each schema path, cut into `BaselinePart` rows. Lines are grouped into buckets by a hash
 * of the schema path, so that one column is found without an index.
 */
import { byKey } from "../../model/compare-text.ts";
import type { Change, NodeRow } from "../apply/change.ts";
import { schemaHash, versionId } from "../apply/forms.ts";
import { canonicalJson } from "../canonical-json.ts";
import { MAX_INLINE_BYTES } from "../database/stored-text.ts";
import { type NodeVersion, ascii } from "./column.ts";
import { type Columns, type FilterOf, decodeColumns, nodeCount } from "./columns.ts";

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

/** Their lengths still fit into one property. */
const MAX_BUCKETS = 151;

export function baselineRows(
  { device, revision }: Pick<Baseline, "device" | "revision">,
  columns: Columns,
): readonly Change[] {
  const buckets = Array.from({ length: Math.min(MAX_BUCKETS, 8 * columns.length + 1) }, () => "");
  for (const [schemaPath, column] of columns) {
    const index = schemaHash(schemaPath) % buckets.length;
    buckets[index] = `${buckets[index] ?? ""}${ascii(JSON.stringify(schemaPath))}\t${column}\n`;
  }
  const baseline: Baseline = {
    device,
    revision,
    nodes: nodeCount(columns),
    buckets: buckets.map(({ length }) => length),
  };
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
  return decodeColumns(columnsIn(baseline, parts, selection), selection.filterOf);
}

export async function readColumns(baseline: Baseline, readParts: ReadParts): Promise<Columns> {
  return columnsIn(baseline, await readParts(partIds(baseline, {})), {});
}

function columnsIn(baseline: Baseline, parts: Parts, selection: Selection): Columns {
  const columns: Columns[number][] = [];
  for (const { ids, offset, length } of spansOf(baseline, selection)) {
    const texts = ids.map((id) => parts.get(id) ?? missing(id));
    for (const line of texts
      .join("")
      .slice(offset, offset + length - 1)
      .split("\n")) {
      const tab = line.indexOf("\t");
      const schemaPath = JSON.parse(line.slice(0, tab)) as string;
      if (selection.schemaPaths?.has(schemaPath) !== false) columns.push([schemaPath, line.slice(tab + 1)]);
    }
  }
  return columns.sort(byKey);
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
