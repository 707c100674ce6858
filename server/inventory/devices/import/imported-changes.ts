/** Selects what an import stores: real differences, not other spellings of the desired values. */
import { treeFromItems } from "../../../../codec/items.ts";
import type { ObservationDocument } from "../../../../contract/documents.ts";
import { recordBehaviour } from "../behaviour/stored-behaviour.ts";
import { type Item, itemsEqual } from "../../../../model/item.ts";
import { type InstancePath, formatInstancePath, isWithin } from "../../../../model/path.ts";
import type { Schema } from "../../../../model/schema.ts";
import type { DataNode, DataTree } from "../../../../model/tree.ts";
import type { UnmanagedNode } from "../../../../model/unmanaged.ts";
import { valuesEqual } from "../../../../model/value.ts";
import { DesiredScope, withStoredNodes } from "../../../../plan/device/scope/desired-scope.ts";
import { redactRecord } from "../../../../plan/device/secrets/redact-stored.ts";
import { isLesson } from "../../../../plan/device/device-memory.ts";
import { inWordsOf } from "../../../../plan/device/device-words.ts";
import { importedTree } from "../../../../plan/device/imported-tree.ts";
import { withoutVolatile } from "../../../../plan/device/without-nodes.ts";
import type { DesiredDevice, RevisionBody } from "../../../../services/desired-state.ts";
import { retypeItem } from "../../../../services/ownership/retype.ts";
import { readKnowledge } from "../../../../graph/documents/device-knowledge.ts";
import { comparableGoal } from "../comparable-goal.ts";
import { skippedPaths } from "../skipped-reads.ts";
import type { ServerContext } from "../../server-context.ts";
import { learnedFromImport, takenSecrets } from "../behaviour/learned-behaviour.ts";

export interface TakenConfiguration {
  readonly tree: DataTree;
  /** Whether a desired node is dropped because the profile or `skipReads` excludes it, which says nothing about the device. */
  readonly isExcluded?: (path: string) => boolean;
}

/** Whether the desired configuration has exactly these nodes, so that an import has nothing to select. */
export function isDesired(desired: DesiredDevice | undefined, moduleSet: string, items: readonly Item[]): boolean {
  if (desired?.moduleSet !== moduleSet || desired.items.size !== items.length) return false;
  return items.every((item) => {
    const stored = desired.items.get(item.path)?.item;
    return stored !== undefined && itemsEqual(stored, item);
  });
}

/**
 * The configuration that an import stores. Desired nodes stay where a drift check finds no difference or cannot read them.
 * A desired configuration that does not fit the device's present modules is replaced as a whole.
 */
export async function configurationToImport(
  context: ServerContext,
  observation: Pick<ObservationDocument, "device" | "moduleSet" | "knowledge" | "basicMode" | "scopeReport">,
  shown: DataTree,
  unmanaged: readonly UnmanagedNode[],
): Promise<TakenConfiguration> {
  const { device, moduleSet, knowledge, basicMode } = observation;
  const desired = await context.store.desiredDevice(device);
  if (knowledge === undefined || desired === undefined) return { tree: shown };
  const { device: known, profile } = await readKnowledge(context.read, knowledge);
  const items = [...desired.items.values()].map(({ item }) =>
    desired.moduleSet === moduleSet ? item : retypeItem(item, shown.schema).item,
  );
  const stored = treeFromItems(shown.schema, items);
  if (stored.kind === "error") return { tree: shown };
  const { unread: index, index: all } = new DesiredScope(profile, unmanaged, [stored.value]);
  const usedByServices = new Set(desired.links.map(({ path }) => index.covering(path)));
  const isDropped = (node: UnmanagedNode | undefined): boolean =>
    (node?.reason === "other-model" || node?.reason === "secret-key") && !usedByServices.has(node);
  const staysClear = await clearValueTest(context, desired);
  const respelled = inWordsOf(stored.value, shown, known, { kind: "desired" }).tree;
  const taken = withStoredNodes(respelled, stored.value, (node, other, path) => {
    if (other !== undefined) return staysClear(node, other, path);
    const covering = index.covering(formatInstancePath(path));
    return covering !== undefined && !isDropped(covering);
  });
  const memory = { ...known.memory, guessedOrders: [] };
  const tree = importedTree({
    stored: stored.value,
    goal: await comparableGoal(context, observation, profile, { goal: all.prune(stored.value), running: shown }),
    shown,
    taken,
    isOutdated:
      desired.moduleSet !== moduleSet ||
      items.some(({ path }) => isDropped(index.covering(path)) || all.covering(path)?.reason === "deactivated"),
    options: { defaultsMode: basicMode, device: { ...known, memory }, policy: context.validationPolicy },
  });
  const excluded = new Set(skippedPaths(await context.device(device), profile, stored.value));
  withoutVolatile(stored.value, known.quirks, (path) => excluded.add(formatInstancePath(path)));
  return { tree, isExcluded: (path) => isDropped(index.covering(path)) || isWithin(path, excluded) };
}

/**
 * An unchanged clear value is not replaced by its encrypted form if a service requires it, since the service would
 * become inconsistent.
 */
async function clearValueTest(
  context: ServerContext,
  { device, links }: DesiredDevice,
): Promise<(stored: DataNode, taken: DataNode, path: InstancePath) => boolean> {
  const box = await context.openSecrets?.();
  const required = new Set(links.filter(({ value }) => value?.kind === "plain").map(({ path }) => path));
  return (stored, taken, at) => {
    if (box === undefined || stored.kind !== "leaf" || taken.kind !== "leaf") return false;
    if (stored.value.kind !== "plain" || taken.value.kind !== "sealed") return false;
    const path = formatInstancePath(at);
    if (!required.has(path)) return false;
    return valuesEqual(box.seal({ ...stored.value, device, path }).sealed, taken.value);
  };
}

/** Records about nodes of devices, without the secrets that were stored in clear text before a rule covered them. */
export async function redacted<T extends { readonly device: string; readonly path: string }>(
  context: ServerContext,
  schemas: ReadonlyMap<string, Schema>,
  records: readonly T[],
): Promise<readonly T[]> {
  const ids = [...new Set(records.map(({ device }) => device))];
  const devices = new Map(await Promise.all(ids.map(async (id) => [id, await context.store.device(id)] as const)));
  return records.map((record) => {
    const [device, schema] = [devices.get(record.device), schemas.get(record.device)];
    return device === undefined || schema === undefined
      ? record
      : redactRecord(record, schema, (node, text) => context.isSecret(device, node, text));
  });
}

/** Records how devices encode the secrets that the revision took from them. Idempotent. */
export async function learnFromRevision(context: ServerContext, body: RevisionBody): Promise<void> {
  for (const writes of body.devices) {
    if (takenSecrets(writes).length === 0) continue;
    const device = await context.device(writes.device);
    const schema = await context.schemaOf(writes.moduleSet ?? device.moduleSet ?? "");
    const learned = learnedFromImport(writes, schema, context.quirksOf(device));
    if (isLesson(learned)) await recordBehaviour(context.store, device.id, learned);
  }
}
