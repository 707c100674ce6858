import { z } from "zod";
import { GAP_CODES, REPORT_OUTCOMES } from "../../../analysis/changes/change-report.ts";
import { strings } from "../common.ts";
import { changeSummary, revertShape } from "../plans/change.ts";
import type { Output } from "../schema.ts";

const request = {
  title: z.string(),
  ticket: z.string().optional().describe("The comment of the request."),
  plannedAgainBy: z.string().optional().describe("The plan's author, if another person requested the change."),
  agent: z.string().optional().describe("The agent that proposed the change."),
  approvers: strings,
};

const unfinishedChange = changeSummary
  .extend({
    ...request,
    author: z.string().describe("The person who asked for it."),
    devices: strings,
    opened: z.string(),
    detail: z.string().optional().describe("For people: when it starts, how far it is, or why it waits."),
  })
  .meta({ id: "UnfinishedChange" });
export type UnfinishedChange = Output<typeof unfinishedChange>;

export const unfinishedList = z
  .object({ changes: z.array(unfinishedChange).describe("By status, and then oldest first.") })
  .meta({ id: "UnfinishedChanges" });

const reportRow = z
  .object({
    time: z.string().describe("When the write ended on the first device, or when a read found the change."),
    devices: strings.describe("Their present names."),
    outcome: z.enum(REPORT_OUTCOMES),
    detail: z.string().optional().describe("For people."),
    ...request,
    author: z.string().optional().describe("The person who asked for it, or the last editor that the device names."),
    unverified: strings.optional().describe("The approvers whose names Tenure did not verify."),
    change: z.string().optional(),
    ...revertShape,
    plan: z.string().optional(),
    commit: z.string().optional(),
    pullRequest: z.string().optional().describe("Its URL."),
    version: z.int().optional().describe("Of an out-of-band change: the version of the running configuration."),
  })
  .meta({ id: "ChangeReportRow", description: "Devices with one outcome in one run, or an out-of-band change." });

const deviceRead = z.object({ device: z.string(), time: z.string() }).optional();

export const changeReport = z
  .object({
    since: z.string(),
    until: z.string(),
    selector: z.string().optional(),
    rows: z.array(reportRow).describe("Oldest first."),
    gaps: z.array(z.object({ code: z.enum(GAP_CODES), message: z.string() })).describe("Why rows may be missing."),
    newestFirstRead: deviceRead.describe(
      "The newest of the devices' first reads, if it is after `since`. Earlier changes are not known.",
    ),
    oldestRead: deviceRead.describe(
      "The oldest of the devices' last reads, if it is before `until`. Later changes are not known yet.",
    ),
  })
  .meta({ id: "ChangeReport" });
