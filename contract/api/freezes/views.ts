import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";

export const freezeView = z
  .object({
    calendar: z.string(),
    devices: strings.describe("The calendar's device names and selectors."),
    zone: z.string().describe("The calendar's time zone."),
    from: z.string(),
    until: z.string(),
    isActive: z.boolean(),
    reason: z.string(),
    exceptionsBy: z.string().optional().describe("The people who may grant an exception, as text. Absent: nobody."),
  })
  .meta({ id: "Freeze" });
export type FreezeView = Output<typeof freezeView>;

export const nearFreezes = z
  .array(freezeView)
  .optional()
  .describe("The freezes that are active, or start within 14 days.");
