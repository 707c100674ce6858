/** The requests of `plan refresh` and `plan revert` for a procedure that has run, in whole or in part. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { ProcedureRequest, RequestedRound, RequestedStep } from "../../../contract/procedure.ts";
import type { Step } from "../../../plan/documents/procedure-terms.ts";
import { isTemporary, revertOf } from "../../../plan/procedure/steps.ts";
import { type Effects, backTasks, firstOpenStep, stepsInEffect } from "../../../plan/procedure/tasks.ts";
import { isChange } from "./step-jobs.ts";
import { type ProcedureRun, drainedReadAt, drainedReadIn, effectsOf, presentSteps } from "./run/procedure-run.ts";
import { withGains } from "./run/gains.ts";
import type { Gain, RoundReads } from "./run/progress.ts";
import { stepsOf } from "../../base/stored/stored-procedure.ts";

/** The steps after the last applied change, and the later rounds. A check still compares with the first baseline. */
export function remainingRequest(request: ProcedureRequest, run: ProcedureRun): ProcedureRequest {
  const { round, baseline, reached, isGoingBack } = run.progress;
  const [present, ...later] = request.rounds.slice(round);
  const effects = effectsOf(run);
  const open = firstOpenStep(effects);
  if (present === undefined || open === 0) return { ...request, rounds: request.rounds.slice(round) };
  const isAtStep = !isGoingBack && reached > open;
  const from = isAtStep ? reached : open;
  const drained = openDrainedRead(run);
  const steps = present.steps.slice(from).map((step) => movedStep(step, from, effects));
  const earlierPlans = [...(present.earlierPlans ?? []), ...lastingPlans(presentSteps(run), effects)];
  const rest = steps.length === 0 ? [] : [{ ...present, steps, baseline, drained, earlierPlans }];
  return { ...request, rounds: [...rest, ...later] };
}

function lastingPlans(steps: readonly Step[], effects: Effects): readonly string[] {
  const lasting = stepsInEffect(steps, effects).filter((index) => !isTemporary(steps, index));
  return lasting.flatMap((index) => effects.get(index)?.plan ?? []);
}

/** Undefined unless the drain under which it was taken is still in effect. */
function openDrainedRead(run: ProcedureRun): RequestedRound["drained"] {
  return drainedReadAt(run, Math.max(0, firstOpenStep(effectsOf(run)) - 1));
}

function movedStep(step: RequestedStep, from: number, effects: Effects): RequestedStep {
  if (step.kind !== "revert") return step;
  if (step.reverts >= from) return { ...step, reverts: step.reverts - from };
  const plan = effects.get(step.reverts)?.plan ?? "";
  const { label, place, checks, expectLoss } = step;
  return { kind: "change", label, place, checks, expectLoss, change: { kind: "revert", plan }, revertsPlan: plan };
}

/** What a procedure has kept for the checks of its revert. */
interface History {
  readonly isRoundGone: boolean;
  readonly finishedReads: readonly RoundReads[];
  readonly gains: readonly Gain[];
}

/** The way back of each round, last round first. So a device is drained again before its change is reverted. */
export function reverseRequest(request: ProcedureRequest, run: ProcedureRun, history: History): ProcedureRequest {
  const { isRoundGone, finishedReads, gains } = history;
  const reads = new Map([...finishedReads, run.progress].map((each) => [each.round, each]));
  const rounds = request.rounds
    .slice(0, run.progress.round + (isRoundGone ? 0 : 1))
    .map((round, index) => reverseRound(withGains(round, index, gains), run, reads.get(index) ?? { round: index }))
    .filter(({ steps }) => steps.length > 0);
  return { ...request, name: `revert-${request.name}`, rounds: rounds.reverse(), commit: undefined };
}

function reverseRound(
  { device, partners, gained, steps: requested }: RequestedRound,
  run: ProcedureRun,
  reads: RoundReads,
): RequestedRound {
  const { round } = reads;
  const reviewed = stepsOf(run.terms, round);
  const effects = effectsOf(run, round);
  const tasks = backTasks(reviewed, effects).flatMap((task) => ("index" in task ? task : []));
  const positionOf = (index: number | undefined): number =>
    tasks.findIndex((task) => task.kind === "back" && task.index === index);
  const steps = tasks.flatMap(({ kind, index }): RequestedStep | [] => {
    if (kind === "step") return withOriginal(requested[index], drainedReadIn(reads, reviewed, index) ?? reads.baseline);
    const label = reverseLabel(reviewed, index);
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
  const inherited = reviewed.flatMap((step, index): RequestedStep | [] => {
    if (step.kind !== "change" || step.revertsPlan === undefined) return [];
    const position = positionOf(index);
    return position === -1 ? (requested[index] ?? []) : { kind: "revert", label: step.label, reverts: position };
  });
  if (steps.length === 0) return { device, steps };
  // A baseline that is read on a drained device would hide sessions that never return.
  const isUnfinished = round === run.progress.round && run.view.state !== PlanState.applied;
  const baseline = isUnfinished ? run.progress.baseline : undefined;
  const drained = isUnfinished ? openDrainedRead(run) : undefined;
  const closing = closingSteps(requested).flatMap((step) => withOriginal(step, reads.baseline));
  return { device, partners, steps: [...steps, ...inherited, ...closing], baseline, drained, gained };
}

function withOriginal(step: RequestedStep | undefined, original: RequestedStep["original"]): RequestedStep | [] {
  return step?.kind === "check" ? { ...step, original } : (step ?? []);
}

function reverseLabel(steps: readonly Step[], index: number): string {
  const step = steps[index];
  const reverted = step?.kind === "change" ? steps[step.reverts ?? -1] : undefined;
  return reverted === undefined ? `undo ${step?.label ?? ""}` : `${reverted.label} again`;
}

/** The steps after the last change, so that a device is back before the next is drained. A check is among them if there is one. */
function closingSteps(steps: readonly RequestedStep[]): readonly RequestedStep[] {
  const closing = steps.slice(steps.map(isChange).lastIndexOf(true) + 1);
  const isCheck = ({ kind }: RequestedStep): boolean => kind === "check";
  return closing.some(isCheck) ? closing : [...closing, ...steps.filter(isCheck).slice(-1)];
}
