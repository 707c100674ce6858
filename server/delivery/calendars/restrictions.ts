/** The calendars that restrict the writes of a plan, by the present labels and exceptions. */
import { hasRight } from "../../../analysis/calendars/grantors.ts";
import type { Restriction } from "../../../analysis/calendars/open-times.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import type { Fact } from "../../../graph/plans/change-events.ts";
import { factOf, storedFact } from "../../../graph/plans/plan-facts.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { StepLink } from "../../../plan/procedure/steps.ts";
import { type StoredCalendar, storedCalendars } from "./stored-calendars.ts";

export const EXCEPTION_MS = 4 * 3_600_000;

export interface PlanRestriction extends Restriction {
  readonly calendar: StoredCalendar;
}

export interface RestrictedDevice {
  readonly id: string;
  readonly name: string;
  /** Empty if no calendar selects it. */
  readonly restrictions: readonly PlanRestriction[];
}

/** The newest exception that covers the plan. It passes to a later plan of the change as the approvals do, and keeps its end. */
export async function exceptionOf(store: GraphStore, plan: string, calendar: string): Promise<Fact | undefined> {
  const own = await storedFact(store, { plan, about: calendar }, "CalendarException");
  const earlier = await approvedPredecessor(store, plan);
  const passed = earlier === undefined ? undefined : await exceptionOf(store, earlier, calendar);
  return own !== undefined && own.time >= (passed?.time ?? "") ? own : passed;
}

/** The plan whose approvals this one has, or is about to get. */
async function approvedPredecessor(store: GraphStore, plan: string): Promise<string | undefined> {
  const { isAutomatic, follows } = (await store.plan(plan))?.plan ?? {};
  if (isAutomatic !== true) return undefined;
  const approvals = (await store.approvals(plan)).filter((each) => each.kind === "approval");
  if (approvals.length > 0) return approvals.find(({ carriedFrom }) => carriedFrom !== undefined)?.carriedFrom;
  return (await factOf(store, plan, "Spoiled")) === undefined ? follows : undefined;
}

/**
 * In the order of `ids`. Empty if no calendar selects any of them, or the plan writes to no device.
 * `assumed` takes the place of the stored calendars.
 */
export async function restrictedDevices(
  store: GraphStore,
  plan: string,
  ids: readonly string[],
  assumed?: readonly StoredCalendar[],
): Promise<readonly RestrictedDevice[]> {
  const calendars = assumed ?? (await storedCalendars(store));
  const { direction, step } = (calendars.length === 0 ? undefined : await store.plan(plan))?.plan ?? {};
  if (calendars.length === 0 || direction === "accept") return [];
  const all = await Promise.all(
    calendars.map((calendar) =>
      step ? stepRestriction(store, plan, step, calendar) : restrictionOf(store, plan, calendar),
    ),
  );
  const devices: RestrictedDevice[] = [];
  for (const id of ids) {
    const { name = id, labels } = (await store.device(id)) ?? {};
    devices.push({ id, name, restrictions: all.filter(({ calendar }) => appliesTo(calendar, { name, labels })) });
  }
  return devices.some(({ restrictions }) => restrictions.length > 0) ? devices : [];
}

/** Each once. */
export function restrictionsOf(devices: readonly RestrictedDevice[]): readonly PlanRestriction[] {
  return [...new Set(devices.flatMap(({ restrictions }) => restrictions))];
}

/** A step also has the exception of its procedure. A revert is an undo, which no calendar stops until its deadline. */
async function stepRestriction(
  store: GraphStore,
  plan: string,
  { procedure, undoUntil = 0 }: StepLink,
  calendar: StoredCalendar,
): Promise<PlanRestriction> {
  const both = await Promise.all([plan, procedure].map((each) => restrictionOf(store, each, calendar)));
  const exemptUntil = Math.max(undoUntil, ...both.map((each) => each.exemptUntil ?? 0));
  return exemptUntil === 0 ? { calendar } : { calendar, exemptUntil };
}

/** An exception ends early if the calendar no longer names the group or role that granted it. */
async function restrictionOf(store: GraphStore, plan: string, calendar: StoredCalendar): Promise<PlanRestriction> {
  const granted = await exceptionOf(store, plan, calendar.name);
  if (granted === undefined || !hasRight(calendar, granted.code ?? "")) return { calendar };
  return { calendar, exemptUntil: Date.parse(granted.time) + EXCEPTION_MS };
}
