/** The writes of a proposal that change configuration, as opposed to its ownership. */
import { compareText } from "../../model/compare-text.ts";
import { type Item, isConfigured } from "../../model/item.ts";
import { isWithin, parentPathText } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { DesiredDevice, DeviceWrites } from "../desired-state.ts";
import { isDefaultInEffect } from "./draft/default-in-effect.ts";
import { DeviceDraft } from "./draft/device-draft.ts";
import { sameValue } from "./revert.ts";

export interface ChangedNode {
  readonly path: string;
  readonly op: "create" | "replace" | "move" | "delete";
}

/** Sorted by path. Stating a default that is in effect is no change, and a created or deleted subtree is one. */
export function changedNodes(device: DesiredDevice, schema: Schema, writes: DeviceWrites): readonly ChangedNode[] {
  const draft = new DeviceDraft(device, schema);
  const written = writes.put.flatMap(({ item: after }): readonly ChangedNode[] => {
    const { path } = after;
    const before = device.items.get(path)?.item;
    if (after.kind === "order") return before !== undefined && isReordered(before, after) ? [{ path, op: "move" }] : [];
    if (before !== undefined) return sameValue(before, after) ? [] : [{ path, op: "replace" }];
    return after.kind === "leaf" && isDefaultInEffect(draft, after) ? [] : [{ path, op: "create" }];
  });
  const deleted = writes.remove
    .filter((path) => isConfigured(device.items.get(path)?.item))
    .map((path): ChangedNode => ({ path, op: "delete" }));
  const all = [...written, ...deleted];
  const subtrees = new Set(all.filter(({ op }) => op === "create" || op === "delete").map(({ path }) => path));
  return all
    .filter(({ path }) => !isWithin(parentPathText(path), subtrees))
    .sort((a, b) => compareText(a.path, b.path));
}

/** Entries that are created or deleted are changes of their own. */
function isReordered(before: Item, after: Extract<Item, { readonly kind: "order" }>): boolean {
  const [old, next] = [new Set(before.kind === "order" ? before.order : []), new Set(after.order)];
  const common = [...old].filter((key) => next.has(key));
  return after.order.filter((key) => old.has(key)).some((key, index) => key !== common[index]);
}
