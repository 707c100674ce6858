/** The data nodes of one device in a snapshot: the present ones, and the deleted ones that a link names. */
import { readColumns } from "../baseline/baseline.ts";
import { type Shape, byPath, isIntact, shapesOf } from "../baseline/column.ts";
import { type Columns, encodeColumns, prunedColumns, prunedNodes } from "../baseline/columns.ts";
import { type NodeStore, newestOfDevice, versionsAfterBaseline } from "../baseline/node-store.ts";
import type { SnapshotNodes } from "./snapshot-documents.ts";

/**
 * `copied` reuses the unchanged columns of the baseline. `checked` also leaves out a damaged one, so that the snapshot
 * differs. `encoded` gives the same by decoding every node. `listed` gives the form of format versions up to 6.
 */
export type NodeEncoding = "copied" | "checked" | "encoded" | "listed";

export async function snapshotNodes(
  store: NodeStore,
  device: string,
  linked: ReadonlySet<string>,
  encoding: NodeEncoding,
): Promise<SnapshotNodes> {
  const format = "tenure-snapshot-device/2";
  if (encoding === "copied" || encoding === "checked") {
    const baseline = store.baselines.at(device);
    const stored = baseline === undefined ? [] : await readColumns(baseline, store.readParts);
    const columns = encoding === "checked" ? stored.filter((each) => isIntact(...each)) : stored;
    return { format, columns: await prunedColumns(columns, await versionsAfterBaseline(store, device), linked) };
  }
  const nodes = prunedNodes(await newestOfDevice(store, device), linked);
  if (encoding === "encoded") return { format, columns: await encodeColumns(nodes) };
  nodes.sort(byPath);
  return {
    format: "tenure-snapshot-device/1",
    items: nodes.flatMap(({ from, form }) => (form === undefined ? [] : { ...form, from })),
    deleted: nodes.flatMap(({ path, from, form }) => (form === undefined ? { path, from } : [])),
  };
}

export async function columnsOfSnapshot(nodes: SnapshotNodes): Promise<Columns> {
  if (nodes.format === "tenure-snapshot-device/2") return nodes.columns;
  return encodeColumns([
    ...nodes.items.map(({ from, ...form }) => ({ path: form.item.path, from, form })),
    ...nodes.deleted.map(({ from, path }) => ({ path, from, form: undefined })),
  ]);
}

/** The revisions that the nodes name, with repeats. */
export async function revisionsOfNodes(nodes: SnapshotNodes): Promise<readonly number[]> {
  return (await columnsOfSnapshot(nodes)).flatMap(([, column]) => shapesOf(column).flatMap(revisionsOf));
}

function revisionsOf({ from, form }: Shape): readonly number[] {
  if (form === undefined) return [from];
  return form.setBy.kind === "rollback" ? [from, form.since, form.setBy.revision] : [from, form.since];
}
