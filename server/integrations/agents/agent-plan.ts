/** The only change that an agent can request: a marked plan that waits for approval. */
import { parseAllDocuments, visit } from "yaml";
import type { AgentPlanRequest } from "../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { putServices, removeService } from "../../operations/services/service-changes.ts";
import { NO_REFERENCES } from "../../intent/services/service-secrets.ts";
import { badRequest } from "../../base/request-error.ts";
import { submitEdit } from "../../delivery/changes/edit.ts";
import type { ChangeRequest } from "../../delivery/changes/start-change.ts";
import { submitFix } from "../../operations/compliance/fix-rule.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

export function submitAgentPlan(
  context: RequestContext,
  { change, comment, policy, at, until }: AgentPlanRequest,
  actor: string,
  agent = "unnamed",
): Promise<StartedSubmission> {
  const options: ChangeRequest["change"] = { mode: "plan", comment, policy, at, until, agent };
  switch (change.kind) {
    case "put": {
      refuseReferences(change.documents);
      const files = [{ name: "documents", text: change.documents }];
      // A repair would undo overrides that a person made on purpose.
      return putServices(context, { ...options, files, repair: false }, actor);
    }
    case "remove":
      return removeService(context, change.service, options, actor);
    case "edit":
      return submitEdit(context, { ...options, devices: change.devices, edit: change.edit }, actor);
    case "fix":
      return submitFix(context, change, { change: options, actor });
  }
}

/** Compiling refuses the references that it needs. One in an unused definition or a waiting resource would be read later. */
function refuseReferences(text: string): void {
  for (const document of parseAllDocuments(text))
    visit(document, {
      Scalar(_, { value }) {
        if (value === "secretRef") throw badRequest(NO_REFERENCES);
      },
    });
}
