import { z } from "zod";

/** The `runningHistory` section of `config.yaml`. Without `keepDays`, versions do not expire. */
export const runningHistorySchema = z
  .strictObject({ keepDays: z.number().int().min(1).max(36_500).optional() })
  .prefault({});

export type RunningHistorySettings = z.infer<typeof runningHistorySchema>;
