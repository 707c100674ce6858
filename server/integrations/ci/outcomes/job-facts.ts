/** What the comment and the status say of an apply job. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { givenApprovals } from "../../../../graph/reads/plan-reads.ts";
import { awaitedWindow } from "../../../delivery/calendars/rollout-wait.ts";
import { supersededText } from "../../../delivery/commits/superseded.ts";
import { heldChangesOf } from "../../../delivery/plans/holds/held-changes.ts";
import { planOutcomes, presentReasons, waitsFor } from "../../../delivery/plans/plan-views.ts";
import { staleSummary } from "../../../delivery/plans/staleness/stale-summary.ts";
import type { CiContext } from "../ci-context.ts";
import type { PlanFacts } from "../report-text.ts";
import { procedureCommands } from "../../../delivery/procedures/continue-procedure.ts";
import { procedureStatus } from "../../../delivery/procedures/procedure-status.ts";
import { awaitsCarriedApprovals, awaitsReplacement } from "../../../delivery/plans/lifecycle/plan-questions.ts";

export async function planFacts(context: CiContext, view: PlanView, earlier: readonly PlanView[]): Promise<PlanFacts> {
  const { store } = context;
  const { plan, digest } = view.plan;
  const outcomes = await planOutcomes(store, await store.outcomes(plan));
  return {
    plan,
    digest,
    state: view.state,
    superseded: supersededText(store, view),
    ...(await presentReasons(store, view)),
    staleSummary: await staleSummary(store, view, { outcomes }),
    isPlannedAgain: (view.state === PlanState.stale && (await awaitsReplacement(store, view))) || undefined,
    revision: view.latest.revision,
    waitsFor: (await waitsFor(context, view)) ?? (await awaitedWindow(store, view)),
    approvers: givenApprovals(await store.approvals(plan)).map(({ approver }) => approver),
    // While a plan runs, a large one would be reported again for each device.
    outcomes:
      view.state === PlanState.applying
        ? []
        : outcomes.map(({ name, kind, message, reason, state }) => ({ name, kind, message, reason, state })),
    procedure: await procedureStatus(store, view),
    commands: view.plan.isProcedure && (await procedureCommands(store, view))?.map(({ command }) => command),
    earlier: earlier.map((each) => ({ plan: each.plan.plan, state: each.state })),
  };
}

/** A person refreshes a held plan to move its window. The old window is then no failure: the approval must name a new one. */
export async function holdFacts(context: CiContext, view: PlanView): Promise<Pick<PlanFacts, "held" | "needsWindow">> {
  if (view.state !== PlanState.waiting || (await awaitsCarriedApprovals(context.store, view))) return {};
  const [held] = await heldChangesOf(context, { view });
  if (held === undefined || view.plan.isAutomatic === true) return { held: held?.message };
  const [remaining] = await heldChangesOf(context, { view, condition: "start" });
  return remaining === undefined ? { needsWindow: true } : { held: remaining.message };
}
