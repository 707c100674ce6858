import type { WorkerOptions } from "@temporalio/worker";

/**
 * Each open poll of a frozen leader takes a task, and holds it for a heartbeat time-out. A device step has four attempts:
 * the running one and two more may be lost. The SDK ignores `maxConcurrentActivityTaskPolls`.
 */
export const LEADER_POLLS: Pick<WorkerOptions, "activityTaskPollerBehavior"> = {
  activityTaskPollerBehavior: { type: "simple-maximum", maximum: 2 },
};
