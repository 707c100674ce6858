/** Changes to the record of a device that need no contact. */
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import type { MetadataRequest } from "../../../contract/api/devices/requests.ts";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { createMutex } from "../../../graph/mutex.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type MetadataChange, changedMetadata } from "../../../model/device-metadata.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { calendarsInForce } from "../../delivery/calendars/stored-calendars.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { conflict } from "../../base/request-error.ts";
import { contactRunning, refuseIdAsName } from "../../inventory/devices/contact/contact-device.ts";
import { plansOf, servicesOf } from "./device-detail.ts";
import { deviceView, deviceViews } from "../../inventory/devices/device-views.ts";
import { findDevice, findDevices } from "../../inventory/devices/find-device.ts";
import { metadataChanges } from "../../../model/metadata-changes.ts";

/** Refused during a plan or a contact, because both carry the old name until they end. */
export async function renameDevice(
  { store, temporal }: RequestContext,
  idOrName: string,
  name: string,
  actor: string,
): Promise<DeviceView> {
  const device = await findDevice(store, idOrName);
  refuseIdAsName(name);
  refuseInUse(device, [], await plansOf(store, device));
  if ((await temporal.state(workflowId.addDevice(device.id)))?.kind === "running") throw contactRunning(device.name);
  await refuseLeavingCalendar(store, device, name);
  if (device.name !== name)
    await store.updateDevice({ id: device.id, set: { name }, actor, key: `${device.id}/name/${randomUUID()}` });
  return deviceView(store, { ...device, name });
}

async function refuseLeavingCalendar(store: GraphStore, device: DeviceRecord, name: string): Promise<void> {
  const calendars = await calendarsInForce(store);
  const left = calendars.find((each) => appliesTo(each, device) && !appliesTo(each, { ...device, name }));
  if (left === undefined) return;
  throw conflict(
    "device-in-use",
    `calendar ${left.name} selects device ${device.name} by its name, and would not apply to ${name}`,
    "first select the device by a label in that calendar, or take it out of the calendar",
  );
}

/** Writes nothing to the device, and keeps its history. */
export async function removeDevice(store: GraphStore, idOrName: string, actor: string): Promise<DeviceView> {
  const device = await findDevice(store, idOrName);
  refuseInUse(device, await servicesOf(store, device.id), await plansOf(store, device));
  return deviceView(store, await recordState(store, device, "removed", actor));
}

function refuseInUse({ name }: DeviceRecord, services: readonly string[], plans: readonly string[]): void {
  const uses = [
    { names: services, as: "targeted by", remedy: "remove it from the targets of these services" },
    { names: plans, as: "in open plan", remedy: "finish or cancel these plans" },
  ].filter(({ names }) => names.length > 0);
  if (uses.length === 0) return;
  throw conflict(
    "device-in-use",
    `device ${name} is ${uses.map(({ as, names }) => `${as} ${names.join(", ")}`).join(" and ")}`,
    `first ${uses.map(({ remedy }) => remedy).join(", and ")}${services.length === 0 ? "" : `; or, without contacting it: tenure device decommission ${name}`}`,
  );
}

/** Returns one device for a name, and a list for a selector. */
export async function setDeviceState(
  store: GraphStore,
  selection: string,
  state: "managed" | "paused",
  actor: string,
): Promise<DeviceView | readonly DeviceView[]> {
  if (!isSelector(selection))
    return deviceView(store, await recordState(store, await findDevice(store, selection), state, actor));
  const updated: DeviceRecord[] = [];
  for (const device of await findDevices(store, [selection]))
    updated.push(await recordState(store, device, state, actor));
  return deviceViews(store, updated);
}

async function recordState(
  store: GraphStore,
  device: DeviceRecord,
  state: DeviceRecord["state"],
  actor: string,
): Promise<DeviceRecord> {
  const set = state === "removed" ? { state, removedAfter: await store.currentRevision() } : { state };
  // The key is random because a pause after a resume is a new journal record.
  if (device.state !== state)
    await store.updateDevice({ id: device.id, set, actor, key: `${device.id}/${state}/${randomUUID()}` });
  return { ...device, state };
}

/** Updates run one at a time, because each merges into the result of the previous one. */
export function metadataUpdater(store: GraphStore) {
  const updates = createMutex();
  return (
    selection: string,
    change: MetadataRequest,
    actor: string,
  ): Promise<{ readonly devices: readonly DeviceView[]; readonly changes: readonly string[] }> =>
    updates.run(async () => {
      const updated: DeviceRecord[] = [];
      const changes: string[] = [];
      for (const device of await findDevices(store, [selection])) {
        const after = await updateMetadata(store, device, change as MetadataChange, actor);
        updated.push(after);
        changes.push(...metadataChanges(device, after));
      }
      return { devices: await deviceViews(store, updated), changes };
    });
}

/** Writes a journal record only if something changes. */
export async function updateMetadata(
  store: GraphStore,
  device: DeviceRecord,
  change: MetadataChange,
  actor: string,
): Promise<DeviceRecord> {
  const set = changedMetadata(device, change);
  if (!isDeepStrictEqual(set, changedMetadata(device, {})))
    await store.updateDevice({ id: device.id, set, actor, key: `${device.id}/metadata/${randomUUID()}` });
  return { ...device, ...set };
}
