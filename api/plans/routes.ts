import type { FastifyInstance, FastifyRequest } from "fastify";
import { approvePlan, decide, issueApprovalSignal } from "../../server/delivery/plans/decisions/decide.ts";
import { inbox } from "../../server/delivery/plans/decisions/inbox.ts";
import { planActions } from "../../server/delivery/plans/decisions/plan-actions.ts";
import { findPlan, watchPlan } from "../../server/delivery/plans/find-plan.ts";
import { refreshPlan } from "../../server/delivery/plans/follow-ups/refresh-plan.ts";
import { retryPlan } from "../../server/delivery/plans/follow-ups/retry-plan.ts";
import { revertPlan } from "../../server/delivery/plans/follow-ups/revert-plan.ts";
import { changeTimeline } from "../../server/delivery/plans/lifecycle/timeline.ts";
import { countPlans, listPlans } from "../../server/delivery/plans/list-plans.ts";
import { planDetail, prepareLargePlans } from "../../server/delivery/plans/plan-detail.ts";
import { progressOf } from "../../server/delivery/plans/plan-progress.ts";
import { planListOrders, reviewPage } from "../../server/delivery/plans/plan-review.ts";
import { plannedObservation, renderDrift, renderPlan } from "../../server/delivery/plans/render-plan.ts";
import { startDriftPlan } from "../../server/delivery/plans/start-plan.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";
import { isUser } from "../../server/base/identity/caller.ts";
import { shownContent } from "../../server/intent/history/shown-document.ts";
import { readsLiterals } from "../../server/delivery/scopes/literal-access.ts";
import { callerOf, requestSource } from "../identity/caller.ts";
import type { DecisionSource } from "../../contract/decision-source.ts";
import { liftHold } from "../../server/delivery/plans/holds/holds.ts";
import type { CiService } from "../../server/integrations/ci/ci-service.ts";
import { inStatedWindow, whyNeedsWindow } from "../../server/integrations/ci/terms/stated-window.ts";
import { grantException } from "../../server/delivery/calendars/exceptions.ts";
import { continueProcedure } from "../../server/delivery/procedures/continue-procedure.ts";
import { submitProcedure } from "../../server/delivery/procedures/start-procedure.ts";
import { cancelUnrecorded } from "../../server/delivery/plans/unrecorded-plans.ts";

export function addPlanRoutes(app: FastifyInstance, context: RequestContext, ci: CiService): void {
  const { store } = context;
  const source = (request: FastifyRequest): DecisionSource => requestSource(request, store.users);
  app.addHook("onListen", () => prepareLargePlans(context));

  route(app, "GET /v1/plans", ({ query, request }) => listPlans(context, query, callerOf(request)));
  route(app, "GET /v1/plan-count", async ({ query }) => ({ total: await countPlans(context, query.device) }));
  route(app, "GET /v1/inbox", ({ actor, request }) =>
    inbox(context, { approver: actor, isUser: isUser(callerOf(request)), ...source(request) }),
  );
  route(app, "GET /v1/plans/:plan", async ({ params, query }) =>
    planDetail(context, await watchPlan(context, params.plan, query)),
  );
  route(app, "GET /v1/plans/:plan/actions", async ({ params, actor, request }) => {
    const view = await findPlan(store, params.plan);
    const actions = await planActions(context, view, { caller: callerOf(request), actor, ...source(request) });
    return { ...actions, needsWindow: await whyNeedsWindow(context, await ci.jobs(), view) };
  });
  route(app, "GET /v1/plans/:plan/timeline", async ({ params }) =>
    changeTimeline(context, await findPlan(store, params.plan)),
  );
  route(app, "GET /v1/plans/:plan/progress", async ({ params, query }) =>
    progressOf(context, await watchPlan(context, params.plan, query)),
  );
  route(app, "GET /v1/plans/:plan/list-orders", ({ params }) => planListOrders(context, params.plan));
  route(app, "GET /v1/plans/:plan/review", ({ params, query }) => reviewPage(context, params.plan, query));
  route(app, "GET /v1/plans/:plan/as/:form", ({ params }) => renderPlan(context, params.plan, params.form));
  route(app, "GET /v1/devices/:device/drift/:digest/commands", ({ params }) =>
    renderDrift(context, params.device, params.digest),
  );
  route(app, "GET /v1/plans/:plan/observations/:device", async ({ params, request }) =>
    shownContent(
      context,
      await plannedObservation(store, params.plan, params.device),
      await readsLiterals(store, callerOf(request)),
    ),
  );

  route(app, "POST /v1/plans", ({ body, actor }) => startDriftPlan(context, body, actor));
  route(app, "POST /v1/procedures", ({ body, actor }) => submitProcedure(context, body, actor));
  route(app, "POST /v1/plans/:plan/continue", ({ params, body, actor, request }) => {
    const back = body.back === true || undefined;
    request.audit = { detail: `direction: ${back ? "back" : "forward"}` };
    return continueProcedure(context, params.plan, { actor, back }, body.step);
  });
  route(app, "POST /v1/plans/:plan/refresh", ({ params, body, actor, request }) =>
    refreshPlan(context, params.plan, body, { actor, caller: callerOf(request) }),
  );
  route(app, "POST /v1/plans/:plan/revert", ({ params, body, actor, request }) =>
    revertPlan(context, params.plan, body, { actor, caller: callerOf(request) }),
  );
  route(app, "POST /v1/plans/:plan/retry", ({ params, body, actor }) => retryPlan(context, params.plan, body, actor));

  route(app, "POST /v1/plans/:plan/approve", async ({ params, body, actor, request }) => {
    const approval = await inStatedWindow(context, await ci.jobs(), params.plan, body);
    return approvePlan(context, params.plan, approval, { approver: actor, ...source(request) });
  });
  route(app, "POST /v1/plans/:plan/approval-signal", async ({ params, body, actor, request }) => {
    const approval = await inStatedWindow(context, await ci.jobs(), params.plan, body);
    return issueApprovalSignal(context, params.plan, approval, { approver: actor, ...source(request) });
  });
  route(app, "POST /v1/plans/:plan/apply", ({ params, body: { comment, waitForDevices }, actor }) =>
    decide(context, params.plan, { name: "apply", args: { actor, comment, waitForDevicesMs: waitForDevices } }),
  );
  route(app, "POST /v1/plans/:plan/reject", ({ params, body: { comment }, actor, request }) =>
    decide(context, params.plan, { name: "reject", args: { actor, comment, ...source(request) } }),
  );
  route(app, "POST /v1/plans/:plan/lift", ({ params, body: { comment }, actor }) =>
    liftHold(context.store, params.plan, { actor, comment }),
  );
  route(app, "POST /v1/plans/:plan/except", ({ params, body: { reason }, actor, request }) =>
    grantException(context, params.plan, { actor, caller: callerOf(request), reason }),
  );
  route(app, "POST /v1/plans/:plan/cancel", async ({ params, body: { comment }, actor }) => {
    const args = { actor, comment };
    return (
      (await cancelUnrecorded(context, params.plan, args)) ?? decide(context, params.plan, { name: "cancel", args })
    );
  });
}
