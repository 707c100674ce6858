/** Before the first write of a round, finds what would stop a later step while a device is drained. */
import type { PreviewedStep } from "../../../../contract/activities/procedure.ts";
import { isUndo, stepText } from "../../../../plan/procedure/steps.ts";
import { type Reason, reasonsLine } from "../../../../plan/review/reason.ts";
import { supersededText } from "../../commits/superseded.ts";
import { lapsedApprovals } from "../../plans/decisions/approver-standing.ts";
import { knownBlockers } from "../../plans/known-blockers.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { readPreview } from "../preview/preview-chain.ts";
import { stepDifferences } from "./approve-step.ts";
import { type ProcedureRun, hasChangedNetwork, presentSteps } from "./procedure-run.ts";
import { recordFact } from "../../../../graph/plans/plan-facts.ts";

/** The first problem. `previews` are those that were just made. */
export async function precheckProblem(
  context: ServerContext,
  run: ProcedureRun,
  previews: readonly PreviewedStep[],
): Promise<Reason | undefined> {
  const { plan } = run.view.plan;
  // A later commit does not stop a procedure half-way.
  const superseded = hasChangedNetwork(run) ? undefined : supersededText(context.store, run.view);
  if (superseded !== undefined) return { code: "superseded", message: superseded };
  const lapse = await reportLapse(context, run);
  if (lapse !== undefined) return lapse;
  const { device } = run.terms.rounds[run.progress.round] ?? {};
  for (const { index, forward } of previews) {
    const step = presentSteps(run)[index];
    if (step?.kind !== "change") continue;
    const name = stepText(index, step, device);
    const preview = await readPreview(context, forward);
    const differences = await stepDifferences(context, step.plan, preview.plan.digest);
    if (differences.length > 0) {
      const message = `${name} is no longer the reviewed change: ${differences.join("; ")}`;
      return { code: "stale", message, remedy: `tenure plan refresh ${plan}` };
    }
    const { sections, options } = await planContents(context.store, preview.plan);
    const [blocker] = await knownBlockers(context, { sections, options, plan });
    if (blocker !== undefined) return { ...blocker, message: `${name} could not be sent: ${blocker.message}` };
  }
  return undefined;
}

/** A round that begins with an undrain may start. Each of its later steps asks again. */
async function reportLapse(context: ServerContext, run: ProcedureRun): Promise<Reason | undefined> {
  const first = presentSteps(run).find((step) => step.kind === "change");
  if (first !== undefined && isUndo(first)) return undefined;
  const lapsed = await lapsedApprovals(context, run.view);
  const [reason] = lapsed;
  if (reason === undefined) return undefined;
  const message = `the procedure needs a new approval: ${reasonsLine(lapsed)}`;
  await recordFact(context.store, run.view.plan.plan, "Spoiled", message);
  return { ...reason, message };
}
