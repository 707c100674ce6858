/** The guard of calendars. Workflows wait so that they pass it, but only the guard decides whether a write is sent. */
import { readHeader } from "../../base/stored/plan-document.ts";
import { stateAt } from "../../../analysis/calendars/open-times.ts";
import { type WriteKind, completesWrite } from "../../../contract/transaction-record.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { OpenDevice } from "../../../graph/transactions/transaction-journal.ts";
import { ANY_TIME, type ApprovalWindow } from "../../../plan/approval/approval-window.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import type { PendingWrites, PendingStart } from "../plans/pending-change.ts";
import { restrictedDevices } from "./restrictions.ts";
import { allowedSpan, earliest, neverOpen, planSchedule, separateSlots } from "./schedule.ts";
import { noWindow, outsideWindow } from "./schedule-text.ts";

/** A plan that has not started waits for its window, so a closed one blocks only in preflight. */
export async function closedInPreflight(
  store: GraphStore,
  { plan, writes, isPreflight }: PendingWrites,
): Promise<readonly Reason[]> {
  if (plan === undefined || isPreflight !== true) return [];
  const ids = writes.map(({ device }) => device);
  return closedDevices(store, plan, ids);
}

export async function closedAtFence(
  store: GraphStore,
  { record, progress }: OpenDevice,
  write: WriteKind,
): Promise<readonly Reason[]> {
  if (completesWrite(write)) return [];
  return closedDevices(store, record.plan, [progress.device]);
}

async function closedDevices(store: GraphStore, plan: string, ids: readonly string[]): Promise<readonly Reason[]> {
  const devices = await restrictedDevices(store, plan, ids);
  const now = Date.now();
  const closed = devices.filter(({ restrictions }) => restrictions.some((each) => !stateAt(each, now).isOpen));
  return separateSlots(closed, allowedSpan(ANY_TIME, now)).map((slot) => outsideWindow(plan, slot, now));
}

/** A per-device plan that has started waits for the window of each device by itself. */
export async function closedAtStart(store: GraphStore, start: PendingStart): Promise<readonly Reason[]> {
  const { view, trigger, window, only } = start;
  const reason = await closedCalendar(store, view.plan, window, only);
  const hasStarted = view.plan.policy === "per-device" && (trigger === "retry" || trigger === "revision");
  return reason === undefined || (hasStarted && reason.code === "outside-window") ? [] : [reason];
}

/** Why the plan, or its retry on `only`, cannot start now: `outside-window`, or `no-window` if it never can. */
export async function closedCalendar(
  store: GraphStore,
  plan: PlanRecord,
  window: ApprovalWindow,
  only?: readonly string[],
): Promise<Reason | undefined> {
  const now = Date.now();
  const within = allowedSpan(window, now);
  const schedule = await planSchedule(store, plan, within, only);
  const never = neverOpen(schedule);
  if (never !== undefined) {
    const isRequested = (await readHeader(store, plan.digest)).window !== undefined;
    return noWindow(plan.plan, never, within, { isRequested });
  }
  const first = earliest(schedule[0]);
  return first === undefined || first.span.from <= now ? undefined : outsideWindow(plan.plan, first, now);
}
