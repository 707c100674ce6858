/** The position of a procedure. It is a document, which a fact about its plan names. */
import type { List } from "../../../../contract/list.ts";
import type { DeviceGains } from "../../../../contract/procedure.ts";
import type { StateOutcome } from "../../../../contract/workflows/state.ts";
import { canonicalText, readFormat } from "../../../../graph/documents/typed-documents.ts";
import { type Mutex, createMutex } from "../../../../graph/mutex.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Task } from "../../../../plan/procedure/tasks.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { storedFact } from "../../../../graph/plans/plan-facts.ts";

export const PROGRESS_FORMAT = "tenure-progress/1";

export interface Progress {
  readonly format: typeof PROGRESS_FORMAT;
  /** Grows with each change, so that the result of an action counts once. */
  readonly sequence: number;
  /** The id of the retry that continued it last. */
  readonly retry?: string | undefined;
  readonly round: number;
  /** The rest of the round, forward or back. The first task is the present one. */
  readonly tasks: readonly Task[];
  readonly isGoingBack: boolean;
  /** The index of the step that the way forward has come to. */
  readonly reached: number;
  /** The number of plan ids that its steps have taken. */
  readonly plans: number;
  readonly attempt?: Attempt | undefined;
  readonly baseline?: List<StateOutcome> | undefined;
  /** The latest of this round. */
  readonly drained?: DrainedRead | undefined;
  /** The others of this round. A check needs one again once an inner drain is reverted. */
  readonly earlierDrained?: readonly DrainedRead[] | undefined;
  /** The result of the latest check of this round. */
  readonly report?: readonly string[] | undefined;
  /** That of each of the latest finished rounds, oldest first. */
  readonly finishedReports?: readonly (readonly string[])[] | undefined;
  /** The digest of the reads of the finished rounds. Their revert compares with them. */
  readonly finishedReads?: string | undefined;
  /** Format versions 15 and 16 kept these in place of `finishedReads`. */
  readonly gains?: List<Gain> | undefined;
  /** Until this time, in epoch milliseconds, no window or expiry stops a revert. */
  readonly undoUntil: number;
  /** Why it has stopped, or goes back. */
  readonly reasons: readonly Reason[];
  readonly hasEnded: boolean;
}

export type RoundReads = Pick<Progress, "round" | "baseline" | "drained" | "earlierDrained">;

/** Format version 15 stored `keys`, which are exceptions for all tables and devices of the round. */
export type Gain = { readonly round: number } & (DeviceGains | { readonly keys: readonly string[] });

/** The state of the drained devices before their change, and the `drainAt` of that change. */
interface DrainedRead {
  readonly drain: number;
  readonly reads: List<StateOutcome>;
}

/** What has been tried for the present task. */
interface Attempt {
  /** Of a change: the plan that makes it. */
  readonly plan?: string | undefined;
  /** Of a change: its earlier plans that were stale when they started. */
  readonly stalePlans?: number | undefined;
  /** Of a check: when its time to settle ends. */
  readonly until?: number | undefined;
  /** Of a check: by device, the number of its latest reads, in a row, that lacked a table. */
  readonly failedReads?: Readonly<Record<string, number>> | undefined;
  /** Of a check: it has failed under a drain, and the partners are read before the procedure acts on that. */
  readonly failure?: Reason | undefined;
}

/** Whoever reads a position in order to write the next one runs in it. */
export const progressLock: Mutex = createMutex();

/** Undefined until the procedure has started. */
export async function readProgress(store: GraphStore, plan: string): Promise<Progress | undefined> {
  const digest = (await storedFact(store, plan, "Progress"))?.document;
  if (digest === undefined) return undefined;
  return readFormat<Progress>((each) => store.documents.getText(each), digest, PROGRESS_FORMAT);
}

/** When it came to its present position. */
export async function progressTime(store: GraphStore, plan: string): Promise<string | undefined> {
  return (await storedFact(store, plan, "Progress"))?.time;
}

export async function saveProgress(store: GraphStore, plan: string, changed: Progress): Promise<Progress> {
  const progress = { ...changed, sequence: changed.sequence + 1 };
  await store.recordChange({
    event: "fact",
    plan,
    type: "Progress",
    holds: true,
    message: `round ${String(progress.round + 1)}, step ${String(progress.reached + 1)}`,
    document: await store.documents.put(canonicalText(progress)),
  });
  return progress;
}

export function stepPlanId(procedure: string, number: number): string {
  return `${procedure}-${String(number)}`;
}

export function withTasks(progress: Progress, tasks: readonly Task[]): Progress {
  const [task] = tasks;
  const reached = progress.isGoingBack || task === undefined ? progress.reached : stepIndexOf(task);
  return { ...progress, tasks, reached, attempt: undefined };
}

/** The step that the task is, or prepares. */
function stepIndexOf(task: Task): number {
  if (task.kind === "precheck") return 0;
  return "index" in task ? task.index : (task.before ?? 0);
}

export function nextTask(progress: Progress): Progress {
  return withTasks(progress, progress.tasks.slice(1));
}
