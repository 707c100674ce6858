/** Steps around drift: it is found, and a plan corrects it. */
import { z } from "zod";
import { checkFact } from "../fact.ts";
import type { Step } from "../stage.ts";
import { planSummarySchema, takeNewPlan } from "./plans.ts";

const driftSchema = z.object({
  outcomes: z.array(z.object({ kind: z.enum(["in-sync", "drift"]), operations: z.number().optional() })),
});
const DRIFT_EXIT = 3;

/** `drift` ends with exit code 3; nothing is repaired by itself. */
export function driftFound(device: string, expected: { readonly operations: number }): Step {
  return async (stage) => {
    const { outcomes } = await stage.tenure(["drift", device], driftSchema, { exit: DRIFT_EXIT });
    const [outcome] = outcomes;
    checkFact(`drift of ${device}`, { expected: [{ kind: "drift", ...expected }], found: outcomes });
    stage.narrator.say(`${device} has drifted. Operations needed to correct it: ${String(outcome?.operations ?? 0)}.`);
  };
}

export function planEnforce(device: string): Step {
  return async (stage) => {
    takeNewPlan(stage, await stage.tenure(["plan", "create", "--device", device], planSummarySchema), "enforce");
  };
}
