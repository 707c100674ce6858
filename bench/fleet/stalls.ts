/** A lost task costs its whole time-out and no CPU, and only Temporal's histories show it. */
import { withClient } from "../../runtime/temporal/with-client.ts";

/** One line for each time-out and each repeated activity. */
export function lostTasks(address: string): Promise<readonly string[]> {
  return withClient(
    { address },
    async ({ workflow }) => {
      const lines: string[] = [];
      for await (const { workflowId, runId } of workflow.list()) {
        for (const event of (await workflow.getHandle(workflowId, runId).fetchHistory()).events ?? []) {
          const { workflowTaskTimedOutEventAttributes: task, activityTaskTimedOutEventAttributes: activity } = event;
          const retried = event.activityTaskStartedEventAttributes?.lastFailure;
          const loss =
            (task && `a workflow task timed out ${Number(task.startedEventId) > 0 ? "on a worker" : "in its queue"}`) ??
            activity?.failure?.message ??
            (retried && `an activity was repeated after: ${retried.message ?? ""}`);
          const time = new Date(1000 * Number(event.eventTime?.seconds)).toISOString();
          if (typeof loss === "string") lines.push(`${time} ${workflowId}: ${loss}`);
        }
      }
      return lines.sort();
    },
    300_000,
  );
}
