/** The document that a revision record names. That of a large import holds its nodes as columns. */
import type { RevisionCause } from "../../contract/activities/transaction.ts";
import type { DeviceWrites, ItemPut, RevisionBody } from "../../services/desired-state.ts";
import { type NodeVersion, byPath } from "../baseline/column.ts";
import { type Columns, decodeColumns, encodeColumns, nodeCount } from "../baseline/columns.ts";
import { canonicalJsonInTurns } from "../canonical-json.ts";

export interface StoredWrites extends Omit<DeviceWrites, "put"> {
  /** In columns, `from` and `since` are 0. */
  readonly put: readonly ItemPut[] | { readonly columns: Columns };
}

export interface StoredBody extends Omit<RevisionBody, "format" | "devices"> {
  /** Only the second has columns. */
  readonly format: RevisionBody["format"] | "tenure-revision/2";
  readonly devices: readonly StoredWrites[];
}

export const MIN_COLUMN_NODES = 1000;

/** Other bodies are documents before their commit, and keep that digest. Error: `not-canonical`. */
export async function storedBody(
  body: RevisionBody,
  cause: RevisionCause["kind"],
  encoded?: Columns,
): Promise<StoredBody> {
  const isLarge = cause === "import" && body.devices.some(({ put }) => put.length >= MIN_COLUMN_NODES);
  if (!isLarge && encoded === undefined) return body;
  const devices: StoredWrites[] = [];
  for (const writes of body.devices) {
    const columns = encoded ?? (await columnsOfPuts(writes.put));
    if (hasSurrogate(columns)) await canonicalJsonInTurns(writes);
    devices.push({ ...writes, put: { columns } });
  }
  return { ...body, format: "tenure-revision/2", devices };
}

export function columnsOfPuts(put: readonly ItemPut[]): Promise<Columns> {
  return encodeColumns(put.map(versionOfPut));
}

export function versionOfPut({ item, retained, setBy }: ItemPut): NodeVersion {
  return { path: item.path, from: 0, form: { item, retained, setBy, since: 0 } };
}

/** It may be unpaired, which canonical JSON refuses. */
export function hasSurrogate(columns: Columns): boolean {
  return columns.some(([, column]) => column.includes("\\ud"));
}

/** The body that was committed, from the text of its document. */
export async function committedBody(text: string): Promise<RevisionBody> {
  const stored = JSON.parse(text) as StoredBody;
  const devices: DeviceWrites[] = [];
  for (const writes of stored.devices) devices.push({ ...writes, put: await putsOf(writes) });
  return { ...stored, format: "tenure-revision/1", devices };
}

export async function putsOf({ put }: StoredWrites): Promise<readonly ItemPut[]> {
  if (!("columns" in put)) return put;
  const puts: ItemPut[] = [];
  for (const { form } of (await decodeColumns(put.columns)).sort(byPath))
    if (form !== undefined) puts.push({ item: form.item, retained: form.retained, setBy: form.setBy });
  return puts;
}

export function writeCount({ put, remove }: StoredWrites): number {
  return ("columns" in put ? nodeCount(put.columns) : put.length) + remove.length;
}
