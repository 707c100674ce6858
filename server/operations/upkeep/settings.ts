/** The `upkeep` section of `config.yaml`. A task without a section is off. */
import { isAbsolute } from "node:path";
import { z } from "zod";
import { durationSetting } from "../../../runtime/setting-schemas.ts";

const timing = { every: durationSetting, offset: durationSetting.optional() };
const isOffsetShorter = ({ every, offset = 0 }: { every: number; offset?: number | undefined }): boolean =>
  offset < every;
const OFFSET_ERROR = { error: "must be shorter than every", path: ["offset"] };

export const upkeepSchema = z
  .strictObject({
    backup: z
      .strictObject({
        ...timing,
        directory: z.string().refine(isAbsolute, "must be an absolute path"),
        keep: z.number().int().min(1).default(7),
      })
      .refine(isOffsetShorter, OFFSET_ERROR)
      .optional(),
    prune: z
      .strictObject({ ...timing, keepDays: z.number().int().min(1).max(36_500) })
      .refine(isOffsetShorter, OFFSET_ERROR)
      .optional(),
  })
  .prefault({});

export type UpkeepSettings = z.infer<typeof upkeepSchema>;
