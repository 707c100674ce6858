/** The order in which a round goes forward and back. */
import type { Step } from "../documents/procedure-terms.ts";
import { drainAt, drainedReadOf } from "./drained-checks.ts";
import { isTemporary, revertOf } from "./steps.ts";

export type Task =
  /** Previews the round again, before its first write. */
  | { readonly kind: "precheck" }
  /** Reads the devices that take the traffic of the round's device. With `before`, just before this step drains it. */
  | { readonly kind: "partners"; readonly before?: number }
  /** Reads the state with which its checks compare. With `before`, that of the drained devices before this step. */
  | { readonly kind: "baseline"; readonly before?: number }
  | { readonly kind: "step"; readonly index: number }
  /** The way back of a step. */
  | { readonly kind: "back"; readonly index: number };

/** What the plans of one change step have done. */
export interface Effect {
  /** `unknown`: a device may hold a part of the step, or of its way back. */
  readonly state: "applied" | "reverted" | "unknown";
  /** The step's own plan. */
  readonly plan: string;
  /** That plan had nothing to change. */
  readonly isEmpty: boolean;
}

/** By the index of the step. A step that has changed nothing is absent. */
export type Effects = ReadonlyMap<number, Effect>;

export function roundTasks(steps: readonly Step[], hasBaseline: boolean): readonly Task[] {
  const needsBaseline = !hasBaseline && steps.some(({ kind }) => kind === "check");
  return [
    { kind: "precheck" },
    { kind: "partners" },
    ...(needsBaseline ? [{ kind: "baseline" } as const] : []),
    ...stepTasks(steps, 0),
  ];
}

export function stepTasks(steps: readonly Step[], from: number): readonly Task[] {
  const reads = new Set(steps.map((_, index) => drainedReadOf(steps, index)));
  return [...steps.keys()].slice(from).flatMap((index): readonly Task[] => {
    const step = { kind: "step", index } as const;
    if (reads.has(index)) return [{ kind: "baseline", before: index }, step];
    return index > 0 && startsDrain(steps, index) ? [{ kind: "partners", before: index }, step] : [step];
  });
}

/** The tasks that a stopped round has left. What it read of the partners before the stop no longer counts. */
export function resumedTasks(steps: readonly Step[], tasks: readonly Task[]): readonly Task[] {
  const [task] = tasks;
  const drains = task?.kind === "step" && startsDrain(steps, task.index);
  return drains ? [{ kind: "partners", before: task.index }, ...tasks] : tasks;
}

function startsDrain(steps: readonly Step[], index: number): boolean {
  return revertOf(steps, index) !== undefined && drainAt(steps, index) === undefined;
}

/** The index after the last change that is applied. */
export function firstOpenStep(effects: Effects): number {
  const applied = [...effects].filter(([, { state, isEmpty }]) => state === "applied" && !isEmpty);
  return Math.max(-1, ...applied.map(([index]) => index)) + 1;
}

/** The steps whose change the devices have, or may have. A step and its applied revert cancel out. */
export function stepsInEffect(steps: readonly Step[], effects: Effects): readonly number[] {
  const isApplied = (index: number | undefined): boolean => effects.get(index ?? -1)?.state === "applied";
  return steps.flatMap((step, index) => {
    const effect = effects.get(index);
    if (step.kind !== "change" || effect === undefined || effect.state === "reverted" || effect.isEmpty) return [];
    if (effect.state === "unknown") return [index];
    return step.reverts !== undefined || isApplied(revertOf(steps, index)) ? [] : [index];
  });
}

/**
 * The way back passes through the states of the way forward. After each revert, it repeats the waits that followed that
 * change. So a change that was made on a drained device is also reverted on a drained one:
 *
 *     forward   drain, wait 30s, mtu, check, undrain, check (fails)
 *     back      drain again, wait 30s, revert mtu, check, undrain
 *
 * The check before the undrain is repeated because the revert of a change can reset a session as the change did.
 */
export function backTasks(steps: readonly Step[], effects: Effects): readonly Task[] {
  if (stepsInEffect(steps, effects).length === 0) return [];
  const applied = [...steps.keys()].filter((index) => {
    const effect = effects.get(index);
    return effect?.state === "applied" && !effect.isEmpty;
  });
  const [first] = applied;
  return applied.reverse().flatMap((index, position): readonly Task[] => {
    const hasRevertedChange = applied.slice(0, position).some((each) => !isTemporary(steps, each));
    const checks = hasRevertedChange ? checksBefore(steps, revertOf(steps, index)) : [];
    const waits = index === first ? [] : waitsAfter(steps, index);
    return [...checks, { kind: "back", index }, ...waits];
  });
}

/** Those between this step and the change before it. */
function checksBefore(steps: readonly Step[], index: number | undefined): readonly Task[] {
  const checks: Task[] = [];
  for (let before = (index ?? 0) - 1; before >= 0 && steps[before]?.kind !== "change"; before -= 1)
    if (steps[before]?.kind === "check") checks.unshift({ kind: "step", index: before });
  return checks;
}

function waitsAfter(steps: readonly Step[], index: number): readonly Task[] {
  const step = steps[index];
  const change = step?.kind === "change" ? (step.reverts ?? index) : index;
  const waits: Task[] = [];
  for (let next = change + 1; next < steps.length && steps[next]?.kind !== "change"; next += 1)
    if (steps[next]?.kind === "wait") waits.push({ kind: "step", index: next });
  return waits;
}

/** Whether a plan has done what the task is for. */
export function isDone(task: Task, effects: Effects): boolean {
  if (task.kind === "step") return effects.get(task.index)?.state === "applied";
  return task.kind === "back" && effects.get(task.index)?.state === "reverted";
}
