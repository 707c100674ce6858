/** Separates drift, which only a plan accepts, from what an import may take: nodes that Tenure could not read before. */
import { compareText } from "../../../../model/compare-text.ts";
import { type Item, isConfigured, itemsEqualButTypes } from "../../../../model/item.ts";
import { UnmanagedIndex } from "../../../../model/unmanaged.ts";
import { valuesEqual } from "../../../../model/value.ts";
import type { DesiredDevice } from "../../../../services/desired-state.ts";
import { type ImportChange, type ImportReport, SHOWN_CHANGES } from "../../../../services/ownership/import-report.ts";
import { retypeItem } from "../../../../services/ownership/retype.ts";
import type { ServerContext } from "../../server-context.ts";
import { isInSubtree } from "../../../../model/path.ts";
import type { UnmanagedChange } from "../../../../plan/device/scope/unmanaged-changes.ts";
import { type UnmanagedComparison, compareWithAccepted } from "../accepted-unmanaged.ts";
import { readMemory } from "../behaviour/stored-behaviour.ts";
import { desiredItemsFor, isReplaced } from "../lifecycle/replacement.ts";
import { adoptableItems } from "./adoptable-items.ts";
import { deviceScope } from "./device-scope.ts";
import type { TakenConfiguration } from "./imported-changes.ts";

interface Running extends Pick<TakenConfiguration, "isExcluded"> {
  readonly moduleSet: string;
  readonly scopeReport?: string;
  /** The desired configuration after an import that overwrites it. */
  readonly items: readonly Item[];
}

export interface ImportDrift {
  /** Its changes lead from the desired to the running configuration. */
  readonly report: ImportReport;
  readonly differences: number;
  /** The unmanaged nodes among the differences. */
  readonly unmanaged: readonly UnmanagedChange[];
  /** The desired configuration in the device's present modules, with the newly readable nodes. */
  readonly items: readonly Item[];
}

/** Undefined if the device has no drift, so that its whole configuration can be imported. */
export async function importDrift(
  context: ServerContext,
  desired: DesiredDevice,
  running: Running,
): Promise<ImportDrift | undefined> {
  const { device } = desired;
  const schema = await context.schemaOf(running.moduleSet);
  const stored =
    desired.moduleSet === running.moduleSet
      ? Array.from(desired.items.values(), ({ item }) => item)
      : desiredItemsFor(desired, schema);
  const kept = new Map(stored.map((item) => [item.path, item]));
  const present = new Set(running.items.map(({ path }) => path));
  const isNewlyReadable = await readabilityTest(context, desired, running);
  const isSame = await equivalenceTest(context, device);
  const changes: ImportChange[] = [];
  const readable: Item[] = [];
  for (const after of running.items) {
    const { path } = after;
    const before = kept.get(path);
    if (before === undefined) {
      if (isNewlyReadable(after)) readable.push(after);
      else if (isConfigured(after)) changes.push({ kind: "added", path, before, after });
    } else if (!isSame(before, after)) changes.push({ kind: "changed", path, before, after });
    else if (after.kind !== "order") kept.set(path, after);
  }
  for (const [path, before] of kept)
    if (!present.has(path) && isConfigured(before) && running.isExcluded?.(path) !== true)
      changes.push({ kind: "removed", path, before, after: undefined });
  const unmanaged = await changedUnmanaged(context, desired, running);
  const differences = changes.length + unmanaged.length;
  if (differences === 0) return undefined;
  // New hardware has its factory settings there.
  const taken = (await isReplaced(context.store, device)) ? [] : adoptableItems(schema, new Set(kept.keys()), readable);
  return { report: reportOf(device, changes), differences, unmanaged, items: [...kept.values(), ...taken] };
}

