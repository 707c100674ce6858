/** Records a device after a contact. */
import type { InventoryControl } from "../../../contract/activities/inventory.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { type MetadataChange, changedMetadata } from "../../../model/device-metadata.ts";
import type { ServerContext } from "../server-context.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { noteChangedDevice } from "./lifecycle/replacement.ts";
import { endWaivedSaves } from "../transactions/save-state.ts";
import { updateIfPossible } from "../dialects/update-dialect.ts";

export function inventorySteps(context: ServerContext): InventoryControl {
  const { store } = context;
  return {
    async recordDevice(request) {
      const { submission: key, actor, device } = request;
      const change =
        request.metadataChange === undefined
          ? undefined
          : (JSON.parse(await context.read(request.metadataChange)) as MetadataChange);
      const present = await store.device(device.id);
      const set = { ...recordedFields(request), ...(change && changedMetadata(present ?? {}, change)) };
      if (present !== undefined) await noteChangedDevice(store, present, set);
      if (present === undefined)
        await store.putDevice({
          device: { ...set, ...request.metadata, providerConfig: undefined, state: "managed" },
          actor,
          key,
        });
      else {
        await store.updateDevice({ id: device.id, set, actor, key });
        await endWaivedSaves(context, device.id);
      }
      await updateIfPossible(context, device.id);
    },

    async deviceReference({ device }) {
      await updateIfPossible(context, device);
      const record = await context.device(device);
      // A read may have waited for the lock while the device was decommissioned.
      if (record.state === "removed") throw new RefusedError(`device ${record.name} was removed`, []);
      return context.referenceOf(record);
    },
  };
}

/** Field by field: a payload drops undefined values, which must clear a setting, and may carry more than is stored. */
function recordedFields({
  device,
  ...contact
}: Parameters<InventoryControl["recordDevice"]>[0]): Omit<DeviceRecord, "providerConfig" | "state"> {
  return {
    id: device.id,
    name: device.name,
    provider: device.provider,
    host: device.host,
    port: device.port,
    credentials: device.credentials,
    hostKey: device.hostKey,
    ssh: device.ssh,
    tls: device.tls,
    providerOptions: device.providerOptions,
    timeouts: device.timeouts,
    site: device.site,
    save: device.save,
    tracing: device.tracing,
    commitClass: device.commitClass,
    moduleSet: device.moduleSet,
    announcement: device.announcement,
    profile: contact.named,
    chosenProfile: contact.profile,
    profileFor: contact.profileFor,
    givenModules: contact.modules,
    moduleSelection: contact.selection,
    discovery: contact.discovery,
    downloads: contact.downloads,
  };
}
