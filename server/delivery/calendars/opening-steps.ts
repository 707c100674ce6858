/** Tells a held plan or a rollout whether to start, to wait or to end. No device is contacted. */
import type { CalendarActivities, Closed, Ended } from "../../../contract/activities/calendar.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { planWindow } from "../../base/stored/stored-plan.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { restrictedDevices } from "./restrictions.ts";
import { type OpenSlot, allowedSpan, earliest, planSchedule, separateSlots } from "./schedule.ts";
import { endOf, missedWindow, noWindow, slotText } from "./schedule-text.ts";
import { noteQuestion, noteObstacle } from "./wake-plans.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { mayStart, obstacleText } from "../plans/start-gate.ts";
import type { GoalContext } from "../plans/staleness/changed-goals.ts";
import { LATEST_TIME } from "../../../plan/approval/approval-window.ts";

export function openingSteps(context: GoalContext): CalendarActivities {
  const { store, timeZone } = context;
  return {
    async planOpening({ plan, closesAt }) {
      const view = await askingPlan(store, plan);
      const window = await planWindow(store, plan);
      const now = Date.now();
      // The first question may itself be late, so it is answered for the time at which the plan became due.
      const due = allowedSpan(window, Math.min(now, await approvedAt(store, plan)));
      const end = closesAt ?? earliest((await planSchedule(store, view.plan, due))[0])?.span.until;
      if (end !== undefined && end <= now) return missed(plan, end, timeZone);

      const start = await mayStart(context, view, { trigger: "schedule" });
      if (start.kind === "start") return { kind: "open" };
      const { reason } = start;
      if (reason.code === "no-window") return { kind: "ended", reason };
      // Its preflight or its revision aborts it, so that it can be retried.
      if (start.kind === "refuse") return { kind: "open" };
      const first = earliest((await planSchedule(store, view.plan, allowedSpan(window, now)))[0]);
      if (first !== undefined && first.span.from > now) return closed(first, now, timeZone);
      noteObstacle(store, plan);
      const closes = end ?? window.until ?? LATEST_TIME;
      return { kind: "closed", waitMs: closes - now, closesAt: closes, waitsFor: obstacleText(reason) };
    },

    async batchOpening({ plan, closesAt, queue, next }) {
      await askingPlan(store, plan);
      const now = Date.now();
      if (closesAt !== undefined && closesAt <= now) return missed(plan, closesAt, timeZone);
      const all = await loadList(store, queue);
      const batch = all.slice(next).filter((each) => each.batch === all[next]?.batch);
      const written = batch.filter(({ operations }) => operations > 0).map(({ device }) => device);
      const within = allowedSpan(await planWindow(store, plan), now);
      const slots = separateSlots(await restrictedDevices(store, plan, written), within);
      const open = slots.filter(({ span }) => span !== undefined && span.from <= now);
      const shut = slots.filter((slot) => !open.includes(slot));
      const waiting = new Set(shut.flatMap(({ devices }) => devices.map(({ id }) => id)));
      const ready = batch.filter(({ device }) => !waiting.has(device));
      const [anyShut] = shut;
      if (ready.length === 0 && anyShut !== undefined) {
        const first = earliest(shut);
        return first === undefined
          ? { kind: "ended", reason: noWindow(plan, anyShut, within) }
          : closed(first, now, timeZone);
      }
      const moved = new Set(ready);
      const ordered = [...all.slice(0, next), ...ready, ...all.slice(next).filter((each) => !moved.has(each))];
      const ends = open.flatMap(({ span }) => (span && endOf(span)) ?? []);
      return {
        kind: "open",
        queue: waiting.size === 0 ? queue : await storeList(store, ordered),
        count: ready.length,
        openMs: ends.length === 0 ? undefined : Math.min(...ends) - now,
      };
    },
  };
}

async function askingPlan(store: GraphStore, plan: string): Promise<PlanView> {
  const view = await store.plan(plan);
  if (view === undefined) throw new RefusedError(`there is no plan ${plan}`, []);
  await noteQuestion(store, view);
  return view;
}

async function approvedAt(store: GraphStore, plan: string): Promise<number> {
  const last = (await store.approvals(plan)).filter(({ kind }) => kind === "approval").at(-1);
  return last === undefined ? Infinity : Date.parse(last.time);
}

function missed(plan: string, closedAt: number, zone: string): Ended {
  return { kind: "ended", reason: missedWindow(plan, closedAt, zone) };
}

function closed(slot: OpenSlot, now: number, zone: string): Closed {
  return {
    kind: "closed",
    waitMs: slot.span.from - now,
    closesAt: slot.span.until,
    waitsFor: slotText(slot, now, zone),
  };
}
