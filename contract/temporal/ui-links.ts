/** Pages of Temporal's UI. */
import { PlanState } from "../plan-state.ts";
import { WorkflowName } from "../workflows.ts";
import { TaskQueue } from "./task-queue.ts";
import { scoped } from "./temporal-scope.ts";

export function workflowPath(namespace: string, id: string): string {
  return `${listPath(namespace)}/${encodeURIComponent(id)}`;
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
