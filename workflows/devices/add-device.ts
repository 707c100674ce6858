/** First contact with a device: host key, capabilities, YANG modules. Adding records the device; probing does not. */
import { proxyActivities, upsertSearchAttributes } from "@temporalio/workflow";
import type { DeviceContact, ProbeResult } from "../../contract/activities/inventory.ts";
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import type {
  AddDeviceInput,
  AddDeviceResult,
  AddDevicesInput,
  AddDevicesResult,
} from "../../contract/workflows/inventory.ts";
import { graph, routeTo } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { enableBatching } from "../fleet/batching.ts";
import { keywordList } from "../keyword-list.ts";
import { wasNotTried } from "../../contract/suspension.ts";
import { NOT_TRIED } from "../../contract/inventory-batches.ts";

/** Downloading a thousand modules takes far longer than a read. Each request has its own time-out. */
function contactActivities(summary: string, device: AddDeviceInput["device"]): DeviceContact {
  return proxyActivities<DeviceContact>({
    ...routeTo(TaskQueue.devices, device),
    startToCloseTimeout: "2 hours",
    heartbeatTimeout: "20 seconds",
    retry: { initialInterval: "1 second", maximumAttempts: 4 },
    summary,
    activityId: summary,
  });
}

export function addDevice(input: AddDeviceInput): Promise<AddDeviceResult> {
  upsertSearchAttributes({ TenureDevice: [input.device.id], TenurePhase: ["contacting"] });
  return contactAndRecord(input);
}

/** One batch of an inventory. A device that fails does not affect the others. */
export async function addDevices({ submission, actor, contacts }: AddDevicesInput): Promise<AddDevicesResult> {
  upsertSearchAttributes({
    TenureDevice: keywordList(contacts.map(({ device }) => device.id)),
    TenurePhase: ["contacting"],
  });
  enableBatching();
  const failures = contacts.map(async (contact) => {
    const device = contact.device.id;
    try {
      await contactAndRecord({ ...contact, actor, submission: `${submission}/${device}` });
      return [];
    } catch (error) {
      const { type, message, details } = failureText(error);
      if (wasNotTried(details)) return [{ device, code: "not-tried", message: NOT_TRIED }];
      return [{ device, code: type, message: cutText(message, 500) }];
    }
  });
  return { failures: (await Promise.all(failures)).flat() };
}

async function contactAndRecord({
  submission,
  actor,
  metadata,
  metadataChange,
  ...request
}: AddDeviceInput): Promise<AddDeviceResult> {
  const { device, selection } = request;
  const contact = await contactActivities(`contact ${device.name}`, device).contactDevice(request);
  await graph.recordDevice({
    ...contact,
    submission,
    actor,
    selection,
    metadata,
    metadataChange,
    modules: request.modules,
    named: device.profile,
  });
  return { device: contact.device, modules: contact.modules, profile: contact.profile };
}

export function probeDevice(input: AddDeviceInput): Promise<ProbeResult> {
  upsertSearchAttributes({ TenurePhase: ["probing"] });
  return contactActivities(`probe ${input.device.name}`, input.device).probeDevice(input);
}
