import { z } from "zod";
import { runningState, runningText } from "../running/views.ts";
import type { Output } from "../schema.ts";

const fileShape = {
  comment: z.string().describe("The mark that starts a comment in the device's text."),
  guessesSecrets: z.boolean().describe("Its profile recognises secrets only by their words, and may miss one."),
  skippedReads: z.array(z.string()).optional().describe("The separate reads that the option `skipReads` leaves out."),
};

export const exportedDevice = runningState
  .pick({ device: true, name: true, latest: true, readAt: true, missed: true })
  .extend({
    removed: z.boolean(),
    paused: z.boolean(),
    isOverdue: z.boolean().describe("Its last read is too old."),
    damage: z.string().optional().describe("Why its versions cannot be listed."),
    readError: z.string().optional().describe("Why its last read failed."),
    ...fileShape,
  })
  .meta({ id: "RunningDevice" });
export type ExportedDevice = Output<typeof exportedDevice>;

export const expectedText = runningText
  .pick({ format: true, text: true, omitted: true })
  .extend(fileShape)
  .meta({ id: "ExpectedConfiguration" });
export type ExpectedText = Output<typeof expectedText>;
