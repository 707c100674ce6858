import { z } from "zod";
import type { Output } from "../schema.ts";

export const unfinishedQuery = z.object({
  selector: z.string().min(1).optional().describe("A device or a selector. The default is all devices."),
});
export type UnfinishedQuery = Output<typeof unfinishedQuery>;

export const changeReportQuery = unfinishedQuery.extend({
  since: z.string().describe("A time, such as `2030-01-01`, `mon 08:00` or `-30d`. A date is its midnight."),
  until: z.string().optional().describe("The period ends before this time. The default is now."),
  limit: z.coerce.number<number>().int().min(1).optional().describe("Only the newest rows. The default is all."),
});
export type ChangeReportQuery = Output<typeof changeReportQuery>;

export const reportFileQuery = changeReportQuery.extend({ as: z.enum(["csv", "html"]).default("csv") });
export type ReportFileQuery = Output<typeof reportFileQuery>;
