import type { SubmissionView } from "../../contract/api/changes/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { ApiError, api } from "./request.ts";

export type Finished = Extract<SubmissionView, { kind: "planned" | "compiled" }>;

/** A form waits for this, so that a refusal comes back to its filled fields. */
export async function finished({ submission }: StartedSubmission): Promise<Finished> {
  for (;;) {
    const view = await api.call("GET /v1/submissions/:submission", { params: { submission }, query: { wait: 20 } });
    if (view.kind === "failed") throw new ApiError(view.error);
    if (view.kind !== "running") return view;
  }
}
