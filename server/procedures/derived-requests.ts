/** The requests of `plan refresh` and `plan revert` for a procedure that has run, in whole or in part. */
import type { ProcedureRequest, RequestedRound, RequestedStep } from "../../contract/procedure.ts";
import { isUndo, revertOf } from "../../plan/procedure/steps.ts";
import { type Effects, backTasks, firstOpenStep } from "../../plan/procedure/tasks.ts";
import { type ProcedureRun, effectsOf } from "./run/procedure-run.ts";
import { stepsOf } from "./stored-procedure.ts";

/** The steps after the last applied change, and the later rounds. A check still compares with the first baseline. */
export function remainingRequest(request: ProcedureRequest, run: ProcedureRun): ProcedureRequest {
  const { round, baseline, reached, isGoingBack } = run.progress;
  const [present, ...later] = request.rounds.slice(round);
  const effects = effectsOf(run);
  const open = firstOpenStep(effects);
  if (present === undefined || open === 0) return { ...request, rounds: request.rounds.slice(round) };
  const isAtStep = !isGoingBack && reached > open;
  const from = isAtStep ? reached : open;
  const steps = present.steps.slice(from).map((step) => movedStep(step, from, effects));
  return { ...request, rounds: [...(steps.length === 0 ? [] : [{ ...present, steps, baseline }]), ...later] };
}

function movedStep(step: RequestedStep, from: number, effects: Effects): RequestedStep {
  if (step.kind !== "revert") return step;
  if (step.reverts >= from) return { ...step, reverts: step.reverts - from };
  const plan = effects.get(step.reverts)?.plan ?? "";
  const { label, place, checks } = step;
  return { kind: "change", label, place, checks, change: { kind: "revert", plan }, revertsPlan: plan };
}

/** The way back of each round, last round first. So a device is drained again before its change is reverted. */
export function reverseRequest(request: ProcedureRequest, run: ProcedureRun): ProcedureRequest {
  const rounds = request.rounds
    .slice(0, run.progress.round + 1)
    .map((round, index) => reverseRound(round, run, index))
    .filter(({ steps }) => steps.length > 0);
  return { ...request, name: `revert-${request.name}`, rounds: rounds.reverse(), commit: undefined };
}

function reverseRound({ device, steps: requested }: RequestedRound, run: ProcedureRun, round: number): RequestedRound {
  const reviewed = stepsOf(run.terms, round);
  const effects = effectsOf(run, round);
  const tasks = backTasks(reviewed, effects).flatMap((task) => ("index" in task ? task : []));
  const positionOf = (index: number | undefined): number =>
    tasks.findIndex((task) => task.kind === "back" && task.index === index);
  const steps = tasks.flatMap(({ kind, index }): RequestedStep | [] => {
    if (kind === "step") return requested[index] ?? [];
    const label = `undo ${reviewed[index]?.label ?? ""}`;
    const plan = effects.get(index)?.plan ?? "";
    const undone = revertOf(reviewed, index);
    // The new round has made this temporary change again, and now ends it.
    if (positionOf(undone) !== -1) return { kind: "revert", label, reverts: positionOf(undone) };
    return {
      kind: "change",
      label,
      change: { kind: "revert", plan },
      revertsPlan: undone === undefined ? undefined : plan,
    };
  });
  // An earlier procedure made these temporary changes, so no step of this round would end them.
  const reopened = reviewed.flatMap((step, index): RequestedStep | [] => {
    const isReopened = step.kind === "change" && isUndo(step) && step.reverts === undefined && positionOf(index) !== -1;
    return isReopened ? { kind: "revert", label: step.label, reverts: positionOf(index) } : [];
  });
  const check = requested.filter(({ kind }) => kind === "check").slice(-1);
  return { device, steps: steps.length === 0 ? [] : [...steps, ...reopened, ...check] };
}
