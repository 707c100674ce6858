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
import { TaskQueue } from "../../contract/task-queue.ts";
import type { TransactionDevice } from "../../contract/workflows/transaction.ts";
import { graph } from "../activity-proxies.ts";
import { workflowNow } from "../clock.ts";
import { type PlanRun, nameOf, showPlan } from "./plan-run.ts";

/** The end of a wait that starts now; undefined if none was asked for. */
export function deviceDeadline({ waitForDevicesMs, window }: PlanRun): number | undefined {
  return waitForDevicesMs === undefined
    ? undefined
    : Math.min(workflowNow() + waitForDevicesMs, window.until ?? Infinity);
}

/** Asks once. */
export function isReady(run: PlanRun, device: TransactionDevice): Promise<boolean> {
  return probe(run, device, { maximumAttempts: 1 });
}

/**
 * Returns when the device is ready, at the deadline, on a cancel, or on an error that waiting cannot fix, such as a
 * rejected login. Preflight then reports whatever is still wrong.
 */
export async function awaitDevice(run: PlanRun, device: TransactionDevice, deadline: number): Promise<void> {
  if (run.cancelRequested || deadline <= workflowNow()) return;
  run.awaited.set(device.device, deadline);
  showPlan(run);
  const scope = new CancellationScope();
  const polling = scope
    .run(() => probe(run, device, { initialInterval: "1 second", maximumInterval: "15 seconds" }))
    .finally(() => run.awaited.delete(device.device));
  await condition(() => run.cancelRequested || !run.awaited.has(device.device), deadline - workflowNow());
  scope.cancel();
  await polling;
  showPlan(run);
}

async function probe(
  run: PlanRun,
  { device, section, operations }: TransactionDevice,
  retry: NonNullable<ActivityOptions["retry"]>,
): Promise<boolean> {
  const options = (taskQueue: string, summary: string): ActivityOptions => ({
    taskQueue,
    summary,
    activityId: summary,
    retry,
    // The device's own time-outs end an attempt.
    startToCloseTimeout: "1 hour",
    heartbeatTimeout: "30 seconds",
    cancellationType: ActivityCancellationType.TRY_CANCEL,
  });
  const name = nameOf(run, device);
  try {
    if (operations > 0)
      await proxyActivities<GraphActivities>(options(TaskQueue.control, `pause check of ${name}`)).requireUnpaused({
        device,
        section,
      });
    const reference = await graph.deviceReference({ device });
    await proxyActivities<DeviceActivities>(options(TaskQueue.devices, `login to ${name}`)).observeDevice({
      device: reference,
    });
    return true;
  } catch {
    return false;
  }
}
