/** The temporary changes of a procedure, such as a drain. */
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { isTemporary, isUndo } from "../../../../plan/procedure/steps.ts";
import { INHERITED_DRAIN } from "../../../../plan/procedure/drained-checks.ts";
import { type ProcedureRun, effectsOf, presentSteps } from "./procedure-run.ts";

interface Temporary {
  /** The plan that made it. */
  readonly plan: string;
  /** The index of its step, or `INHERITED_DRAIN` if an earlier procedure made it. */
  readonly madeAt: number;
  /** The index of the step that reverts it. */
  readonly revertAt: number;
  /** Neither that step nor a way back has reverted it. */
  readonly isOpen: boolean;
}

/** Those of the present round that have been made. */
function temporaries(run: ProcedureRun): readonly Temporary[] {
  const effects = effectsOf(run);
  return presentSteps(run).flatMap((step, revertAt) => {
    if (step.kind !== "change") return [];
    const madeAt = step.reverts ?? INHERITED_DRAIN;
    const made = effects.get(madeAt);
    const plan = step.revertsPlan ?? made?.plan;
    const isOpen = effects.get(revertAt)?.state !== "applied" && made?.state !== "reverted";
    return plan === undefined ? [] : { plan, madeAt, revertAt, isOpen };
  });
}

async function plansThatWrote(store: GraphStore, changes: readonly Temporary[]): Promise<readonly PlanView[]> {
  const views = await Promise.all(changes.map(({ plan }) => store.plan(plan)));
  return views.flatMap((view) => (view !== undefined && view.plan.operations > 0 ? view : []));
}

/** The plans that have written to devices, and that a step of this round has yet to revert. */
export function awaitingRevert(store: GraphStore, run: ProcedureRun): Promise<readonly PlanView[]> {
  const open = temporaries(run).filter(({ isOpen }) => isOpen);
  return plansThatWrote(store, open);
}

/**
 * The plans of the temporary changes that are made before this step and reverted after it. The step relies on them, and so
 * does its way back. A task that itself ends a temporary change relies on none.
 */
export function reliedOn(
  store: GraphStore,
  run: ProcedureRun,
  { index, isBack }: { readonly index: number; readonly isBack?: boolean | undefined },
): Promise<readonly PlanView[]> {
  const steps = presentSteps(run);
  const step = steps[index];
  const isExempt = step?.kind !== "change" || (isBack === true ? isTemporary(steps, index) : isUndo(step));
  const around = temporaries(run).filter(({ madeAt, revertAt }) => madeAt < index && index < revertAt);
  return plansThatWrote(store, isExempt ? [] : around);
}

/** The plans of an earlier procedure whose temporary changes this one has yet to revert. */
export function inheritedPlans(run: ProcedureRun): readonly string[] {
  const inherited = temporaries(run).filter(({ madeAt, isOpen }) => madeAt === INHERITED_DRAIN && isOpen);
  return inherited.map(({ plan }) => plan);
}
