/** `--wait-for-devices`, as the plan's own workflow shows it. */
import type { TransactionDevice } from "../../contract/workflows/transaction.ts";
import { workflowNow } from "../clock.ts";
import { pollDevice } from "../transaction/device-readiness.ts";
import { type PlanRun, nameOf, showPlan } from "./plan-run.ts";

/** The end of a wait that starts now; undefined if none was asked for. */
export function deviceDeadline({ waitForDevicesMs, window }: PlanRun): number | undefined {
  return waitForDevicesMs === undefined
    ? undefined
    : Math.min(workflowNow() + waitForDevicesMs, window.until ?? Infinity);
}

export async function awaitDevice(run: PlanRun, device: TransactionDevice, deadline: number): Promise<void> {
  run.awaited.set(device.device, deadline);
  showPlan(run);
  await pollDevice({ ...device, name: nameOf(run, device.device) }, deadline, () => run.cancelRequested);
  run.awaited.delete(device.device);
  showPlan(run);
}
