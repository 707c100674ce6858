/** Makes the plan of a calendar that Tenure writes for a person. */
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { newSubmission } from "../../base/new-id.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { startPut } from "../services/service-changes.ts";

export interface PlanRequest {
  readonly actor: string;
  readonly title: string;
  readonly comment: string | undefined;
  readonly ids?: ReturnType<typeof newSubmission>;
}

/** It is put without a directory, so no later put of a directory or commit misses its file. */
export function planCalendar(
  context: RequestContext,
  document: { readonly name: string },
  { actor, title, comment, ids = newSubmission() }: PlanRequest,
): Promise<StartedSubmission> {
  const files = [{ name: `calendar ${document.name}`, text: JSON.stringify(document, undefined, 2) }];
  return startPut(context, { files, mode: "plan", title, comment }, { actor, ids, commit: undefined });
}
