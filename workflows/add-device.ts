/** First contact with a device: host key, capabilities, YANG modules. Adding records the device; probing does not. */
import { proxyActivities, upsertSearchAttributes } from "@temporalio/workflow";
import type { DeviceContact, ProbeResult } from "../contract/activities/inventory.ts";
import { TaskQueue } from "../contract/task-queue.ts";
import type { AddDeviceInput, AddDeviceResult } from "../contract/workflows/inventory.ts";
import { graph, routeTo } from "./activity-proxies.ts";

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

export async function addDevice({ submission, actor, metadata, ...request }: AddDeviceInput): Promise<AddDeviceResult> {
  const { device, selection } = request;
  upsertSearchAttributes({ TenureDevice: [device.id], TenurePhase: ["contacting"] });
  const contact = await contactActivities(`contact ${device.name}`, device).contactDevice(request);
  await graph.recordDevice({
    ...contact,
    submission,
    actor,
    selection,
    metadata,
    modules: request.modules,
    named: device.profile,
  });
  return { device: contact.device, modules: contact.modules, profile: contact.profile };
}

export function probeDevice(input: AddDeviceInput): Promise<ProbeResult> {
  upsertSearchAttributes({ TenurePhase: ["probing"] });
  return contactActivities(`probe ${input.device.name}`, input.device).probeDevice(input);
}
