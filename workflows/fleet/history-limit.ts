import { workflowInfo } from "@temporalio/workflow";

/** Temporal terminates a workflow at either limit. */
const MAX_EVENTS = 51_200;
const MAX_BYTES = 50 * 1024 * 1024;

function usedShare(): number {
  const { historyLength, historySize } = workflowInfo();
  return Math.max(historyLength / MAX_EVENTS, historySize / MAX_BYTES);
}

/** Time to start no further device and continue as new. */
export function isHistoryLong(): boolean {
  return usedShare() > 0.1;
}

/** Time to stop retrying the devices in progress. */
export function isHistoryFull(): boolean {
  return usedShare() > 0.6;
}
