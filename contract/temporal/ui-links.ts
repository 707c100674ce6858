/** Pages of Temporal's UI. */
import { PlanState } from "../plan-state.ts";
import { WorkflowName } from "../workflows.ts";
import { TaskQueue } from "./task-queue.ts";
import { scoped } from "./temporal-scope.ts";

/** Opens the timeline of the workflow's newest run. */
export function workflowPath(namespace: string, id: string): string {
  return `${listPath(namespace)}/${encodeURIComponent(id)}`;
}

/** The tab User Metadata. The UI has no path to a tab without the id of a run. */
export function summaryPath(namespace: string, id: string, runId: string): string {
  return `${workflowPath(namespace, id)}/${encodeURIComponent(runId)}/user-metadata`;
}

/** Lists the runs of a workflow. */
export function workflowRunsPath(namespace: string, id: string): string {
  return `${listPath(namespace)}?query=${encodeURIComponent(`WorkflowId="${id}"`)}`;
}

/** An aborted or partial plan completes with its result, so its status in Temporal does not set it apart. */
export function failedPlansPath(namespace: string, scope: string): string {
  const phases = [PlanState.aborted, PlanState.partial, PlanState.failed].map((state) => `TenurePhase="${state}"`);
  const query = [
    `WorkflowType="${WorkflowName.planAndApply}"`,
    `TaskQueue="${scoped(scope, TaskQueue.workflows)}"`,
    `(${phases.join(" OR ")})`,
  ].join(" AND ");
  return `${listPath(namespace)}?query=${encodeURIComponent(query)}`;
}

function listPath(namespace: string): string {
  return `/namespaces/${encodeURIComponent(namespace)}/workflows`;
}
