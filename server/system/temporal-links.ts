/** Links into Temporal's UI. Undefined if its address is not configured. */
import { scoped } from "../../contract/temporal/temporal-scope.ts";
import { failedPlansPath, workflowPath } from "../../contract/temporal/ui-links.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { RequestContext } from "../request-context.ts";

export function workflowUrl({ temporal, scope }: RequestContext, plan: string): string | undefined {
  return below(temporal.ui, workflowPath(temporal.namespace, scoped(scope, workflowId.planAndApply(plan))));
}

export function failedPlansUrl({ temporal, scope }: RequestContext): string | undefined {
  return below(temporal.ui, failedPlansPath(temporal.namespace, scope));
}

function below(ui: string | undefined, path: string): string | undefined {
  return ui === undefined ? undefined : ui.replace(/\/$/u, "") + path;
}
