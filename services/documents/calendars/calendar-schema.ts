/** The form of `kind: calendar`, for reading it and for `docs/schemas/calendar.schema.json`. */
import { z } from "zod";
import { documentName } from "../document-schema.ts";
import { devicesSchema } from "../targets.ts";
import { WEEKDAYS } from "./calendar-types.ts";

const TIME_OF_DAY = 'expected a time from "00:00" to "23:59"';
const WEEK = "expected a week of the month: 1 to 5, or last";
const END_OF_DAY = 'expected a time from "00:00" to "24:00"';

const week = z.union([z.bigint().min(1n, WEEK).max(5n, WEEK), z.literal("last")], WEEK);

const window = z.strictObject({
  days: z.array(z.enum(WEEKDAYS)).min(1).max(7).optional().describe("The weekdays on which it starts."),
  weeks: z
    .array(week)
    .min(1)
    .max(6)
    .optional()
    .describe("Limits `days` to these occurrences in each month: 1 to 5, or last."),
  dates: z
    .array(z.string('expected a date such as "2030-03-12"'))
    .min(1)
    .max(100)
    .optional()
    .describe('In place of `days`: the local dates on which it starts, such as "2030-03-12".'),
  from: z
    .string(TIME_OF_DAY)
    .regex(/^(?:[01]?\d|2[0-3]):[0-5]\d$/u, TIME_OF_DAY)
    .describe('The local time of its start, such as "22:00".'),
  to: z
    .string(END_OF_DAY)
    .regex(/^(?:(?:[01]?\d|2[0-3]):[0-5]\d|24:00)$/u, END_OF_DAY)
    .optional()
    .describe('The local time of its end, such as "04:00". A time before `from` is on the next day.'),
  for: z
    .string("expected a duration such as 4h or 1h30m")
    .optional()
    .describe("In place of `to`: its length, such as 4h or 1h30m. At most 7d."),
});
export type WrittenWindow = z.output<typeof window>;

const freeze = z.strictObject({
  from: z.string().describe('A local date and time, such as "2030-12-20T00:00".'),
  to: z.string().describe("The local date and time from which writes are allowed again."),
  reason: z.string().max(200).regex(/\S/u, "expected a reason"),
});

export const calendarSchema = z
  .strictObject({
    kind: z.literal("calendar"),
    name: documentName,
    description: z.string().optional().describe("Free text."),
    devices: devicesSchema.describe('Device names and selectors. "*" means all devices.'),
    zone: z.string().describe("The IANA time zone of all its times, such as Europe/Berlin or UTC."),
    windows: z
      .array(window)
      .min(1)
      .max(50)
      .optional()
      .describe("Maintenance windows. Without any, only freezes apply."),
    freezes: z.array(freeze).max(200).optional().describe("No write starts in a freeze, even in a window."),
    exceptions: z
      .strictObject({
        role: z.literal("admin").optional().describe("Every admin."),
        group: z.string().min(1).max(200).optional().describe("A group of the approval policy."),
      })
      .refine(({ role, group }) => (role ?? group) !== undefined, "expected role: admin, or group: NAME")
      .meta({ minProperties: 1 })
      .optional()
      .describe("Who may exempt a plan with `tenure plan except`. Without it, nobody may."),
  })
  .describe("A calendar: the maintenance windows and freezes of devices.");
