import type { PlanApproval, PlanDetail, PlanOutcome, PlanSummary } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { ApprovalView, OutcomeView, PlanView } from "../../../graph/reads.ts";
import { givenApprovals, approverNames } from "../../../graph/reads/plan-reads.ts";
import { type Needs, describeProgress } from "../../../plan/approval/approvals.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { plannedStart } from "../calendars/planned-start.ts";
import { heldFor } from "../calendars/schedule-views.ts";
import { notChecked } from "./known-blockers.ts";
import { planPeople } from "../../base/stored/plan-credit.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { sourceOf } from "../../../contract/decision-source.ts";
import { REASON_CODES, type Reason, deviceOf, deviceReason, reasonsLine } from "../../../plan/review/reason.ts";
import { awaitsCarriedApprovals, mayBeCarried } from "./lifecycle/plan-questions.ts";
import { mayStart, obstacleText } from "./start-gate.ts";
import { passesByItself } from "../../../plan/lifecycle/lasting-approvals.ts";
import { planWindow } from "../../base/stored/stored-plan.ts";
import type { GoalContext } from "./staleness/changed-goals.ts";
import { UNGUARDED_WRITE } from "../../../plan/text/device-limits.ts";

export async function planSummary(context: GoalContext, view: PlanView): Promise<PlanSummary> {
  const { store } = context;
  const { plan, state, opened, latest } = view;
  const { devices, commit, window, ...subject } = await planSubject(context, plan);
  return {
    plan: plan.plan,
    ...subject,
    ...(await planPeople(context, plan)),
    devices: devices.slice(0, 20),
    deviceCount: devices.length,
    digest: plan.digest,
    direction: plan.direction,
    policy: plan.policy,
    author: plan.author,
    agent: plan.agent,
    approvers: approverNames(await store.approvals(plan.plan)),
    commit: commit?.link,
    state,
    opened,
    since: latest.time,
    operations: plan.operations,
    proposal: plan.proposal,
    follows: plan.follows,
    followsAs: plan.followsAs,
    isProcedure: plan.isProcedure,
    stepOf: plan.step?.procedure,
    ...(await presentReasons(store, view)),
    revision: latest.revision,
    waitsFor: await waitsFor(context, view),
    ...(await plannedStart(store, view, window)),
  };
}

/** Recovery can resolve a device after its plan has ended. The reason then names the later outcome. */
export async function presentReasons(
  store: GraphStore,
  view: PlanView,
): Promise<Pick<PlanSummary, "reason" | "reasons">> {
  const stored = { reason: view.latest.reason, reasons: stateReasons(view) };
  const wasUnresolved = ({ code, remedy }: Reason): boolean => code === "unfinished" && remedy !== undefined;
  if (stored.reasons?.some(wasUnresolved) !== true) return stored;
  const outcomes = await planOutcomes(store, await store.outcomes(view.plan.plan));
  const resolved = outcomes.filter(({ kind }) => kind !== "unknown" && kind !== "compensation-refused");
  const reasons = stored.reasons.map((reason) => {
    const outcome = wasUnresolved(reason) ? resolved.find(({ name }) => name === deviceOf(reason)) : undefined;
    return outcome === undefined
      ? reason
      : deviceReason("unfinished", outcome.name, `${outcome.name} ended ${outcome.kind}`);
  });
  return reasons.every((each, at) => each === stored.reasons?.[at])
    ? stored
    : { reason: reasonsLine(reasons), reasons };
}

/** A reason that was stored only as a sentence stays whole, and gets the plan's state as its code. */
export function stateReasons({ plan, state, latest }: PlanView): readonly Reason[] | undefined {
  if (latest.reason === undefined) return undefined;
  const code = REASON_CODES.find((each) => each === state) ?? "other";
  const reasons = latest.reasons ?? [{ code, message: latest.reason }];
  return reasons.map((each) => ({ ...each, subject: each.subject ?? { kind: "plan", name: plan.plan } }));
}

/** The missing approvals, or the start of a held plan. */
export async function waitsFor(context: GoalContext, view: PlanView): Promise<string | undefined> {
  const { store } = context;
  const { plan, state } = view;
  if (state === PlanState.held)
    return awaitedStart(context, view).catch((error: unknown) => reasonsLine(notChecked(error)));
  if (state !== PlanState.waiting) return undefined;
  if (await awaitsCarriedApprovals(store, view))
    return `the approvals of plan ${plan.follows ?? ""}, which Tenure is transferring`;
  const needs: Needs = plan.approval ?? { approvals: 1 };
  const given =
    needs.approvals === 1 && needs.teams === undefined ? [] : givenApprovals(await store.approvals(plan.plan));
  return describeProgress(needs, given);
}

async function awaitedStart(context: GoalContext, view: PlanView): Promise<string> {
  const { at = 0, start } = await planWindow(context.store, view.plan.plan);
  const isDue = start === "automatic" && at <= Date.now() && (await mayBeCarried(context.store, view));
  const verdict = isDue ? await mayStart(context, view, { trigger: "schedule" }) : undefined;
  if (verdict?.kind === "wait" && passesByItself(verdict.reason.code)) return obstacleText(verdict.reason);
  return heldFor(context, view);
}

export function planApproval(view: ApprovalView): PlanApproval {
  return view.kind === "approval"
    ? {
        kind: "approval",
        actor: view.approver,
        what: view.at !== undefined ? "approve, scheduled" : view.hold === "hold" ? "approve, hold" : "approve",
        message: view.comment,
        time: view.time,
        teamsOnly: view.teamsOnly && view.groups,
        carry: view.carry,
        carriedFrom: view.carriedFrom,
        ...sourceOf(view),
      }
    : {
        kind: "refusal",
        actor: view.actor,
        what: view.what,
        message: view.message,
        time: view.time,
        ...sourceOf(view),
      };
}

export function planRejection({ state, latest }: PlanView): PlanDetail["rejection"] {
  if (state !== PlanState.rejected || latest.actor === undefined) return undefined;
  return { actor: latest.actor, time: latest.time, ...sourceOf(latest) };
}

export async function planOutcomes(
  store: GraphStore,
  outcomes: readonly OutcomeView[],
): Promise<readonly PlanOutcome[]> {
  return Promise.all(
    outcomes.map(async ({ device, outcome }) => {
      const { kind, message, reason, observation, differences, undo, test, rejected, state } = outcome;
      // The device's page states this one.
      const warnings = (outcome.warnings ?? []).filter((text) => text !== UNGUARDED_WRITE);
      return {
        device,
        name: (await store.device(device))?.name ?? device,
        kind,
        message,
        reason,
        observation,
        differences,
        ...(undo && { undo }),
        ...(state && { state }),
        ...(warnings.length === 0 ? {} : { warnings }),
        ...(rejected === true ? { rejected } : {}),
        ...(test === undefined ? {} : { test }),
      };
    }),
  );
}
