/** An import must not take an approved change out of desired state before a late device has got it. */
import type { GraphStore } from "../../../graph/store.ts";
import type { Item } from "../../../model/item.ts";
import type { DeviceWrites } from "../../../services/desired-state.ts";
import { hasValueOf, keptWrites } from "../../../services/ownership/kept-writes.ts";
import { lateDevicesOf } from "../../delivery/plans/lifecycle/plan-questions.ts";
import { unfinishedPlans } from "../../inventory/transactions/unfinished-plans.ts";

interface Imported {
  readonly device: string;
  /** The desired configuration after the import. */
  readonly items: readonly Item[];
}

/** `source` is what the import takes from the device: its running configuration, or only its modules. */
export async function pendingRefusal(
  store: GraphStore,
  imported: Imported,
  source: "running" | "modules",
): Promise<string | undefined> {
  for await (const { view, body } of unfinishedPlans(store)) {
    const writes = body.devices.find(({ device }) => device === imported.device);
    if (writes === undefined || !(await discardsAny(store, imported, writes))) continue;
    const { name } = (await lateDevicesOf(store, view)).find(({ id }) => id === imported.device) ?? {};
    if (name === undefined) continue;
    const { plan } = view.plan;
    const reason =
      source === "modules"
        ? "which its new modules do not allow"
        : `and this import would discard it. To keep the change, run: tenure import ${name} --keep-desired`;
    return `${name} still waits for the approved change of plan ${plan}, ${reason}. To discard it, first run: tenure plan cancel ${plan}`;
  }
  return undefined;
}

/** A write that a later revision has replaced is no loss. */
async function discardsAny(store: GraphStore, { device, items }: Imported, writes: DeviceWrites): Promise<boolean> {
  const { put, remove } = keptWrites(await store.desiredDevice(device), writes);
  const after = new Map(items.map((item) => [item.path, item]));
  return put.some(({ item }) => !hasValueOf(after.get(item.path), item)) || remove.some((path) => after.has(path));
}
