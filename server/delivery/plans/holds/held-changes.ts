/** The guard that keeps a plan from sending a change which was approved, in another plan, for a window, a calendar or a hold. */
import { commitText, shortCommit } from "../../../../contract/commit.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Condition } from "../../../../plan/approval/approval-window.ts";
import { type NodeChange, commonChanges, isAmong } from "../../../../plan/approval/node-changes.ts";
import { pathWords } from "../../../../plan/review/path-words.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import type { PendingWrites, PendingStart } from "../pending-change.ts";
import { touchesDevices } from "../plan-footprint.ts";
import { type PlanParts, planScope } from "../../../base/stored/plan-scope.ts";
import { planCommit, planParts, unlessPruned } from "../../../base/stored/stored-plan.ts";
import {
  DECLINED,
  type Hold,
  approvedHold,
  delaysStart,
  holdText,
  isReleased,
  takesOver,
  unmetHold,
  unmetHolds,
} from "./holds.ts";
import { alteredByPlan } from "./altered-holds.ts";
import { type HoldContext, changesOn, pendingChanges } from "./planned-changes.ts";
import { type ChangesByDevice, type UnsentChange, firstUnsent } from "./unsent-changes.ts";
import { plannedPut } from "../../changes/newer-puts/last-files.ts";
import { isAfter } from "../../../../graph/plans/plan-view.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";

interface Sender {
  /** Absent in a preview. */
  readonly view: PlanView | undefined;
  readonly devices: readonly string[];
  readonly changesOn: (device: string) => Promise<readonly NodeChange[]>;
  /** It is being approved with this condition. */
  readonly condition?: Condition | undefined;
}

export async function heldChanges(
  context: HoldContext & ZoneContext,
  { plan, writes }: PendingWrites,
): Promise<readonly Reason[]> {
  const holds = writes.length === 0 ? [] : await unmetHolds(context.store);
  if (holds.length === 0) return [];
  const planned = new Map(writes.map((each) => [each.device, each]));
  return reasonsAgainst(context, holds, {
    view: plan === undefined ? undefined : await context.store.plan(plan),
    devices: [...planned.keys()],
    changesOn: async (device) => {
      const own = planned.get(device);
      return own === undefined ? [] : pendingChanges(context, own);
    },
  });
}

/** The same for a whole plan, or its retry on some devices. */
export async function heldChangesOf(
  context: HoldContext & ZoneContext,
  { view, condition, only }: Pick<PendingStart, "view"> & Partial<Pick<PendingStart, "condition" | "only">>,
): Promise<readonly Reason[]> {
  const holds = await unmetHolds(context.store);
  const parts = holds.length === 0 ? undefined : await planParts(context.store, view.plan);
  if (parts === undefined) return [];
  const devices = only ?? planScope(parts).map(({ device }) => device);
  return reasonsAgainst(context, holds, { view, devices, condition, changesOn: (id) => changesOn(context, parts, id) });
}

async function reasonsAgainst(
  context: HoldContext & ZoneContext,
  holds: readonly Hold[],
  sender: Sender,
): Promise<readonly Reason[]> {
  const { store } = context;
  const { view } = sender;
  if (view?.plan.direction === "accept") return [];
  const own = view && (await approvedHold(store, view));
  const refreshed = await refreshedPlans(store, view);
  // Every approval of a moved change stays inside its new window.
  const isMoved =
    view !== undefined && refreshed.length > 0 && (await planSubject(context, view.plan)).window?.at !== undefined;
  const reasons: Reason[] = [];
  for (const hold of holds) {
    const isRefreshed = await isAmongReplaced(store, hold.view, refreshed);
    // Preflight, and a further approver, rely on the condition of the recorded approvals.
    const hasCondition = takesOver(sender.condition, hold) || takesOver(own?.condition, hold);
    if (hasPrecedence(own, hold) || (isRefreshed && (hasCondition || isMoved))) continue;
    const search = reasonAgainst(context, hold, sender, { isRefreshed, hasCondition });
    const reason = await (FINAL_PLAN_STATES.has(hold.view.state) ? unlessPruned(search) : search);
    if (reason !== undefined) reasons.push(reason);
  }
  return reasons;
}

async function reasonAgainst(
  context: HoldContext & ZoneContext,
  hold: Hold,
  sender: Sender,
  { isRefreshed, hasCondition }: { readonly isRefreshed: boolean; readonly hasCondition: boolean },
): Promise<Reason | undefined> {
  const shared = await firstShared(context, hold, sender);
  if (shared !== undefined) return heldReason(context, hold, shared, { sender, isRefreshed });
  const { view, devices } = sender;
  return hasCondition || view === undefined || devices.length === 0 ? undefined : alteredByPlan(context, hold, view);
}

/** Of two plans that are held for one change, the earlier may send it. */
function hasPrecedence(own: Hold | undefined, other: Hold): boolean {
  if (own === undefined) return false;
  return own.view.plan.plan === other.view.plan.plan || (delaysStart(own) && !isAfter(own.since, other.since));
}

/** A refresh also replaces the ended attempts to bring the same change to a late device. */
async function isAmongReplaced(store: GraphStore, view: PlanView, refreshed: readonly string[]): Promise<boolean> {
  if (refreshed.includes(view.plan.plan)) return true;
  if (view.plan.lateDevice === undefined || !FINAL_PLAN_STATES.has(view.state)) return false;
  return (await refreshedPlans(store, view)).some((plan) => refreshed.includes(plan));
}

async function refreshedPlans(store: GraphStore, view: PlanView | undefined): Promise<readonly string[]> {
  if (view === undefined) return [];
  return (await store.planIndex()).refreshed(view.plan).map(({ plan }) => plan.plan);
}

