import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { PlanReviewPage } from "../../contract/api/plans/views.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { givenApprovals } from "../../graph/reads/plan-reads.ts";
import type { PlanView } from "../../graph/reads.ts";
import { groupsOf } from "../../plan/approval/approval-policy.ts";
import { isNeeded } from "../../plan/approval/approvals.ts";
import { findRows, parentsOf } from "../../plan/review/review-rows.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findPlan } from "../../server/plans/find-plan.ts";
import { legacyRoute } from "../http/route.ts";
import { planDetail, planLine } from "../../server/plans/plan-detail.ts";
import { pageOf } from "../../server/page.ts";
import { pageQuery } from "../../contract/api/common.ts";
import { isLarge, reviewOf } from "../../server/plans/review-cache.ts";
import { firstAuthor } from "../../server/plans/stored-plan.ts";
import { callerOf } from "../identity/caller.ts";

export function addReviewRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;
  const waitingPlans = async (): Promise<readonly PlanView[]> =>
    (await store.plans()).filter(({ state }) => state === PlanState.waiting);

  // Fills the caches after a restart. A damaged plan reports its error when it is opened.
  app.addHook("onListen", async () => {
    for (const view of await waitingPlans()) if (isLarge(view.plan)) await planDetail(context, view).catch(() => null);
  });

  legacyRoute(app, "GET /v1/inbox", {
    role: "approver",
    summary: "List the plans that need the caller's approval",
    handle: async ({ actor, request }): Promise<readonly PlanSummary[]> => {
      const isUser = ["token", "oidc"].includes(callerOf(request).credential.kind);
      const plans: PlanSummary[] = [];
      for (const view of await waitingPlans())
        if (await awaits(context, view, { approver: actor, isUser })) plans.push(await planLine(context, view));
      return plans;
    },
  });

  legacyRoute(app, "GET /v1/plans/:plan/review", {
    role: "viewer",
    summary: "Get one page of a plan's nested diff, with its warnings and totals",
    query: pageQuery.extend({ find: z.string().max(500).default("").describe("A device name, or text in a line") }),
    handle: async ({ params, query }): Promise<PlanReviewPage> => {
      const { digest } = (await findPlan(store, params.plan)).plan;
      const { blocks, rows: all, ...review } = await reviewOf(store, digest);
      const rows = query.find === "" ? all : findRows(blocks, query.find);
      return { ...review, ...pageOf(rows, query), digest, above: parentsOf(rows, query.offset) };
    },
  });
}

async function awaits(
  { store, approvalPolicy }: RequestContext,
  { plan }: PlanView,
  { approver, isUser }: { readonly approver: string; readonly isUser: boolean },
): Promise<boolean> {
  const requester = isUser ? await firstAuthor(store, plan) : plan.author;
  if (plan.approval?.author === "may-not-approve" && [plan.author, requester].includes(approver)) return false;
  const given = givenApprovals(await store.approvals(plan.plan));
  if (given.some((each) => each.approver === approver)) return false;
  const groups = approvalPolicy === undefined ? [] : groupsOf(approvalPolicy, approver);
  return isNeeded(plan.approval ?? { approvals: 1 }, given, { approver, groups });
}
