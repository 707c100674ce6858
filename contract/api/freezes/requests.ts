import { z } from "zod";
import { permissionsShape } from "../changes/requests.ts";
import type { Output } from "../schema.ts";

const text = z.string().trim().min(1);
const label = { title: permissionsShape.title, comment: permissionsShape.comment };

export const startFreezeRequest = z.strictObject({
  devices: z.array(text).min(1).describe("Names and selectors."),
  from: text.optional().describe("Its start. The default is now."),
  until: text.describe("Its end, such as `mon 06:00` or `+2d`. A time without an offset is in the team's zone."),
  reason: text.max(200),
  ...label,
});
export type StartFreezeRequest = Output<typeof startFreezeRequest>;

export const endFreezeRequest = z.strictObject({
  names: z
    .array(text)
    .describe("The name of its calendar, or its devices as the calendar has them. None: the only freeze."),
  ...label,
});
export type EndFreezeRequest = Output<typeof endFreezeRequest>;
