/** The changes on the console's calendar. Their times come from the schedule that a plan's page shows. */
import type { CalendarPeriod, ChangeEntry, HeldChange } from "../../../contract/api/calendars/views.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { compareText } from "../../../model/compare-text.ts";
import { groupBy } from "../../../model/grouped.ts";
import { type ApprovalWindow, LATEST_TIME } from "../../../plan/approval/approval-window.ts";
import type { Span } from "../../../services/documents/calendars/calendar-types.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planCredit } from "../../base/stored/plan-credit.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { exceptionsBy } from "../../delivery/calendars/exception-hints.ts";
import { type Slot, earliest } from "../../delivery/calendars/schedule.ts";
import { calendarNames, endOf, freezeOf } from "../../delivery/calendars/schedule-text.ts";
import { closedCalendars, presentSchedule, presentWindow } from "../../delivery/calendars/schedule-views.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import { changeReader, changeSummary } from "../../delivery/plans/lifecycle/change-views.ts";
import type { ObservedChange } from "../../delivery/plans/lifecycle/situation.ts";
import { unfinishedChanges } from "../../delivery/plans/lifecycle/unfinished-changes.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { appliedChanges } from "./applied-changes.ts";
import { isoText, namedDevices, overlaps } from "./entry-parts.ts";

interface TimedChange {
  readonly view: PlanView;
  readonly facts: Pick<ChangeEntry, "plan" | "title" | "status">;
  readonly names: readonly string[];
  /** Of its request and its approvals. */
  readonly window: ApprovalWindow;
  /** Empty if no calendar applies. */
  readonly slots: readonly Slot[];
}

interface Placement {
  readonly span: Span;
  readonly names: readonly string[];
  readonly isClosed: boolean;
}

/** `wanted` has the names of the devices to show. Undefined: all. */
export async function changeEntries(
  context: RequestContext,
  period: Span,
  wanted: ReadonlySet<string> | undefined,
): Promise<Pick<CalendarPeriod, "changes" | "held">> {
  const now = Date.now();
  const isWanted = ({ names }: Pick<Placement, "names">): boolean =>
    wanted === undefined || names.some((name) => wanted.has(name));
  const reader = changeReader(context);
  const observed = await unfinishedChanges(context, reader);
  const read = await inGroups(observed, (each) => unlessPruned(timedChange(context, each, now)));
  const timed = read.filter((each) => each !== undefined).filter(isWanted);
  const changes = timed.flatMap((change) =>
    placements(change, now)
      .filter((each) => overlaps(each.span, period) && isWanted(each))
      .map((each) => entryOf(change, each)),
  );
  for (const { view, span } of await appliedChanges(context, period, reader)) {
    const { title } = await planCredit(context, view.plan);
    const { devices: names } = await planSubject(context, view.plan);
    const facts = { plan: view.plan.plan, title, status: "applied" } as const;
    const isListed = timed.some((each) => each.facts.plan === facts.plan);
    if (!isListed && isWanted({ names })) changes.push(entryOf({ facts }, { span, names, isClosed: false }));
  }
  return {
    changes: changes.sort((a, b) => compareText(a.from, b.from)),
    held: timed.flatMap((change) => heldChange(change, now) ?? []),
  };
}

async function timedChange(context: RequestContext, observed: ObservedChange, now: number): Promise<TimedChange> {
  const { store } = context;
  const { plan, status } = changeSummary(observed);
  const view = await findPlan(store, plan);
  const { title } = await planCredit(context, view.plan);
  const { devices: names } = await planSubject(context, view.plan);
  const window = await presentWindow(store, view);
  const slots = (await presentSchedule(store, view, now)).flat();
  return { view, facts: { plan, title, status }, names, window, slots };
}

/** A change without a start that may go at once has no place on a calendar, nor has one that a person will start. */
function placements({ window, slots, names }: TimedChange, now: number): readonly Placement[] {
  const { at, until = LATEST_TIME, start } = window;
  const stated = at === undefined ? undefined : { from: at, until };
  if (start === "manual") return [];
  if (slots.length === 0 || until <= now) return stated === undefined ? [] : [{ span: stated, names, isClosed: false }];
  const placed = slots.flatMap((slot): readonly Placement[] => {
    const span = slot.span ?? stated;
    if (span === undefined || (stated === undefined && span.from <= now)) return [];
    return [{ span, names: slot.devices.map(({ name }) => name), isClosed: slot.span === undefined }];
  });
  const same = groupBy(placed, ({ span, isClosed }) => [span.from, span.until, isClosed].join());
  return same.map((group) => ({ ...group[0], names: group.flatMap((each) => each.names) }));
}

function entryOf({ facts }: Pick<TimedChange, "facts">, { span, names, isClosed }: Placement): ChangeEntry {
  const from = new Date(span.from).toISOString();
  return { ...facts, ...namedDevices(names), from, until: isoText(endOf(span)), isClosed };
}

function heldChange({ view, facts, slots }: TimedChange, now: number): HeldChange | undefined {
  const closed = closedCalendars(view, slots, now);
  const isHeld = ({ span, within }: Slot): boolean =>
    span === undefined ? within.from < within.until : closed.length > 0 && span.from > within.from;
  const held = slots.filter((slot) => isHeld(slot) && calendarNames(slot).length > 0);
  if (held.length === 0) return undefined;
  return {
    ...facts,
    ...namedDevices(held.flatMap(({ devices }) => devices.map(({ name }) => name))),
    calendars: [...new Set(held.flatMap(calendarNames))],
    freeze: held.flatMap((slot) => freezeOf(slot, slot.within.from) ?? [])[0],
    opens: isoText(earliest(held)?.span.from),
    needsException: closed.length > 0,
    exceptionsBy: exceptionsBy(closed),
  };
}
