/** Gives the task queues and workflow ids that a workflow names the scope of its own task queue. */
import { type WorkflowOutboundCallsInterceptor, workflowInfo } from "@temporalio/workflow";
import { scopeOf, scoped } from "../contract/temporal/temporal-scope.ts";

function inScope(name: string | null | undefined): string {
  const { taskQueue } = workflowInfo();
  return scoped(scopeOf(taskQueue), name ?? taskQueue);
}

export const scopeInterceptor: WorkflowOutboundCallsInterceptor = {
  scheduleActivity: ({ options, ...input }, next) =>
    next({ ...input, options: { ...options, taskQueue: inScope(options.taskQueue) } }),
  startChildWorkflowExecution: ({ options, ...input }, next) =>
    next({
      ...input,
      options: { ...options, taskQueue: inScope(options.taskQueue), workflowId: inScope(options.workflowId) },
    }),
  signalWorkflow: ({ target, ...input }, next) => {
    if (target.type === "child")
      return next({ ...input, target: { ...target, childWorkflowId: inScope(target.childWorkflowId) } });
    const workflowExecution = { ...target.workflowExecution, workflowId: inScope(target.workflowExecution.workflowId) };
    return next({ ...input, target: { ...target, workflowExecution } });
  },
};
