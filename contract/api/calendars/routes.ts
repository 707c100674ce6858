import { z } from "zod";
import type { RouteTable } from "../route.ts";
import type { Output } from "../schema.ts";
import { calendarPeriod } from "./views.ts";

const time = z.iso.datetime({ offset: true, error: "expected a time such as 2030-01-31T00:00:00Z" });

const periodQuery = z.object({
  from: time,
  until: time.describe("At most 100 days after `from`."),
  selector: z.string().min(1).optional().describe("A device name or a selector. The default is all devices."),
});
export type PeriodQuery = Output<typeof periodQuery>;

export const calendarRoutes = {
  "GET /v1/calendar": {
    role: "viewer",
    summary: "List the windows, freezes and scheduled changes of a period",
    query: periodQuery,
    reply: calendarPeriod,
  },
} as const satisfies RouteTable;
