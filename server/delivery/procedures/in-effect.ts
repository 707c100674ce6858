/** The changes of an unfinished procedure that the network has. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { StepInEffect } from "../../../plan/procedure/procedure-status.ts";
import { revertOf } from "../../../plan/procedure/steps.ts";
import { stepsInEffect } from "../../../plan/procedure/tasks.ts";
import { reportOfHalt } from "./alerts/reports.ts";
import { type ProcedureRun, effectsOf, isRunning, presentSteps } from "./run/procedure-run.ts";
import { devicesWithChange, namesOf, writtenPaths } from "./run/step-changes.ts";
import { inheritedPlans } from "./run/temporary-steps.ts";
import { stepsOf, termsOf } from "../../base/stored/stored-procedure.ts";

export async function allInEffect(store: GraphStore, run: ProcedureRun): Promise<readonly StepInEffect[]> {
  if (run.view.state === PlanState.applied) return [];
  const steps = [...(await inherited(store, run)), ...(await inEffect(store, run))];
  // Once its drain is reverted, an equal drain of a later week is not this procedure's.
  const isReverted = !isRunning(run) && (await reportOfHalt(store, run, "stopped")) === "reverted";
  return isReverted ? steps.filter(({ isTemporary }) => !isTemporary) : steps;
}

/** Of the present round. A temporary change that another plan has undone since is left out. */
async function inEffect(store: GraphStore, run: ProcedureRun): Promise<readonly StepInEffect[]> {
  const steps = presentSteps(run);
  const effects = effectsOf(run);
  const found: StepInEffect[] = [];
  for (const index of stepsInEffect(steps, effects)) {
    const { plan = "", state } = effects.get(index) ?? {};
    const view = await store.plan(plan);
    const isBeingApplied = isRunning(run) && state === "unknown";
    if (view === undefined || isBeingApplied) continue;
    const isCertain = state === "applied";
    const written = [...(await writtenPaths(store, view)).keys()];
    const ids = isCertain && !isRunning(run) ? await devicesWithChange(store, view) : written;
    if (ids.length === 0 && written.length > 0) continue;
    const label = steps[index]?.label ?? "";
    const isTemporary = revertOf(steps, index) !== undefined;
    found.push({ number: index + 1, label, plan, devices: await namesOf(store, ids), isTemporary, isCertain });
  }
  return found;
}

/** The temporary changes of an earlier procedure, which this one was to revert. Each has its number in that procedure. */
async function inherited(store: GraphStore, run: ProcedureRun): Promise<readonly StepInEffect[]> {
  const found: StepInEffect[] = [];
  for (const plan of inheritedPlans(run)) {
    const view = await store.plan(plan);
    const link = view?.plan.step;
    const earlier = link && (await store.plan(link.procedure));
    if (view === undefined || link === undefined || earlier === undefined) continue;
    const devices = await namesOf(store, await devicesWithChange(store, view));
    const label = stepsOf(await termsOf(store, earlier.plan), link.round)[link.index]?.label ?? "";
    const step = { number: link.index + 1, label, plan, procedure: link.procedure };
    if (devices.length > 0) found.push({ ...step, devices, isTemporary: true, isCertain: true });
  }
  return found;
}
