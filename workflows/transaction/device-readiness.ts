/**
 * `--wait-for-devices`: waits before preflight, without locks. The polling is done by activity retries, which add no
 * history events and show their last error in Temporal's UI.
 */
import {
  type ActivityOptions,
  ActivityCancellationType,
  CancellationScope,
  condition,
  proxyActivities,
} from "@temporalio/workflow";
import type { DeviceActivities, GraphActivities } from "../../contract/activities.ts";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { graph, routeTo } from "../activity-proxies.ts";
import { workflowNow } from "../clock.ts";
import type { NamedDevice } from "../../contract/workflows/fleet.ts";
import { named } from "../display/ui-text.ts";

const POLLING: ActivityOptions = {
  retry: { initialInterval: "1 second", maximumInterval: "15 seconds" },
  cancellationType: ActivityCancellationType.TRY_CANCEL,
};

/** Asks once. */
export function isReady(device: NamedDevice): Promise<boolean> {
  return probe(device, { retry: { maximumAttempts: 1 } });
}

/**
 * Returns when the device is ready, at the deadline, on a cancel, or on an error that waiting cannot fix, such as a
 * rejected login. Preflight then reports whatever is still wrong.
 */
export async function pollDevice(device: NamedDevice, deadline: number, isCancelled: () => boolean): Promise<void> {
  if (isCancelled() || deadline <= workflowNow()) return;
  const scope = new CancellationScope();
  let hasEnded = false;
  const polling = scope.run(() => probe(device, POLLING)).finally(() => (hasEnded = true));
  const timer = named(`wait for ${device.name} to be reachable and not paused`);
  await condition(() => isCancelled() || hasEnded, deadline - workflowNow(), timer);
  scope.cancel();
  await polling;
}

async function probe({ device, name, section, operations }: NamedDevice, attempts: ActivityOptions): Promise<boolean> {
  const options = (route: ActivityOptions, summary: string): ActivityOptions => ({
    ...route,
    ...attempts,
    summary,
    activityId: summary,
    // The device's own time-outs end an attempt.
    startToCloseTimeout: "1 hour",
    heartbeatTimeout: "30 seconds",
  });
  try {
    if (operations > 0)
      await proxyActivities<GraphActivities>(
        options({ taskQueue: TaskQueue.control }, `pause check of ${name}`),
      ).requireUnpaused({
        device,
        section,
      });
    const reference = await graph.deviceReference({ device });
    await proxyActivities<DeviceActivities>(
      options(routeTo(TaskQueue.devices, reference), `login to ${name}`),
    ).observeDevice({
      device: reference,
    });
    return true;
  } catch {
    return false;
  }
}
