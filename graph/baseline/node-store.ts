/**
 * The data nodes of a graph or an image. A node is what the device's baseline says, unless it has a `Version` row that
 * began after that baseline. A baseline does not end older rows: it supersedes them.
 */
import { type DeletedForm, type ItemForm, type WholeDeviceForm, itemId } from "../apply/forms.ts";
import type { ResultRow } from "../database/ladybug.ts";
import type { RowReader } from "../reads/row-reader.ts";
import type { BaselineIndex } from "./baseline-index.ts";
import { type ReadParts, readBaseline } from "./baseline.ts";
import type { NodeVersion } from "./column.ts";
import { overlaid } from "./columns.ts";

export interface NodeStore {
  readonly baselines: BaselineIndex;
  readonly readParts: ReadParts;
  readonly parseAll: RowReader["parseAll"];
  /** Of those items that have a row, the newest `Version` row: undefined if there is none. */
  readonly newestRows: (items: readonly string[]) => Promise<ReadonlyMap<string, ResultRow | undefined>>;
  /** The `Version` rows of a device that have not ended and began after a revision. It may add that of `/`. */
  readonly rowsAfter: (device: string, revision: number) => Promise<readonly ResultRow[]>;
}

/** Takes rows with `form` and `valid_from`. Leaves out module sets. */
export async function nodeVersions(
  rows: readonly ResultRow[],
  parseAll: RowReader["parseAll"],
): Promise<NodeVersion[]> {
  const forms = await parseAll<ItemForm | DeletedForm | WholeDeviceForm>(rows);
  return forms.flatMap((form, index): NodeVersion[] => {
    const from = Number(rows[index]?.["valid_from"]);
    if ("moduleSet" in form) return [];
    return ["item" in form ? { path: form.item.path, from, form } : { path: form.path, from, form: undefined }];
  });
}

export async function versionsAfterBaseline(store: NodeStore, device: string): Promise<readonly NodeVersion[]> {
  return nodeVersions(await store.rowsAfter(device, store.baselines.at(device)?.revision ?? 0), store.parseAll);
}

/** The newest version of every node of a device, in no order. */
export async function newestOfDevice(store: NodeStore, device: string): Promise<readonly NodeVersion[]> {
  const baseline = store.baselines.at(device);
  const later = await versionsAfterBaseline(store, device);
  return overlaid(baseline === undefined ? [] : await readBaseline(baseline, store.readParts), later);
}

/** The same of some paths. `rows` has the newest rows of their items. */
export async function newestOfPaths(
  store: NodeStore,
  { device, paths }: { readonly device: string; readonly paths: readonly string[] },
  rows: ReadonlyMap<string, ResultRow | undefined>,
): Promise<readonly NodeVersion[]> {
  const baseline = store.baselines.at(device);
  const later: ResultRow[] = [];
  const unchanged: string[] = [];
  for (const path of paths) {
    const row = rows.get(itemId(device, path));
    if (row !== undefined && Number(row["valid_from"]) > (baseline?.revision ?? 0)) later.push(row);
    else unchanged.push(path);
  }
  const found = baseline === undefined ? [] : await store.baselines.find(baseline, unchanged, store.readParts);
  return [...found, ...(await nodeVersions(later, store.parseAll))];
}
