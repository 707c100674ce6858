/** Links into Temporal's UI. Undefined if its address is not configured. */
import { scoped } from "../../../contract/temporal/temporal-scope.ts";
import { failedPlansPath, summaryPath, workflowPath, workflowRunsPath } from "../../../contract/temporal/ui-links.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

/** Falls back to the timeline if Temporal does not name the workflow's run. */
export async function summaryUrl(context: RequestContext, id: string): Promise<string | undefined> {
  const { temporal, scope } = context;
  const runId = temporal.ui === undefined ? undefined : await temporal.runId(id);
  if (runId === undefined) return timelineUrl(context, id);
  return below(temporal.ui, summaryPath(temporal.namespace, scoped(scope, id), runId));
}

export function timelineUrl({ temporal, scope }: RequestContext, id: string): string | undefined {
  return below(temporal.ui, workflowPath(temporal.namespace, scoped(scope, id)));
}

export function workflowRunsUrl({ temporal, scope }: RequestContext, id: string): string | undefined {
  return below(temporal.ui, workflowRunsPath(temporal.namespace, scoped(scope, id)));
}

export function failedPlansUrl({ temporal, scope }: RequestContext): string | undefined {
  return below(temporal.ui, failedPlansPath(temporal.namespace, scope));
}

function below(ui: string | undefined, path: string): string | undefined {
  return ui === undefined ? undefined : ui.replace(/\/$/u, "") + path;
}
