/** Gives the plan of a step the approvals of its procedure, if its change is the reviewed one. Safe to repeat. */
import { sourceOf } from "../../../../contract/decision-source.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { isStoreError } from "../../../../graph/store-error.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ApprovalWindow } from "../../../../plan/approval/approval-window.ts";
import { type StepLink, isUndoDue } from "../../../../plan/procedure/steps.ts";
import { reasonsLine } from "../../../../plan/review/reason.ts";
import { stepParts } from "../../plans/carry/change-parts.ts";
import type { ChangeParts } from "../../plans/carry/compare-changes.ts";
import { explainedDifferences } from "../../plans/carry/explain-differences.ts";
import { presentApprovals } from "../../plans/decisions/approver-standing.ts";
import { planWindow } from "../../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { reviewedDigest } from "../../../base/stored/stored-procedure.ts";
import { runOfStep } from "./procedure-run.ts";
import { recordFact } from "../../../../graph/plans/plan-facts.ts";
import { type Approval, approvalsOf } from "../../plans/lifecycle/read-change.ts";

export async function approveStep(context: ServerContext, plan: string): Promise<ApprovalWindow | undefined> {
  const { store } = context;
  const view = await store.plan(plan);
  const link = view?.plan.step;
  if (view === undefined || link === undefined) return undefined;
  const obstacle = view.state === PlanState.waiting ? await carryApprovals(context, view, link) : undefined;
  if ((await store.plan(plan))?.state === PlanState.applying) return planWindow(store, plan);
  const reason = obstacle ?? "it needs further approvals";
  await recordFact(
    store,
    plan,
    "Spoiled",
    `the approvals of procedure ${link.procedure} do not cover this step: ${reason}`,
  );
  return undefined;
}

/** How the plan with header `now` differs from the reviewed preview. */
export async function stepDifferences(
  context: ServerContext,
  reviewed: string,
  now: string,
  compared: (parts: ChangeParts) => ChangeParts = (parts) => parts,
): Promise<readonly string[]> {
  const approved = await stepParts(context, reviewed);
  return explainedDifferences(context, compared(approved), compared(await stepParts(context, now)));
}

/** A changed policy does not stop an undo whose approvals still meet it. The store checks that they do. */
function withoutRequirement(parts: ChangeParts): ChangeParts {
  const terms = [...parts.common].filter(([name]) => name !== "approval" && name !== "consent");
  return { ...parts, common: new Map(terms) };
}

/** Returns the obstacle, if there is one. */
async function carryApprovals(context: ServerContext, view: PlanView, link: StepLink): Promise<string | undefined> {
  const { store } = context;
  const run = await runOfStep(store, view.plan.plan, link);
  const reviewed = run && reviewedDigest(run.terms, link);
  if (run === undefined || reviewed === undefined) return "the procedure does not wait for this plan";
  const isUndo = isUndoDue(link, Date.now());
  const differences = await stepDifferences(
    context,
    reviewed,
    view.plan.digest,
    isUndo ? withoutRequirement : undefined,
  );
  if (differences.length > 0) return differences.join("; ");
  const { approvals, lapsed } = isUndo
    ? { approvals: await approvalsOf(store, link.procedure), lapsed: [] }
    : await presentApprovals(context, run.view);
  if (lapsed.length > 0) return reasonsLine(lapsed);
  const { until } = await planWindow(store, link.procedure);
  const expires = until === undefined ? undefined : Math.max(until, link.undoUntil ?? 0);
  for (const approval of approvals) await repeatApproval(store, view, { ...approval, expires });
  return undefined;
}

/** A step may need fewer approvals than its procedure. The store refuses the others, and an expired one. */
async function repeatApproval(
  store: GraphStore,
  { plan: { plan, digest } }: PlanView,
  approval: Approval,
): Promise<void> {
  const { approver, comment, expires, groups, teamsOnly } = approval;
  const same = { approver, comment, expires, groups, teamsOnly, ...sourceOf(approval) };
  await store
    .recordApproval({
      ...same,
      plan,
      digest,
      hold: "start",
      carriedFrom: approval.plan,
      key: `approve/${plan}/${approver}`,
    })
    .catch((error: unknown) => {
      if (!isStoreError(error, "wrong-approver") && !isStoreError(error, "wrong-state")) throw error;
    });
}
