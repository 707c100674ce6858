/** The fields of a `kind: procedure` document. */
import { z } from "zod";
import { DURATION_FORM, parseDuration } from "../../model/duration.ts";
import {
  checkListSchema,
  countFields,
  durationSeconds,
  expectGainSchema,
  expectLossSchema,
} from "../documents/checks/check-spec.ts";
import { devicesSchema } from "../documents/targets.ts";

const MAX_STEPS = 50;

const NAME = "expected up to 63 letters, digits, dots, hyphens and underscores";
const name = z.string(NAME).regex(/^[A-Za-z0-9][\w.-]{0,62}$/u, NAME);
const text = z.string().min(1).max(2000);
const DURATION = `expected ${DURATION_FORM}`;
const duration = z.string(DURATION).refine((each) => parseDuration(each) !== undefined, DURATION);
const SHORT = "expected a duration such as 0s, 30s or 2m";
const shortDuration = z.string(SHORT).refine((each) => durationSeconds(each) !== undefined, SHORT);

const device = text.optional().describe("A name or a selector. With `each`, the default is the present device.");

const loadedFile = {
  file: text.optional().describe("Relative to the procedure's file."),
  text: z.string().min(1).optional().describe("In place of `file`: the configuration itself."),
};

const load = z.strictObject({
  device,
  ...loadedFile,
  also: z
    .array(z.strictObject({ device: text.describe("A name or a selector."), ...loadedFile }))
    .min(1)
    .max(100)
    .optional()
    .describe("Further devices, each with its own file or text. They change in the same transaction."),
  replace: z.array(text).max(200).optional().describe("Subtrees in which all that the configuration lacks is deleted."),
});

export const ACTIONS = ["put", "load", "set", "delete", "revert", "wait", "confirm", "check"] as const;

const step = z
  .strictObject({
    name: name.optional(),
    put: z
      .union([text, z.array(text).min(1).max(100)], "expected a file, or a list of files")
      .optional()
      .describe("Files of services and resources, relative to the procedure's file."),
    repair: z.boolean().optional().describe("For `put`: as `--repair`, undo overrides and newer edits."),
    load: load.optional(),
    set: z.strictObject({ device, path: text, value: z.json().optional(), secretRef: text.optional() }).optional(),
    delete: z.strictObject({ device, path: text }).optional(),
    revert: name.optional().describe("The name of an earlier change."),
    wait: duration.optional(),
    confirm: z.string().trim().min(1).max(200).optional().describe("What to do before `tenure plan continue`."),
    check: z.literal("state", "expected state").optional().describe("Compares with the state before the first step."),
    checks: checkListSchema.optional().describe("For a change: the health checks of its plan."),
    expectLoss: expectLossSchema
      .optional()
      .describe("For a change: the prefixes, peers, ports, VLANs, VRFs and filters whose loss is intended."),
    expectGain: expectGainSchema
      .optional()
      .describe("For a change: the prefixes and peers of intended new advertisements."),
    delay: shortDuration.optional().describe("For `check`: the wait before the first read. Default: 45s."),
    settle: shortDuration.optional().describe("For `check`: the time that it has to pass. Default: 60s."),
    witnesses: z.array(text).min(1).max(20).optional().describe("For `check`: further devices to compare."),
    except: z
      .array(text)
      .min(1)
      .max(100)
      .optional()
      .describe("For `check`: tables, rows and prefixes that may be lost."),
    ...countFields,
  })
  .describe(`Exactly one of ${ACTIONS.join(", ")}.`);

export const procedureSchema = z
  .strictObject({
    kind: z.literal("procedure", "expected procedure"),
    name,
    description: z.string().trim().min(1).max(1000).optional().describe("The default comment of its plan."),
    each: devicesSchema.optional().describe("Runs all steps on one of these devices at a time."),
    checkEach: z.boolean().optional().describe("With `each`: end each round with `check: state`. Default: true."),
    onFailure: z.enum(["stop", "revert"]).optional().describe("Default: stop."),
    revertWithin: duration.optional().describe("How long after its window reverts may still run. Default: 4h."),
    steps: z.array(step).min(1).max(MAX_STEPS),
  })
  .describe("Changes, checks, waits, confirmations and reverts that run in order under one approval.");

export type ProcedureFields = z.output<typeof procedureSchema>;
export type StepFields = z.output<typeof step>;
