import { z } from "zod";
import { CHANGE_STATUSES } from "../../../plan/lifecycle/status.ts";
import type { Output } from "../schema.ts";
import { planRun, planState } from "./plan-run.ts";

export const changeSummary = z
  .object({
    id: z.string().describe("The id of its first plan that is still stored."),
    status: z.enum(CHANGE_STATUSES),
    reason: z.string().optional().describe("Why it has that status, for people."),
    plan: z.string().describe("The plan that stands for it now."),
  })
  .meta({ id: "ChangeSummary", description: "What a person asked for. Its plans are the attempts to carry it out." });
export type ChangeSummary = Output<typeof changeSummary>;

const changePlan = z
  .object({
    plan: z.string(),
    role: z
      .enum(["first", "refresh", "replacement", "late"])
      .describe("A person makes a `refresh`, and Tenure a `replacement`. A `late` plan is for one device."),
    state: planState,
    device: z.string().optional().describe("The name of that device."),
  })
  .meta({ id: "ChangePlan" });

export const revertShape = {
  reverts: z.string().optional().describe("The change that this one reverts."),
  revertedBy: z.string().optional().describe("The applied change that has reverted this one."),
};

export const changeDetail = changeSummary
  .extend({
    ...revertShape,
    plans: z.array(changePlan).describe("Oldest first."),
    runs: z.array(planRun).describe("Of all its plans, oldest first."),
    workflowUrl: z.string().optional().describe("Once it is approved: its page in Temporal's UI."),
  })
  .meta({ id: "Change" });
export type ChangeDetail = Output<typeof changeDetail>;
