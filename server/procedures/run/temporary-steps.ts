/** The temporary changes of a procedure, such as a drain. */
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ProcedureRun, effectsOf, presentSteps } from "./procedure-run.ts";

/** The plans that have written to devices, and that a step of this round has yet to revert. */
export async function awaitingRevert(store: GraphStore, run: ProcedureRun): Promise<readonly PlanView[]> {
  const effects = effectsOf(run);
  const views: PlanView[] = [];
  for (const [index, step] of presentSteps(run).entries()) {
    if (step.kind !== "change" || effects.get(index)?.state === "applied") continue;
    const target = effects.get(step.reverts ?? -1);
    const view = await store.plan(step.revertsPlan ?? (target?.state === "reverted" ? "" : (target?.plan ?? "")));
    if (view !== undefined && view.plan.operations > 0) views.push(view);
  }
  return views;
}

/** The plans of the temporary changes that are made before this step and reverted after it. */
export async function temporariesAround(
  store: GraphStore,
  run: ProcedureRun,
  index: number,
): Promise<readonly PlanView[]> {
  const effects = effectsOf(run);
  const views: PlanView[] = [];
  for (const step of presentSteps(run).slice(index + 1)) {
    if (step.kind !== "change") continue;
    const own = step.reverts !== undefined && step.reverts < index ? effects.get(step.reverts)?.plan : undefined;
    const view = await store.plan(step.revertsPlan ?? own ?? "");
    if (view !== undefined && view.plan.operations > 0) views.push(view);
  }
  return views;
}

/** The steps that have yet to revert a temporary change of an earlier procedure, each with the plan that made it. */
export function openInheritedSteps(run: ProcedureRun): readonly { readonly index: number; readonly plan: string }[] {
  const effects = effectsOf(run);
  return presentSteps(run).flatMap((step, index) => {
    const plan = step.kind === "change" ? step.revertsPlan : undefined;
    return plan === undefined || effects.get(index)?.state === "applied" ? [] : { index, plan };
  });
}
