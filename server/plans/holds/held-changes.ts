/** The guard that keeps a plan from sending a change which was approved, in another plan, for a window or with a hold. */
import { commitText } from "../../../contract/commit.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { heldText } from "../../../plan/approval/approval-window.ts";
import { type NodeChange, changeKey } from "../../../plan/approval/node-changes.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import type { PendingWrites } from "../pending-change.ts";
import { type PlanParts, planScope } from "../plan-scope.ts";
import { appliedDevices, planCommit, planParts, unlessPruned } from "../stored-plan.ts";
import { type Hold, approvedHold, bindingHold, bindingHolds } from "./holds.ts";
import { type HoldContext, changesOn, pendingChanges } from "./planned-changes.ts";

interface Sender {
  /** Absent in a preview. */
  readonly view: PlanView | undefined;
  readonly devices: readonly string[];
  readonly changesOn: (device: string) => Promise<readonly NodeChange[]>;
  /** It is being approved with a condition of its own. */
  readonly getsHold?: boolean;
}

export async function heldChanges(context: HoldContext, { plan, writes }: PendingWrites): Promise<readonly Reason[]> {
  const holds = writes.length === 0 ? [] : await bindingHolds(context.store);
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

/** The same for a whole plan. An approval is refused, because a per-device plan commits its revision before any preflight. */
export async function heldChangesOf(
  context: HoldContext,
  view: PlanView,
  getsHold: boolean = false,
): Promise<readonly Reason[]> {
  const holds = await bindingHolds(context.store);
  const parts = holds.length === 0 ? undefined : await planParts(context.store, view.plan);
  if (parts === undefined) return [];
  const devices = planScope(parts).map(({ device }) => device);
  return reasonsAgainst(context, holds, { view, devices, getsHold, changesOn: (id) => changesOn(context, parts, id) });
}

async function reasonsAgainst(
  context: HoldContext,
  holds: readonly Hold[],
  sender: Sender,
): Promise<readonly Reason[]> {
  const { store } = context;
  const { view } = sender;
  if (view?.plan.direction === "accept") return [];
  const own = view && (await approvedHold(store, view));
  const refreshed = await refreshedPlans(store, view);
  const reasons: Reason[] = [];
  for (const hold of holds) {
    const isRefreshed = refreshed.includes(hold.view.plan.plan);
    // Of two holds on one change, the earlier counts. This also skips the sender's own.
    if ((own !== undefined && own.since <= hold.since) || (isRefreshed && sender.getsHold === true)) continue;
    const search = firstShared(context, hold, sender);
    const shared = await (FINAL_PLAN_STATES.has(hold.view.state) ? unlessPruned(search) : search);
    if (shared !== undefined) reasons.push(await heldReason(store, hold, shared, isRefreshed));
  }
  return reasons;
}

async function refreshedPlans(store: GraphStore, view: PlanView | undefined): Promise<readonly string[]> {
  const earlier = view?.plan.followsAs === "refresh" ? view.plan.follows : undefined;
  return earlier === undefined ? [] : [earlier, ...(await refreshedPlans(store, await store.plan(earlier)))];
}

interface SharedChange {
  readonly device: string;
  readonly path: string;
}

async function firstShared(context: HoldContext, { view }: Hold, sender: Sender): Promise<SharedChange | undefined> {
  const parts = await planParts(context.store, view.plan);
  if (parts === undefined) return undefined;
  const applied = await appliedDevices(context.store, view.plan.plan);
  for (const device of sender.devices.filter((id) => !applied.has(id))) {
    const held = new Set((await changesOn(context, parts, device)).map(changeKey));
    if (held.size === 0) continue;
    const shared = (await sender.changesOn(device)).filter((change) => held.has(changeKey(change)));
    if (shared.length === 0) continue;
    const sent = await sentSince(context, view, device);
    const unsent = shared.find((change) => !sent.has(changeKey(change)));
    if (unsent !== undefined) return { device, path: unsent.path };
  }
  return undefined;
}

/** What other plans sent after this one had ended, as a correction in its window does. That is no longer held. */
async function sentSince(context: HoldContext, ended: PlanView, device: string): Promise<ReadonlySet<string>> {
  const { store } = context;
  const sent = new Set<string>();
  if (!FINAL_PLAN_STATES.has(ended.state)) return sent;
  for (const { plan, latest } of await store.plans([PlanState.applied, PlanState.partial])) {
    if (latest.time <= ended.latest.time || plan.direction === "accept") continue;
    if (!(await appliedDevices(store, plan.plan)).has(device)) continue;
    const parts = await unlessPruned(planParts(store, plan));
    for (const change of parts ? await changesOn(context, parts, device) : []) sent.add(changeKey(change));
  }
  return sent;
}

/** The plan and its window come first and the node last, because a forge's status and the journal cut long texts. */
async function heldReason(
  store: GraphStore,
  { view, window }: Hold,
  { device, path }: SharedChange,
  isRefreshed: boolean,
): Promise<Reason> {
  const { plan } = view.plan;
  const commit = await planCommit(store, view.plan);
  const source = commit === undefined ? "" : ` of ${commitText(commit.link)}`;
  const state = view.state === PlanState.held ? "is held" : `(${view.state}) was approved`;
  const remedy = `tenure plan lift ${plan}`;
  const advice = isRefreshed ? "Approve with --at or --hold, or run" : "To send its change with another plan, run";
  const name = (await store.device(device))?.name ?? device;
  return {
    code: "held-change",
    subject: { kind: "plan", name: plan },
    message: `plan ${plan}${source} ${state} for ${heldText(window)}. ${advice}: ${remedy} (both change ${name} ${pathWords(path)})`,
    remedy,
  };
}

/** Whether the plan has a hold, and a later plan still has each of its changes. Then the later one waits for it. */
export async function isCarriedBy(context: HoldContext, view: PlanView, later: PlanParts): Promise<boolean> {
  const parts = (await bindingHold(context.store, view)) && (await planParts(context.store, view.plan));
  if (parts === undefined || view.plan.operations === 0) return false;
  for (const { device } of parts.sections) {
    const kept = new Set((await changesOn(context, later, device)).map(changeKey));
    if (!(await changesOn(context, parts, device)).every((change) => kept.has(changeKey(change)))) return false;
  }
  return true;
}
