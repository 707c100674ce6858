/** The approved changes that a change of calendars delays or releases, for its review. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { catchesUp } from "../../../plan/lifecycle/late-devices.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";
import { clipped, counted } from "../../../plan/text/value-text.ts";
import { CALENDAR_PREFIX, type Span } from "../../../services/documents/calendars/calendar-types.ts";
import { planCredit } from "../../base/stored/plan-credit.ts";
import { planWindow, revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { unresolvedPartialPlans } from "../../inventory/transactions/unfinished-plans.ts";
import { lateDevicesOf } from "../plans/lifecycle/plan-questions.ts";
import { restrictedDevices } from "./restrictions.ts";
import { allowedSpan, scheduleOf, writtenIds } from "./schedule.ts";
import { type StoredCalendar, calendarsAmong, storedCalendars } from "./stored-calendars.ts";

/** The writes that an approved plan has yet to make. */
interface Remaining {
  readonly plan: PlanRecord;
  readonly ids: readonly string[];
  readonly within: Span;
}

/** The new start of the devices that are moved. `Infinity`: never, while the approval lasts. */
interface Move {
  readonly kind: "delays" | "releases";
  readonly start: number;
}

const SHOWN_CHANGES = 10;
const TITLE_WIDTH = 80;

export async function movedChangeWarnings(context: ServerContext, plan: PlanRecord): Promise<readonly string[]> {
  const { store } = context;
  const proposed = await proposedCalendars(store, plan);
  if (proposed === undefined) return [];
  const now = Date.now();
  const warnings: string[] = [];
  for (const view of await approvedPlans(store)) {
    const move = view.plan.plan === plan.plan ? undefined : await unlessPruned(moveOf(store, view, proposed, now));
    if (move !== undefined) warnings.push(await moveText(context, view.plan, move, now));
  }
  const more = warnings.length - SHOWN_CHANGES;
  if (more <= 0) return warnings;
  return [...warnings.slice(0, SHOWN_CHANGES), `moves ${counted(more, "more approved change")}. See: tenure changes`];
}

/** All calendars after the plan. Undefined if it changes none. */
async function proposedCalendars(store: GraphStore, plan: PlanRecord): Promise<readonly StoredCalendar[] | undefined> {
  const { definitions = [], removedDefinitions = [] } = (await revisionBody(store, plan.body)) ?? {};
  const changed = [...definitions.map(({ name }) => name), ...removedDefinitions];
  if (!changed.some((name) => name.startsWith(CALENDAR_PREFIX))) return undefined;
  const kept = (await storedCalendars(store)).filter(({ name }) => !changed.includes(CALENDAR_PREFIX + name));
  return [...kept, ...(await calendarsAmong(store, definitions))];
}

/** A procedure stands for its steps, and a partial plan for the plans of its late devices. */
async function approvedPlans(store: GraphStore): Promise<readonly PlanView[]> {
  const started = await store.plans([PlanState.held, PlanState.applying]);
  const views = [...started, ...(await unresolvedPartialPlans(store))];
  return views.filter(({ plan }) => plan.direction !== "export" && (plan.step ?? plan.lateDevice) === undefined);
}

async function moveOf(
  store: GraphStore,
  view: PlanView,
  proposed: readonly StoredCalendar[],
  now: number,
): Promise<Move | undefined> {
  const { plan } = view;
  const within = allowedSpan(await planWindow(store, plan.plan), now);
  if (within.from >= within.until) return undefined;
  const remaining = { plan, within, ids: await remainingIds(store, view) };
  const before = await startsUnder(store, remaining, await storedCalendars(store));
  const after = await startsUnder(store, remaining, proposed);
  const later = after.filter((start, index) => start > (before[index] ?? start));
  if (later.length > 0) return { kind: "delays", start: Math.max(...new Set(later)) };
  const earlier = after.filter((start, index) => start < (before[index] ?? start));
  return earlier.length === 0 ? undefined : { kind: "releases", start: Math.min(...new Set(earlier)) };
}

async function remainingIds(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  if (view.state !== PlanState.partial) return writtenIds(store, view.plan);
  return (await lateDevicesOf(store, view)).filter(catchesUp).map(({ id }) => id);
}

/** In the order of `ids`. A device's start counts only if a calendar sets it, and not the pause between two batches. */
async function startsUnder(
  store: GraphStore,
  { plan, ids, within }: Remaining,
  calendars: readonly StoredCalendar[],
): Promise<readonly number[]> {
  const devices = await restrictedDevices(store, plan.plan, ids, calendars);
  const starts = new Map<string, number>();
  for (const slot of (await scheduleOf(store, plan, devices, within)).flat()) {
    const start = slot.span?.from ?? Infinity;
    if (start > slot.within.from) for (const { id } of slot.devices) starts.set(id, start);
  }
  return ids.map((id) => starts.get(id) ?? within.from);
}

async function moveText(context: ServerContext, plan: PlanRecord, { kind, start }: Move, now: number): Promise<string> {
  const { change, title } = await planCredit(context, plan);
  const subject = `approved change ${change} (${clipped(title, TITLE_WIDTH)})`;
  if (start === Infinity)
    return `leaves no window for ${subject}. To move it: tenure plan refresh ${plan.plan} --at TIME`;
  const time = appointmentText(start, context.timeZone);
  if (kind === "delays") return `delays ${subject} until ${time}`;
  return `releases ${subject}: it can start ${start <= now ? "at once" : `on ${time}`}`;
}
