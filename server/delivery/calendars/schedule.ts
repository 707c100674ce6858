/** When the calendars let a plan write to each of its devices. */
import { nextOpenSpan } from "../../../analysis/calendars/open-times.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { groupBy } from "../../../model/grouped.ts";
import { type ApprovalWindow, LATEST_TIME } from "../../../plan/approval/approval-window.ts";
import type { Span } from "../../../services/documents/calendars/calendar-types.ts";
import { appliedDevices, planContents } from "../../base/stored/stored-plan.ts";
import { storedRollout } from "../transactions/rollout/stored-rollout.ts";
import { type RestrictedDevice, restrictedDevices, restrictionsOf } from "./restrictions.ts";
import { storedCalendars } from "./stored-calendars.ts";

/** Devices that open together. */
export interface Slot {
  readonly devices: readonly RestrictedDevice[];
  /** Undefined: never, while the approval lasts. */
  readonly span: Span | undefined;
  /** The time in which the span was searched. */
  readonly within: Span;
}

export interface OpenSlot extends Slot {
  readonly span: Span;
}

/** The slots of each batch. Empty if no calendar applies. */
export type Schedule = readonly (readonly Slot[])[];

/** The time from `now` on that the approvals allow. */
export function allowedSpan({ at = 0, until = LATEST_TIME }: ApprovalWindow, now: number): Span {
  return { from: Math.max(at, now), until };
}

/** An all-or-nothing plan has one slot. A batch starts no earlier than the last slot of the batch before it. */
export async function planSchedule(
  store: GraphStore,
  plan: PlanRecord,
  within: Span,
  only?: readonly string[],
): Promise<Schedule> {
  return scheduleOf(store, plan, await writtenDevices(store, plan, only), within);
}

export async function scheduleOf(
  store: GraphStore,
  plan: PlanRecord,
  devices: readonly RestrictedDevice[],
  within: Span,
): Promise<Schedule> {
  if (devices.length === 0) return [];
  if (plan.policy === "all-or-nothing") return [[slotOf(devices, within)]];
  const rollout = await storedRollout(store, plan);
  const schedule: (readonly Slot[])[] = [];
  let { from } = within;
  for (const batch of rollout === undefined ? [devices] : inBatches(devices, rollout.batches)) {
    const slots = separateSlots(batch, { ...within, from });
    schedule.push(slots);
    from = Math.max(from, ...slots.map(({ span }) => span?.from ?? from)) + (rollout?.waitSeconds ?? 0) * 1000;
  }
  return schedule;
}

/** The devices that the plan has yet to write, or those of `only`. Empty if no calendar selects any of them. */
export async function writtenDevices(
  store: GraphStore,
  plan: PlanRecord,
  only?: readonly string[],
): Promise<readonly RestrictedDevice[]> {
  if (plan.direction === "export" || (await storedCalendars(store)).length === 0) return [];
  return restrictedDevices(store, plan.plan, await writtenIds(store, plan, only));
}

export async function writtenIds(
  store: GraphStore,
  plan: PlanRecord,
  only?: readonly string[],
): Promise<readonly string[]> {
  const { sections } = await planContents(store, plan);
  const applied = await appliedDevices(store, plan.plan);
  const chosen = only && new Set(only);
  const ids = sections
    .filter(({ device, operations }) => operations > 0 && (chosen?.has(device) ?? !applied.has(device)))
    .map(({ device }) => device);
  return [...new Set(ids)];
}

function inBatches(
  devices: readonly RestrictedDevice[],
  batches: readonly (readonly string[])[],
): readonly (readonly RestrictedDevice[])[] {
  const byId = new Map(devices.map((device) => [device.id, device]));
  return batches.map((ids) => ids.flatMap((id) => byId.get(id) ?? [])).filter(({ length }) => length > 0);
}

/** One slot for the devices that have the same calendars. */
export function separateSlots(devices: readonly RestrictedDevice[], within: Span): readonly Slot[] {
  const groups = groupBy(devices, ({ restrictions }) => restrictions.map(({ calendar }) => calendar.name).join());
  return groups.map((group) => slotOf(group, within));
}

export function slotOf(devices: readonly RestrictedDevice[], within: Span): Slot {
  return { devices, within, span: nextOpenSpan(restrictionsOf(devices), within) };
}

export function earliest(slots: readonly Slot[] = []): OpenSlot | undefined {
  const open = slots.filter((slot): slot is OpenSlot => slot.span !== undefined);
  return open.sort((a, b) => a.span.from - b.span.from)[0];
}

export function neverOpen(schedule: Schedule): Slot | undefined {
  return schedule.flat().find(({ span }) => span === undefined);
}

/** Whether it is the window that the approvals state, which the calendars merely allow. A later freeze may end it. */
export function isStatedWindow({ devices, span, within }: Slot, now: number): boolean {
  if (span?.from !== within.from) return false;
  if (span.until === within.until) return span.from > now || span.until < LATEST_TIME;
  return span.from > now && restrictionsOf(devices).every(({ calendar }) => calendar.windows.length === 0);
}
