import { z } from "zod";
import { PlanState } from "../../plan-state.ts";
import type { Output } from "../schema.ts";

export const planState = z.enum(PlanState).meta({ id: "PlanState" });

export const planRun = z
  .object({
    plan: z.string(),
    started: z.string(),
    ended: z.string().optional(),
    actor: z.string().optional().describe("Who started, retried or continued it. Absent if a timer or Tenure did."),
    isRetry: z.boolean().describe("It retries a plan, or continues a procedure."),
    state: planState.describe("The state in which it left the plan, or `applying`."),
    reason: z.string().optional().describe("Why it ended in that state."),
    workflowUrl: z.string().optional().describe("The workflow with its attempts, in Temporal's UI."),
  })
  .meta({ id: "PlanRun", description: "One run of a plan. A run is not listed once its start has been pruned." });
export type PlanRunView = Output<typeof planRun>;
