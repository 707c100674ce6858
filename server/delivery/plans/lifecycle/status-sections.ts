/** What `tenure status` shows of the changes that are not applied yet. */
import type { OwedView, SpoiledView } from "../../../../contract/api/system/views.ts";
import { PlanState, stateWord } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { type ChangePlan, currentPlan, isApproved, isUndecided } from "../../../../plan/lifecycle/change.ts";
import { type LateDevice, lateDevices, untilText } from "../../../../plan/lifecycle/late-devices.ts";
import { awaitedTurn } from "../../../../plan/lifecycle/rollout-turns.ts";
import { statusOf } from "../../../../plan/lifecycle/status.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { findPlan } from "../find-plan.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { waitsFor } from "../plan-views.ts";
import type { ChangeReader } from "./change-views.ts";
import type { ObservedChange } from "./situation.ts";
import { unfinishedChanges } from "./unfinished-changes.ts";

export interface StatusSections {
  /** The partial plans whose other devices catch up by themselves. */
  readonly pending: readonly PlanView[];
  /** The plans that have run, and need attention. */
  readonly failed: readonly PlanView[];
  /** The other approved changes that cannot be applied as they were approved. */
  readonly spoiled: readonly SpoiledView[];
  readonly owed: readonly OwedView[];
}

const HAS_RUN: ReadonlySet<PlanState> = new Set([PlanState.failed, PlanState.aborted, PlanState.partial]);

export async function statusSections(context: RequestContext, read: ChangeReader): Promise<StatusSections> {
  const sections = { pending: [] as PlanView[], failed: [] as PlanView[], spoiled: [] as SpoiledView[] };
  const owed: OwedView[] = [];
  for (const observed of await unfinishedChanges(context, read)) {
    const { change, situation } = observed;
    const { id, state } = currentPlan(change);
    const { status } = statusOf(change, situation);
    if (state === PlanState.partial && (status === "pending" || situation.shortfall !== undefined))
      sections.pending.push(await findPlan(context.store, id));
    if (status === "needs-attention" && HAS_RUN.has(state)) sections.failed.push(await findPlan(context.store, id));
    sections.spoiled.push(...spoiledViews(observed));
    for (const plan of change.plans) owed.push(...(await owedViews(context, observed, plan)));
  }
  return { ...sections, owed };
}

function spoiledViews({ change, situation }: ObservedChange): readonly SpoiledView[] {
  const ofLateDevices = change.plans.filter((plan) => plan.lateDevice !== undefined && isUndecided(plan));
  const views = ofLateDevices.flatMap(({ id, facts }) => (facts.spoiled ? { plan: id, message: facts.spoiled } : []));
  const { id, state, facts } = currentPlan(change);
  const { status, reason } = statusOf(change, situation);
  // A halted procedure has a section of its own.
  if (reason === undefined || HAS_RUN.has(state) || state === PlanState.applying) return views;
  const needsPerson = status === "needs-attention" || status === "needs-approval" || status === "pending";
  const isNews = isApproved(change) || facts.interrupted !== undefined;
  return needsPerson && isNews ? [{ plan: id, message: reason }, ...views] : views;
}

async function owedViews(
  context: RequestContext,
  observed: ObservedChange,
  partial: ChangePlan,
): Promise<readonly OwedView[]> {
  const views: OwedView[] = [];
  for (const device of lateDevices(observed.change, partial, observed.situation)) {
    const { title } = await planSubject(context, (await findPlan(context.store, partial.id)).plan);
    const progress = await progressOf(context, observed, partial, device);
    views.push({ device: device.name, plan: partial.id, title, ...progress });
  }
  return views;
}

export async function progressOf(
  context: RequestContext,
  { change, situation }: ObservedChange,
  partial: ChangePlan,
  { id, catchUp }: LateDevice,
): Promise<Pick<OwedView, "state" | "message">> {
  switch (catchUp.kind) {
    case "due": {
      if (situation.shortfall !== undefined)
        return {
          state: "blocked",
          message: `needs an approval: ${situation.shortfall}. Run: tenure plan show ${partial.id}`,
        };
      const obstacle = situation.obstacles?.get(id);
      const message =
        obstacle === undefined
          ? `gets it when it answers${untilText(partial, context.timeZone)}`
          : `waits: ${obstacle}`;
      return { state: "waiting", message };
    }
    case "under-way": {
      const { plan } = catchUp;
      const awaited =
        plan.state === PlanState.waiting
          ? awaitedTurn(change, partial, plan, situation)
          : await waitsFor(context, await findPlan(context.store, plan.id));
      const message = `plan ${plan.id} is ${stateWord(plan.state)}`;
      return { state: "waiting", message: awaited === undefined ? message : `${message} for ${awaited}` };
    }
    case "needs-approval":
      return { state: "blocked", message: `needs an approval. Run: tenure plan show ${catchUp.plan.id}` };
    case "expired":
    case "blocked":
      return { state: catchUp.kind, message: `${catchUp.message}. Run: ${catchUp.remedy}` };
  }
}
