import type { Client, WorkflowExecutionDescription } from "@temporalio/client";
import { optionalTsToMs } from "@temporalio/common";
import type { RetriedStep } from "../../contract/api.ts";

/** TASK_QUEUE_TYPE_ACTIVITY of Temporal's API. */
const ACTIVITY_TASKS = 2;
/** PENDING_ACTIVITY_STATE_SCHEDULED. */
const SCHEDULED = 1;
const NOTABLE_WAIT_MS = 5000;

/** Whether a worker asked this queue for activities in the last five minutes. */
export async function hasPollers(client: Client, name: string): Promise<boolean> {
  const { pollers } = await client.workflowService.describeTaskQueue({
    namespace: client.options.namespace,
    taskQueue: { name },
    taskQueueType: ACTIVITY_TASKS,
  });
  return pollers.length > 0;
}

/** One step for each queue on which activities of the workflow wait and no worker polls. */
export async function unservedSteps(
  client: Client,
  { pendingActivities }: WorkflowExecutionDescription["raw"],
  now: number = Date.now(),
): Promise<readonly RetriedStep[]> {
  const waiting = (pendingActivities ?? []).filter(
    ({ state, scheduledTime }) =>
      Number(state) === SCHEDULED && now - (optionalTsToMs(scheduledTime) ?? 0) > NOTABLE_WAIT_MS,
  );
  const steps: RetriedStep[] = [];
  for (const queue of new Set(waiting.flatMap(({ activityOptions }) => activityOptions?.taskQueue?.name ?? []))) {
    if (!(await hasPollers(client, queue)))
      steps.push({ step: `dispatch to ${queue}`, message: "no worker is running" });
  }
  return steps;
}
