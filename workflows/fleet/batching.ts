/**
 * Merges concurrent calls of an activity into one Temporal activity. Workflow code is written for one device; run for
 * many devices at once, it costs a few activities for each batch instead of for each device.
 */
import {
  type ActivityInput,
  type ActivityOptions,
  ApplicationFailure,
  CancellationScope,
  type WorkflowOutboundCallsInterceptor,
  defineSignal,
  proxyActivities,
  setHandler,
  sleep,
} from "@temporalio/workflow";
import { BATCH_RESULTS_SIGNAL, type BatchActivities, type CallResult } from "../../contract/activities/batch.ts";
import { MAX_INLINE, chunksOf } from "../../contract/list.ts";
import { backoffMs } from "../backoff.ts";
import { isUnserved } from "../failure-text.ts";
import { attemptText, named } from "../display/ui-text.ts";
import { hasPatch } from "../patches.ts";
import { untilIdle } from "../until-idle.ts";

export const BATCH_SIZE = 25;
/** Up to this many devices, each has its own rows in Temporal's timeline. */
const MAX_UNMERGED = 10;

/** `alone`: there was no other call to merge it with. */
type Answer = { readonly value: unknown } | { readonly error: unknown } | "alone";

/** Module state belongs to one workflow run. */
const state = {
  enabled: false,
  queued: [] as ActivityInput[],
  /** By the sequence number of the call. */
  waiting: new Map<number, (answer: Answer) => void>(),
};

export function enableBatching(): void {
  state.enabled = true;
  setHandler(defineSignal<[unknown]>(BATCH_RESULTS_SIGNAL), (results) => {
    if (Array.isArray(results)) deliver(results.filter(isCallResult));
  });
}

/**
 * For the reads or the transaction of a plan. An activity for each device and step costs more than the work on small
 * devices. A longer list is batched in any case.
 */
export function isWorthMerging(devices: number): boolean {
  return devices > MAX_UNMERGED && devices <= MAX_INLINE && hasPatch("merged-steps");
}

/** Merges the calls of one part of a workflow. A cancel abandons the work, so it must hold no lock. */
export async function withBatching<T>(work: () => Promise<T>): Promise<T> {
  const wasEnabled = state.enabled;
  enableBatching();
  try {
    return await Promise.race([work(), CancellationScope.current().cancelRequested]);
  } finally {
    state.enabled = wasEnabled;
  }
}

export function isBatching(): boolean {
  return state.enabled;
}

export const batchingInterceptor: WorkflowOutboundCallsInterceptor = {
  scheduleActivity(input, next) {
    // One call of a batch cannot be cancelled.
    const isMerged = state.enabled && input.activityType !== "runBatch" && input.options.cancellationType === undefined;
    return isMerged ? callInBatch(input, next) : next(input);
  },
};

/** The batch is the first attempt. Any further ones are an ordinary activity, under Temporal's retry policy. */
async function callInBatch(input: ActivityInput, next: (input: ActivityInput) => Promise<unknown>): Promise<unknown> {
  const answer = await new Promise<Answer>((resolve) => {
    state.waiting.set(input.seq, resolve);
    if (state.queued.push(input) === 1) void CancellationScope.nonCancellable(flush);
  });
  if (answer === "alone") return next(input);
  if ("value" in answer) return answer.value;
  const { options } = input;
  const maximumAttempts = (options.retry?.maximumAttempts ?? Infinity) - 1;
  if (maximumAttempts === 0 || isFinal(answer.error, options)) throw answer.error;
  const attempt = attemptText(options.activityId ?? input.activityType, 2);
  await sleep(backoffMs(0), named(`wait before ${attempt}`));
  return next({ ...input, options: { ...options, ...named(attempt), retry: { ...options.retry, maximumAttempts } } });
}

function isFinal(error: unknown, { retry }: ActivityOptions): boolean {
  if (!(error instanceof ApplicationFailure)) return isUnserved(error);
  return error.nonRetryable === true || (retry?.nonRetryableErrorTypes ?? []).includes(error.type ?? "");
}

async function flush(): Promise<void> {
  await untilIdle();
  const groups = new Map<string, ActivityInput[]>();
  for (const call of state.queued.splice(0)) {
    const key = JSON.stringify([call.activityType, call.options.taskQueue, call.options.startToCloseTimeout]);
    groups.set(key, [...(groups.get(key) ?? []), call]);
  }
  await Promise.all([...groups.values()].flatMap((group) => chunksOf(group, { count: BATCH_SIZE })).map(send));
}

async function send(batch: readonly ActivityInput[]): Promise<void> {
  const [first, ...more] = batch;
  if (first === undefined) return;
  if (more.length === 0) {
    answer(first.seq, "alone");
    return;
  }
  const { activityType: activity, options, seq } = first;
  const name = `${options.activityId ?? activity} and ${String(more.length)} more`;
  // Only a repeated call has a summary other than its id.
  const repeated = batch.find((call) => call.options.summary !== call.options.activityId)?.options.summary;
  const calls = batch.map((call) => ({ id: call.seq, name: call.options.activityId, args: call.args }));
  const activities = proxyActivities<BatchActivities>({
    ...options,
    summary: repeated === undefined ? name : `${repeated} (and ${String(more.length)} more)`,
    activityId: `${name} (${String(seq)})`,
    retry: { maximumAttempts: 1 },
  });
  try {
    deliver(await activities.runBatch({ activity, calls }));
  } catch (error) {
    for (const call of batch) answer(call.seq, { error });
  }
}

function deliver(results: readonly CallResult[]): void {
  for (const result of results)
    answer(
      result.id,
      "failure" in result ? { error: ApplicationFailure.create(result.failure) } : { value: result.value },
    );
}

function answer(id: number, given: Answer): void {
  state.waiting.get(id)?.(given);
  state.waiting.delete(id);
}

/** A signal handler must not throw. */
function isCallResult(value: unknown): value is CallResult {
  return typeof value === "object" && value !== null && (!("failure" in value) || Boolean(value.failure));
}