/** The unmanaged nodes that changed on the device. New modules and secret rules change only which are unmanaged. */
async function changedUnmanaged(
  context: ServerContext,
  desired: DesiredDevice,
  running: Running,
): Promise<readonly UnmanagedChange[]> {
  const compared = await compareWithAccepted(context, { ...running, device: desired.device });
  if (!compared.isKnown) return [];
  const hasNewModules = desired.moduleSet !== running.moduleSet;
  return compared.changes.filter((each) => {
    const { path, reason, change } = each;
    if (hasNewModules && isReadDifferently(compared, each)) return false;
    if (change === "deleted") return !running.items.some((item) => isInSubtree(item.path, path));
    if (change === "changed" || (reason !== "secret-key" && !hasNewModules)) return true;
    return !desired.items.keys().some((other) => isInSubtree(other, path));
  });
}

/** The node is unmanaged for another reason or at another depth than before, so its fingerprints are not comparable. */
function isReadDifferently(
  { accepted, running }: UnmanagedComparison,
  { path, reason, change }: UnmanagedChange,
): boolean {
  return (change === "deleted" ? running : accepted).some((other) =>
    other.path === path ? other.reason !== reason : isInSubtree(other.path, path) || isInSubtree(path, other.path),
  );
}

/** `taken` reports the import of `ImportDrift.items`, which removes a node only if the new modules do not allow it. */
export function withUnfitNodes(drift: ImportReport, taken: ImportReport): ImportReport {
  const unfit = taken.changes
    .filter(({ after }) => after === undefined)
    .map((each): ImportChange => ({ ...each, kind: "unfit" }));
  return {
    ...taken,
    totals: { ...drift.totals, unfit: taken.totals.unfit + taken.totals.removed },
    changes: [...drift.changes, ...unfit].sort((a, b) => compareText(a.path, b.path)),
  };
}

/** For a node that desired state lacks: the earlier modules had no place for it, or the last read did not cover it. */
async function readabilityTest(
  context: ServerContext,
  { device, moduleSet }: DesiredDevice,
  running: Running,
): Promise<(item: Item) => boolean> {
  const earlier = moduleSet === running.moduleSet ? undefined : await context.schemaOf(moduleSet);
  const { unmanaged = [] } = (await deviceScope(context.store, device)) ?? {};
  const unread = new UnmanagedIndex(unmanaged.filter(({ reason }) => reason !== "deactivated"));
  return (item) =>
    unread.covering(item.path) !== undefined || (earlier !== undefined && !retypeItem(item, earlier).fits);
}

/** A node is the same with another type or origin, or if it is now encrypted. A guessed order is no statement. */
async function equivalenceTest(
  context: ServerContext,
  device: string,
): Promise<(before: Item, after: Item) => boolean> {
  const { guessedOrders = [] } = await readMemory(context.store, device);
  const box = await context.openSecrets?.();
  return (before, after) => {
    const { path } = before;
    if (before.kind === "order" && after.kind === "order")
      return guessedOrders.some((each) => each.path === path) || haveSameOrder(before.order, after.order);
    if (before.kind !== "leaf" || after.kind !== "leaf") return itemsEqualButTypes(before, after);
    if (box !== undefined && before.value.kind === "plain" && after.value.kind === "sealed")
      return valuesEqual(box.seal({ ...before.value, device, path }).sealed, after.value);
    return itemsEqualButTypes({ ...before, origin: after.origin }, after);
  };
}

/** An entry that only one of them has is a difference by itself. */
function haveSameOrder(one: readonly string[], other: readonly string[]): boolean {
  const shared = new Set(one).intersection(new Set(other));
  const order = one.filter((key) => shared.has(key));
  return other.filter((key) => shared.has(key)).every((key, index) => key === order[index]);
}

function reportOf(device: string, changes: readonly ImportChange[]): ImportReport {
  const totals = { added: 0, changed: 0, removed: 0, retyped: 0, unfit: 0 };
  for (const { kind } of changes) totals[kind] += 1;
  const shown = changes.toSorted((a, b) => compareText(a.path, b.path)).slice(0, SHOWN_CHANGES);
  return { format: "tenure-import/1", device, totals, changes: shown, evidence: [], services: [] };
}
