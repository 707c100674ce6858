import { z } from "zod";
import { type ProcedureStatus, STEP_STATES } from "../../../plan/procedure/procedure-status.ts";
import { strings } from "../common.ts";
import { schemaOf } from "../schema.ts";

const step = { number: z.int().describe("From 1."), label: z.string() };

export const procedureStatus = schemaOf<ProcedureStatus>()(
  z.object({
    name: z.string(),
    device: z.string().optional().describe("With `each`: the device of the present round."),
    finished: strings.describe("The devices of the earlier rounds."),
    notStarted: strings.describe("The devices of the later rounds."),
    steps: z.array(z.object({ ...step, state: z.enum(STEP_STATES), plan: z.string().optional() })),
    inEffect: z
      .array(
        z.object({
          ...step,
          plan: z.string(),
          devices: strings,
          isTemporary: z.boolean().describe("A later step was to revert it."),
          procedure: z.string().optional().describe("The earlier procedure whose step it is, in a refresh or revert."),
          isCertain: z.boolean().describe("False: a device may hold only a part of it."),
        }),
      )
      .describe("The steps of the present round whose change the network has. Empty once the plan is applied."),
    isGoingBack: z.boolean(),
    activity: z.string().optional().describe("What it does now. Absent unless it runs."),
    confirmation: z.string().optional().describe("The `confirm` step that waits: `2`, or `spine1:2` with `each`."),
    report: strings.describe("The result of the latest state check, as lines."),
    finishedReport: strings.optional().describe("The last state check of up to three finished rounds, as lines."),
  }),
).meta({ id: "ProcedureStatus", description: "The position of a procedure that has started." });
