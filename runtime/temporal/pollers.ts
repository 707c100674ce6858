import type { Client, WorkflowExecutionDescription } from "@temporalio/client";
import proto from "@temporalio/proto";
import type { RetriedStep } from "../../contract/api/common.ts";

const { PendingActivityState, TaskQueueType } = proto.temporal.api.enums.v1;
const NOTABLE_WAIT_MS = 5000;

/** Whether a worker asked this queue for activities in the last five minutes. */
export async function hasPollers(client: Client, name: string): Promise<boolean> {
  const { pollers } = await client.workflowService.describeTaskQueue({
    namespace: client.options.namespace,
    taskQueue: { name },
    taskQueueType: TaskQueueType.TASK_QUEUE_TYPE_ACTIVITY,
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
      state === PendingActivityState.PENDING_ACTIVITY_STATE_SCHEDULED &&
      now - Number(scheduledTime?.seconds ?? 0) * 1000 > NOTABLE_WAIT_MS,
  );
  const steps: RetriedStep[] = [];
  for (const queue of new Set(waiting.flatMap(({ activityOptions }) => activityOptions?.taskQueue?.name ?? []))) {
    if (!(await hasPollers(client, queue)))
      steps.push({ step: `dispatch to ${queue}`, message: "no worker is running" });
  }
  return steps;
}
