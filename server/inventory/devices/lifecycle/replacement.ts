/** A device with another identity may be new hardware. Its desired configuration is protected until it matches again. */
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Item } from "../../../../model/item.ts";
import { isWithin } from "../../../../model/path.ts";
import type { Schema } from "../../../../model/schema.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { sameFingerprint } from "../../../../plan/device/device-memory.ts";
import type { DesiredDevice } from "../../../../services/desired-state.ts";
import { itemValue } from "../../../../services/ownership/draft/assert-yields.ts";
import { retypeItem } from "../../../../services/ownership/retype.ts";
import { readMemory, recordBehaviour } from "../behaviour/stored-behaviour.ts";
import { REPLACED, RESTORING, hasCondition, recordCondition } from "../record-condition.ts";
import { itemsOf, treeFromItems } from "../../../../codec/items.ts";
import { RefusedError } from "../../../base/refused-error.ts";

type Identity = Pick<DeviceRecord, "provider" | "host" | "port" | "hostKey" | "tls" | "moduleSet">;

/** The address counts only where no key is pinned. Another protocol says nothing about the hardware. */
function changedIdentity(before: Identity, after: Identity): string | undefined {
  if (before.provider !== after.provider || (before.tls === undefined) !== (after.tls === undefined)) return undefined;
  if (after.tls === undefined && before.hostKey.kind === "pinned" && after.hostKey.kind === "pinned")
    return before.hostKey.sha256 === after.hostKey.sha256 ? undefined : "host key";
  if (before.tls?.pin !== undefined && after.tls?.pin !== undefined)
    return before.tls.pin === after.tls.pin ? undefined : "certificate";
  return before.host === after.host && before.port === after.port ? undefined : "address";
}

function identityText({ host, port, hostKey, tls }: Identity): string {
  const pin = tls?.pin ?? (hostKey.kind === "pinned" ? hostKey.sha256 : "no pinned key");
  return `${host}:${String(port)}, ${pin}`;
}

/** Call before the new settings are recorded, so that a repeat still sees the change. */
export async function noteChangedDevice(store: GraphStore, before: DeviceRecord, after: Identity): Promise<void> {
  const { id } = before;
  const changed = changedIdentity(before, after);
  const desired = await store.desiredDevice(id);
  if (desired === undefined) return;
  if (after.moduleSet !== before.moduleSet && after.moduleSet !== desired.moduleSet)
    await recordUncompared(store, id, "not compared since its modules changed");
  if (changed === undefined) return;
  // With the identity in it, a second replacement is recorded too.
  const message = `its ${changed} changed, and it has not matched its desired configuration since (${identityText(after)})`;
  if (await hasCondition(store, id, RESTORING))
    await recordCondition(store, { id, type: RESTORING, status: "false", reason: "IdentityChanged", message });
  await recordCondition(store, { id, type: REPLACED, status: "true", reason: "IdentityChanged", message });
  await recordUncompared(store, id, `not compared since its ${changed} changed`);
}

export function recordUncompared(store: GraphStore, id: string, message: string): Promise<void> {
  return recordCondition(store, { id, type: "InSync", status: "unknown", reason: "NotCompared", message });
}

export function isReplaced(store: GraphStore, id: string): Promise<boolean> {
  return hasCondition(store, id, REPLACED);
}

/** A device that was wiped may have kept its identity. `running` is in the words of desired state where it matches. */
export async function recordRestoring(store: GraphStore, id: string, running: readonly Item[]): Promise<void> {
  const isFirst = !(await hasCondition(store, id, RESTORING));
  if (isFirst && (await isReplaced(store, id))) await forgetOldSecrets(store, id, running);
  const message = "it was imported with --keep-desired, and has not matched its desired configuration since";
  await recordCondition(store, { id, type: RESTORING, status: "true", reason: "KeptDesired", message });
}

/**
 * No plan overwrites a secret that changed since the device was given it. New hardware was never given these, so they
 * become ordinary drift, until a plan has written them.
 */
async function forgetOldSecrets(store: GraphStore, id: string, running: readonly Item[]): Promise<void> {
  const { secrets } = await readMemory(store, id);
  const values = new Map(running.map((item) => [item.path, itemValue(item)]));
  const differing = secrets.filter(({ path, desired }) => {
    const value = values.get(path);
    return value?.kind === "sealed" && !sameFingerprint(value, desired);
  });
  if (differing.length > 0) await recordBehaviour(store, id, { gone: differing.map(({ path }) => path) });
}

export async function awaitsRestore(store: GraphStore, id: string): Promise<boolean> {
  return (await isReplaced(store, id)) || hasCondition(store, id, RESTORING);
}

/** The desired nodes in the form of another schema, without those that it does not allow. */
export function desiredItemsFor(desired: DesiredDevice, schema: Schema): readonly Item[] {
  const items = Array.from(desired.items.values(), ({ item }) => item);
  return itemsOf(fittedTree(items, schema).tree);
}

/** `unfit` has the paths of the nodes that the schema does not allow. */
export function fittedTree(
  items: readonly Item[],
  schema: Schema,
): { readonly tree: DataTree; readonly unfit: readonly string[] } {
  const typed = items.map((item) => retypeItem(item, schema));
  const unfit = new Set(typed.flatMap(({ item, fits }) => (fits ? [] : item.path)));
  const kept = treeFromItems(
    schema,
    typed.flatMap(({ item }) => (isWithin(item.path, unfit) ? [] : item)),
  );
  if (kept.kind === "ok") return { tree: kept.value, unfit: [...unfit] };
  const why = kept.diagnostics[0]?.message ?? "it is invalid";
  throw new RefusedError(`the desired configuration does not fit the new modules: ${why}`, kept.diagnostics);
}
