import { z } from "zod";
import { strings } from "../common.ts";
import { decisionSource } from "../identity/views.ts";
import type { Output } from "../schema.ts";
import { planState } from "./plan-run.ts";

const text = z.string().optional();

export const changeEvent = z
  .object({
    kind: z
      .enum(["requested", "planned", "approved", "refused", "exception", "started", "retried", "ended", "cancelled"])
      .describe("`planned`: a further plan. `ended`: a run or a plan. `cancelled`: a change whose plan had ended."),
    time: z.string(),
    plan: z.string(),
    device: text.describe("If the plan is for one device that had missed the change: its name."),
    actor: text.describe("Absent if a timer or Tenure acted, and where `message` names the person."),
    message: text.describe("A comment or a reason."),
    state: planState.optional().describe("Of `ended`: the state of the plan."),
    keepsApprovals: z.boolean().optional().describe("Of `planned`: it got the approvals of an earlier plan."),
    decision: text.describe("Of `refused`: what the actor tried, such as `approve`."),
    teamsOnly: strings.optional().describe("Of `approved`: an author's consent for these teams."),
    workflowUrl: text.describe("Of the start of a run: its attempts in Temporal's UI."),
    ...decisionSource,
  })
  .meta({ id: "ChangeEvent", description: "An event of a change. Pruned plans and runs have none." });
export type ChangeEvent = Output<typeof changeEvent>;