/** Most plans share nothing with a hold, so the history is read last. */
async function firstShared(context: HoldContext, hold: Hold, sender: Sender): Promise<UnsentChange | undefined> {
  const shared = await sharedChanges(context, hold.view, sender);
  if (shared.size === 0 || (await isReleased(context, hold))) return undefined;
  return firstUnsent(context, hold, shared);
}

export async function sharedChanges(
  context: HoldContext,
  view: PlanView,
  sender: Pick<Sender, "devices" | "changesOn">,
): Promise<ChangesByDevice> {
  const shared = new Map<string, readonly NodeChange[]>();
  if (!(await touchesDevices(context, view.plan, sender.devices))) return shared;
  const parts = await planParts(context.store, view.plan);
  if (parts === undefined) return shared;
  // Any plan may drain a device that a held procedure will drain too.
  const lasting = { ...parts, sections: parts.sections.filter(({ isTemporary }) => isTemporary !== true) };
  for (const device of sender.devices) {
    const held = await changesOn(context, view.plan.isProcedure ? lasting : parts, device);
    if (held.length === 0) continue;
    const changes = commonChanges(held, await sender.changesOn(device));
    if (changes.length > 0) shared.set(device, changes);
  }
  return shared;
}

/** The plan and its window come first, because a forge's status and the journal cut long texts. */
async function heldReason(
  context: HoldContext & ZoneContext,
  hold: Hold,
  { device, path }: UnsentChange,
  { sender, isRefreshed }: { readonly sender: Sender; readonly isRefreshed: boolean },
): Promise<Reason> {
  const { view } = hold;
  const { plan } = view.plan;
  const { store } = context;
  const commit = await planCommit(store, view.plan);
  const source = commit === undefined ? "" : ` of ${commitText(commit.link)}`;
  const state = view.state === PlanState.held ? "is scheduled" : `(${view.state}) was approved`;
  const remedy = `tenure plan lift ${plan}`;
  const { advice, alternative } = isRefreshed ? REFRESH_ADVICE : await adviceFor(store, view, sender);
  const name = (await store.device(device))?.name ?? device;
  return {
    code: "held-change",
    subject: { kind: "plan", name: plan },
    message: `plan ${plan}${source} ${state} for ${await holdText(context, hold)}. ${advice}: ${remedy} (both change ${name} ${pathWords(path)})${alternative}`,
    remedy,
  };
}

interface Advice {
  /** It introduces `plan lift`. */
  readonly advice: string;
  readonly alternative: string;
}

const REFRESH_ADVICE: Advice = { advice: "Approve with --at or --hold, or run", alternative: "" };

async function adviceFor(store: GraphStore, held: PlanView, sender: Sender): Promise<Advice> {
  const commit = held.state === PlanState.held ? await planCommit(store, held.plan) : undefined;
  if (commit === undefined || commit.unmerged || commit.origins.length === 0 || !(await mayPass(store, sender))) {
    const alternative = (await revertAdvice(store, held)) + (await ownChangeAdvice(store, held, sender));
    return { advice: liftAdvice(held, sender), alternative };
  }
  return {
    advice:
      "This plan would send its change too. Plan again once it is applied. " +
      "To send both together, give this change the same or a later window, and only then run",
    alternative: `. To go first, also revert commit ${shortCommit(commit.link.id)}, which cancels the scheduled plan`,
  };
}

/** A pull request, or a directory with its commit, leaves out a held commit if it can. */
async function mayPass(store: GraphStore, { view }: Sender): Promise<boolean> {
  return view === undefined || ((await planCommit(store, view.plan))?.origins.length ?? 0) > 0;
}

/** The author of a pull request can wait, which keeps the window. */
function liftAdvice(held: PlanView, sender: Sender): string {
  return held.state === PlanState.held && sender.view === undefined
    ? "Plan again once it is applied. Only if its change may be sent earlier, run"
    : "To send its change with another plan, run";
}

/** The files still have the change of a plan that was cancelled, withdrawn or rejected. */
async function revertAdvice(store: GraphStore, held: PlanView): Promise<string> {
  const put = DECLINED.includes(held.state) ? await plannedPut(store, held.plan) : undefined;
  if (put?.commit !== undefined)
    return `. To drop its change, revert it in Git (commit ${shortCommit(put.commit.link.id)}) and put the new commit`;
  return put?.directories === undefined ? "" : ". To drop its change, undo it in the files and put them again";
}

/** How to send a change without the held one. Empty if no put can. */
async function ownChangeAdvice(store: GraphStore, held: PlanView, sender: Sender): Promise<string> {
  const own = await plannedPut(store, sender.view?.plan);
  const put = await plannedPut(store, held.plan);
  if (own !== undefined && own.directories === undefined && !own.isRefresh) {
    const command = `tenure service put COPY${(own.commit ?? put?.commit) === undefined ? "" : " --allow-diverged"}`;
    return `. To send only your change, copy the file, undo the scheduled change in the copy, and run: ${command}`;
  }
  if (put?.directories === undefined) return "";
  const option = put.commit === undefined ? "" : " --commit HEAD";
  return `. To send only the change of another file, run: tenure service put FILE${option}`;
}

/** Whether the plan has a hold, and a later plan still has each of its changes. Then the later one waits for it. */
export async function isCarriedBy(context: HoldContext, view: PlanView, later: PlanParts): Promise<boolean> {
  const hold = await unmetHold(context.store, view);
  if (hold === undefined || (await isReleased(context, hold))) return false;
  const parts = await planParts(context.store, view.plan);
  if (parts === undefined || view.plan.operations === 0) return false;
  for (const { device } of parts.sections) {
    const isKept = isAmong(await changesOn(context, later, device));
    if (!(await changesOn(context, parts, device)).every(isKept)) return false;
  }
  return true;
}
