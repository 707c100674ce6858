import { z } from "zod";
import { CHANGE_STATUSES } from "../../../plan/lifecycle/status.ts";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";

const text = z.string().optional();
const devicesShape = { devices: strings.describe("The first 20 names."), deviceCount: z.int() };
const changeShape = { plan: z.string(), title: z.string(), status: z.enum(CHANGE_STATUSES), ...devicesShape };

const calendarWindow = z
  .object({
    calendars: strings,
    ...devicesShape,
    from: text.describe("Absent if it opened more than a week before the period."),
    until: text.describe("Absent if it closes more than a week after the period."),
  })
  .meta({ id: "CalendarWindow", description: "A time in which all calendars of these devices are open." });
export type WindowEntry = Output<typeof calendarWindow>;

const calendarFreeze = z
  .object({
    calendar: z.string(),
    reason: z.string(),
    selectors: strings.describe("The calendar's device names and selectors."),
    ...devicesShape,
    from: z.string(),
    until: z.string(),
    plan: text.describe("The plan that asked for it, if it came from POST /v1/freezes."),
    directory: text.describe("The directory with the calendar's file. The freeze must be ended there."),
    isEndable: z.boolean().describe("POST /v1/freezes/end with the name of its calendar would end it."),
  })
  .meta({ id: "CalendarFreeze" });
export type FreezeEntry = Output<typeof calendarFreeze>;

const calendarChange = z
  .object({
    ...changeShape,
    from: z.string(),
    until: text.describe("Absent if it may be sent at any later time."),
    isClosed: z.boolean().describe("A calendar is closed for all of this time, so it will not be sent."),
  })
  .meta({ id: "CalendarChange", description: "The time at which a change goes to these of its devices." });
export type ChangeEntry = Output<typeof calendarChange>;

const heldChange = z
  .object({
    ...changeShape,
    calendars: strings,
    freeze: text.describe("The reason of a freeze that holds it."),
    opens: text.describe("When its first held devices may be written. Absent: not while its window or approval lasts."),
    needsException: z.boolean().describe("It would be due now, and a calendar is closed."),
    exceptionsBy: text.describe("The people who may grant that exception, as text. Absent: nobody."),
  })
  .meta({ id: "HeldChange", description: "A change that a freeze or a closed window holds." });
export type HeldChange = Output<typeof heldChange>;

export const calendarPeriod = z
  .object({
    windows: z.array(calendarWindow).describe("By the present calendars and labels, also in the past."),
    freezes: z.array(calendarFreeze).describe("Those of the period, and all that have not ended."),
    changes: z.array(calendarChange).describe("Unfinished and applied changes that have a time in the period."),
    held: z.array(heldChange).describe("Whatever the period."),
  })
  .meta({ id: "CalendarPeriod" });
export type CalendarPeriod = Output<typeof calendarPeriod>;
