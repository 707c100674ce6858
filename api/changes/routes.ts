import type { FastifyInstance } from "fastify";
import { forbidden } from "../../server/base/identity/caller.ts";
import { submitEdit } from "../../server/delivery/changes/edit.ts";
import { previewReview } from "../../server/delivery/changes/preview-review.ts";
import { submitRestore } from "../../server/delivery/changes/restore-version.ts";
import { submitRollback } from "../../server/delivery/changes/rollback.ts";
import { waitForSubmission } from "../../server/delivery/changes/submission-state.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";
import { submitDecommission } from "../../server/operations/devices/decommission.ts";
import { submitAgentPlan } from "../../server/integrations/agents/agent-plan.ts";
import { callerOf } from "../identity/caller.ts";

export function addChangeRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "POST /v1/edits", ({ body, actor }) => submitEdit(context, body, actor));
  route(app, "POST /v1/rollbacks", ({ body, actor }) => submitRollback(context, body, actor));
  route(app, "POST /v1/devices/:device/restore", ({ params, body, actor }) =>
    submitRestore(context, params.device, body, actor),
  );
  route(app, "POST /v1/decommissions", ({ body, actor }) => submitDecommission(context, body, actor));
  route(app, "POST /v1/agent-plans", ({ body, actor, request }) =>
    submitAgentPlan(context, body, actor, callerOf(request).agent),
  );
  route(app, "GET /v1/submissions/:submission", ({ params, query }) =>
    waitForSubmission(context, params.submission, query.wait),
  );
  route(app, "GET /v1/submissions/:submission/review", ({ params, query, request }) => {
    // The secrets in an agent's replies are looked up by plan, and a preview has none.
    if (callerOf(request).agent !== undefined) throw forbidden("an agent cannot read the review of a preview");
    return previewReview(context, params.submission, query);
  });
}
