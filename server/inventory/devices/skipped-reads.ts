/** The separate reads of a CLI device that the provider option `skipReads` leaves out. Their lines are unknown. */
import type { QueryModel } from "../../../analysis/query/subject.ts";
import { neededReads } from "../../../analysis/query/unread-lines.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { type ExtraRead, extraLines } from "../../../codec/cli/extra-reads.ts";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";

export function skippedReads(record: DeviceRecord, profile: DeviceProfile, schema: Schema): readonly ExtraRead[] {
  const option = record.providerOptions?.["skipReads"] ?? profile.options?.["skipReads"];
  const names = typeof option === "string" ? option.split(",") : [];
  return dialectOf(schema)?.reads.filter(({ name }) => names.includes(name)) ?? [];
}

/** The paths of the nodes of a configuration that only those reads would show. */
export function skippedPaths(record: DeviceRecord, profile: DeviceProfile, tree: DataTree): readonly string[] {
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined) return [];
  const lines = extraLines({ root: dialect.root, reads: skippedReads(record, profile, tree.schema) }, tree);
  const roots = new Map(Array.from(lines, ([key, { node }]) => [key, node]));
  return itemsOf({ ...tree, roots }).map(({ path }) => path);
}

/** Those that its desired configuration at a revision would need. */
export async function skippedInDesired(
  store: GraphStore,
  record: DeviceRecord,
  model: QueryModel | undefined,
  revision: number,
): Promise<readonly ExtraRead[]> {
  if (model?.profile === undefined) return [];
  const skipped = skippedReads(record, model.profile, model.schema);
  const desired = skipped.length === 0 ? undefined : await store.desiredDevice(record.id, { revision });
  if (desired === undefined) return [];
  const items = Array.from(desired.items.values(), ({ item }) => item);
  return neededReads(skipped, must("desired state", treeFromItems(model.schema, items)));
}
