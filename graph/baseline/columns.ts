/** The nodes of a device as one column for each schema path. Baselines, snapshots and large imports store this form. */
import { byKey } from "../../model/compare-text.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { schemaPathOf } from "../apply/forms.ts";
import { type ColumnFilter, type NodeVersion, columnSize, decodeColumn, encodeColumn, shapesOf } from "./column.ts";
import { breathe, isTurnOver } from "../../runtime/in-turns.ts";

/** Sorted by schema path. No column is empty. */
export type Columns = readonly (readonly [schemaPath: string, column: string])[];

/** Undefined skips all nodes of the schema path. */
export type FilterOf = (schemaPath: string) => ColumnFilter | undefined;

export function encodeColumns(versions: readonly NodeVersion[]): Promise<Columns> {
  return encodeGroups(bySchemaPath(versions));
}

export async function encodeGroups(
  groups: Iterable<readonly [schemaPath: string, nodes: readonly NodeVersion[]]>,
): Promise<Columns> {
  const columns: Columns[number][] = [];
  for (const [schemaPath, nodes] of groups) {
    columns.push([schemaPath, encodeColumn(nodes)]);
    if (isTurnOver()) await breathe();
  }
  return columns.sort(byKey);
}

/** Sorted within each schema path. */
export async function decodeColumns(columns: Columns, filterOf: FilterOf = () => ({})): Promise<NodeVersion[]> {
  const versions: NodeVersion[] = [];
  for (const [schemaPath, column] of columns) {
    const filter = filterOf(schemaPath);
    if (filter === undefined) continue;
    const nodes = decodeColumn(column, filter);
    for (const node of nodes) versions.push(node);
    if (isTurnOver()) await breathe();
  }
  return versions;
}

export function nodeCount(columns: Columns): number {
  return columns.reduce((sum, [, column]) => sum + columnSize(column), 0);
}

/** With the `newer` versions, and only those deleted nodes that are `linked`. Other columns are not decoded. */
export async function prunedColumns(
  columns: Columns,
  newer: readonly NodeVersion[],
  linked: ReadonlySet<string>,
): Promise<Columns> {
  const written = bySchemaPath(newer);
  const kept: Columns[number][] = [];
  const groups = new Map(written);
  for (const [path, column] of columns) {
    if (!written.has(path) && shapesOf(column).every(({ form }) => form !== undefined)) kept.push([path, column]);
    else {
      const nodes = decodeColumn(column);
      groups.set(path, overlaid(nodes, written.get(path) ?? []));
      if (isTurnOver()) await breathe();
    }
  }
  const pruned = [...groups].map(([path, nodes]) => [path, prunedNodes(nodes, linked)] as const);
  return [...kept, ...(await encodeGroups(pruned.filter(([, nodes]) => nodes.length > 0)))].sort(byKey);
}

export function prunedNodes(versions: readonly NodeVersion[], linked: ReadonlySet<string>): NodeVersion[] {
  return versions.filter(({ path, form }) => form !== undefined || linked.has(path));
}

/** `older`, with the versions of `newer` in the place of those with the same path. */
export function overlaid(older: readonly NodeVersion[], newer: readonly NodeVersion[]): readonly NodeVersion[] {
  if (older.length === 0) return newer;
  const paths = new Set(newer.map(({ path }) => path));
  return newer.length === 0 ? older : [...older.filter(({ path }) => !paths.has(path)), ...newer];
}

/** Neighbours are mostly in one list entry, whose keys are then removed once. */
function bySchemaPath(versions: readonly NodeVersion[]): ReadonlyMap<string, readonly NodeVersion[]> {
  const groups = new Map<string, NodeVersion[]>();
  const lists = new Map<string, typeof groups>();
  let [lastEntry, list, inList] = ["", "", new Map<string, NodeVersion[]>()];
  for (const version of versions) {
    const { path } = version;
    const entry = path.slice(0, path.lastIndexOf("]") + 1);
    if (entry !== lastEntry) {
      lastEntry = entry;
      const next = schemaPathOf(entry);
      if (next !== list) inList = getOrCreate(lists, next, () => new Map());
      list = next;
    }
    const rest = path.slice(entry.length);
    let group = inList.get(rest);
    if (group === undefined) inList.set(rest, (group = getOrCreate(groups, list + rest, () => [])));
    group.push(version);
  }
  return groups;
}
