/** Warns of the approved changes that a plan would spoil, because it writes to their devices first. */
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import { isWithin } from "../../../../model/path.ts";
import { overlap } from "../../../../plan/approval/node-changes.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { touchesDevices } from "../plan-footprint.ts";
import { supersededText } from "../../commits/superseded.ts";
import type { PlanParts } from "../../../base/stored/plan-scope.ts";
import { appliedDevices, planCommit, planParts, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { approvedHold, openHolds, unmetHolds } from "./holds.ts";
import { type HoldContext, changesOn } from "./planned-changes.ts";
import { inCreationOrder } from "../../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { writtenDevices } from "../../calendars/schedule.ts";
import { unresolvedPartialPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { heldFor } from "../../calendars/schedule-views.ts";
import { separateCommit } from "../../../base/stored/origins.ts";
import { lateDevicesOf, mayBeCarried } from "../lifecycle/plan-questions.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";

interface Writer extends PlanParts {
  /** Absent in a preview. */
  readonly plan?: string;
  /** The plans that these name need no warning. */
  readonly blockedBy: readonly Reason[];
  /** Nor do the plans that a preview would supersede. */
  readonly supersedes?: readonly string[];
}

export async function staleHoldWarnings(
  context: HoldContext & ZoneContext,
  writer: Writer,
): Promise<readonly string[]> {
  // The plan already says that documents are damaged.
  if (writer.blockedBy.some(({ code }) => code === "not-checked")) return [];
  const blocking = writer.blockedBy.map(({ subject }) => subject?.name);
  const skipped = new Set([writer.plan, ...blocking, ...(writer.supersedes ?? [])]);
  const warnings: string[] = [];
  for (const view of await waitingPlans(context.store)) {
    const { plan } = view.plan;
    const hasEnded = FINAL_PLAN_STATES.has(view.state) || supersededText(context.store, view) !== undefined;
    if (hasEnded || skipped.has(plan)) continue;
    const names = (await unlessPruned(staleDevices(context, view, writer))) ?? [];
    if (names.length === 0) continue;
    warnings.push(
      `plan ${plan} is scheduled for ${await heldFor(context, view)}, and cannot run as approved if this plan changes ${namesText(names)} first. ` +
        (await replanAdvice(context, view)),
    );
  }
  for (const view of await unresolvedPartialPlans(context.store)) {
    const names = (await unlessPruned(spoiledLateDevices(context, view, writer))) ?? [];
    if (names.length === 0) continue;
    warnings.push(
      `${namesText(names)}: this plan changes a part of the pending change of plan ${view.plan.plan}. ` +
        "The rest then needs a new approval",
    );
  }
  return warnings;
}

/** Also those whose hold was lifted, and per-device plans that have yet to reach a device with a calendar. */
async function waitingPlans(store: GraphStore): Promise<readonly PlanView[]> {
  const views = [...(await unmetHolds(store)), ...(await openHolds(store))].map(({ view }) => view);
  for (const view of await store.plans([PlanState.applying]))
    if (view.plan.policy === "per-device" && (await writtenDevices(store, view.plan)).length > 0) views.push(view);
  return inCreationOrder(views);
}

/** A plan that replaces all of the change spoils nothing: the device then no longer owes it. */
async function spoiledLateDevices(context: HoldContext, view: PlanView, writer: Writer): Promise<readonly string[]> {
  const { store } = context;
  const isOwn = (await store.planIndex()).descendants(view.plan.plan).some(({ plan }) => plan.plan === writer.plan);
  const parts = isOwn ? undefined : await planParts(store, view.plan);
  if (parts === undefined) return [];
  const names: string[] = [];
  for (const { id: device, name } of await lateDevicesOf(store, view)) {
    const own = await changesOn(context, writer, device);
    if (own.length === 0) continue;
    const owed = await changesOn(context, parts, device);
    const roots = new Set(own.map(({ path }) => path));
    const replaced = owed.filter(({ path }) => isWithin(path, roots));
    if (replaced.length > 0 && replaced.length < owed.length) names.push(name);
  }
  return names;
}

/** A refresh repeats the files of the held commit, and so would undo a later change to them, unless it is separate. */
async function replanAdvice({ store }: HoldContext, view: PlanView): Promise<string> {
  const commit = await planCommit(store, view.plan);
  const hold = await approvedHold(store, view);
  if (commit === undefined || hold === undefined || separateCommit(store, commit) !== undefined)
    return (await mayBeCarried(store, view))
      ? "Tenure then plans it again, and that plan needs a new approval"
      : `It then needs a new approval, after: tenure plan refresh ${view.plan.plan}`;
  if (hold.condition === undefined)
    return `Then run tenure plan lift ${view.plan.plan}, and put the directory with --commit HEAD`;
  const option = hold.window.start === "manual" ? "--hold" : "--at";
  return (
    `Then run tenure plan lift ${view.plan.plan}, put the directory with --commit HEAD, ` +
    `and approve the new plan with ${option}`
  );
}

/** The names of the devices on which the writer would make this plan stale for good. */
export async function staleDevices(
  context: HoldContext,
  view: PlanView,
  writer: PlanParts,
): Promise<readonly string[]> {
  const written = [...writer.sections, ...(writer.unreachable ?? [])].map(({ device }) => device);
  if (!(await touchesDevices(context, view.plan, written))) return [];
  const held = await planParts(context.store, view.plan);
  if (held === undefined) return [];
  const isPlannedAgain = view.plan.isProcedure === true || (await mayBeCarried(context.store, view));
  const toleratesOthers = held.options.unrelated === "allow" || isPlannedAgain;
  const names: string[] = [];
  const applied = view.state === PlanState.applying ? await appliedDevices(context.store, view.plan.plan) : undefined;
  for (const device of new Set(held.sections.map((each) => each.device))) {
    if (applied?.has(device) === true) continue;
    const own = await changesOn(context, writer, device);
    if (own.length === 0) continue;
    if (toleratesOthers && !overlap(own, await changesOn(context, held, device))) continue;
    names.push((await context.store.device(device))?.name ?? device);
  }
  return names;
}
