/** Activities that keep the record of a device. */
import type { GraphActivities } from "../../contract/activities.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { GraphContext } from "./graph-context.ts";

export function createInventoryActivities(
  context: GraphContext,
): Pick<GraphActivities, "recordDevice" | "deviceReference"> {
  return {
    async recordDevice({ submission, modules, named, device, actor, profile, profileFor }) {
      const present = await context.store.device(device.id);
      const found = { ...device, profile: named, chosenProfile: profile, profileFor, givenModules: modules };
      if (present === undefined) {
        const record: DeviceRecord = { ...found, providerConfig: undefined, tls: undefined, state: "managed" };
        await context.store.putDevice({ device: record, actor, key: submission });
      } else {
        await context.store.updateDevice({ id: device.id, set: found, actor, key: submission });
      }
    },

    async deviceReference({ device }): Promise<DeviceReference> {
      return context.referenceOf(await context.device(device));
    },
  };
}
