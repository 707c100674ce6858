/** The activity `runBatch`. A slow call does not hold up the others: their results are signalled to the workflow. */
import { Context } from "@temporalio/activity";
import {
  BATCH_RESULTS_SIGNAL,
  type BatchActivities,
  type BatchRequest,
  type CallResult,
} from "../contract/activities/batch.ts";
import { FailureType } from "../contract/failure.ts";
import { chunksOf } from "../contract/list.ts";
import { requireFits } from "../contract/temporal/payload-converter.ts";
import { withHeartbeat } from "./heartbeat.ts";
import { RefusedError } from "../server/base/refused-error.ts";
import { toApplicationFailure } from "./to-application-failure.ts";
import { failuresIn, unlessFailed, withFailedAttempts } from "./failed-attempts.ts";

type Activity = (...args: readonly unknown[]) => Promise<unknown>;
type Call = BatchRequest["calls"][number];

/** Results are signalled once no call has ended for this long. A batch that is only short of CPU stays together. */
const QUIET_MS = 1_000;
/** Their results are signalled at that interval in any case, so that the server works on them while the rest are read. */
const STREAMED: ReadonlySet<string> = new Set(["observeDevice"]);

/** A worker's activities as Temporal calls them. Alone or in a batch, a failed call fails its activity. */
export function withBatches<Activities extends object>(activities: Activities): Activities & BatchActivities {
  const byName = new Map(Object.entries(activities as Record<string, Activity>));
  return {
    ...withFailedAttempts(activities),
    runBatch: ({ activity: name, calls }: BatchRequest) => {
      const activity = byName.get(name);
      if (activity === undefined)
        throw toApplicationFailure(new RefusedError(`this worker has no activity ${name}`, []));
      return withHeartbeat(async () => {
        const running = calls.map((call) => runCall(activity, call));
        const unsent = await collect(running, STREAMED.has(name));
        const results = await Promise.all(running);
        return unlessFailed(
          unsent,
          results.flatMap((result, index) => failuresOfCall(name, calls[index], result)),
        );
      });
    },
  };
}

function failuresOfCall(activity: string, call: Call | undefined, result: CallResult): readonly string[] {
  if ("failure" in result) return [`${call?.name ?? activity}: ${result.failure.message}`];
  return failuresIn(activity, call?.args[0], result.value);
}

async function runCall(activity: Activity, { id, args }: Call): Promise<CallResult> {
  try {
    const result = { id, value: await activity(...args) };
    requireFits([result], undefined);
    return result;
  } catch (error) {
    const { type, message, nonRetryable, details } = toApplicationFailure(error);
    return {
      id,
      failure: {
        type: type ?? FailureType.internal,
        message,
        nonRetryable: nonRetryable === true,
        details: details ?? [],
      },
    };
  }
}

async function collect(calls: readonly Promise<CallResult>[], isStreamed: boolean): Promise<readonly CallResult[]> {
  const unsent = new Set<CallResult>();
  // Results of a failed signal go with the next one. The workflow ignores repeats.
  let sending: Promise<unknown> | undefined;
  const timer = setInterval(() => {
    sending ??= Promise.allSettled([signal(unsent, chunksOf([...unsent]))]).then(() => (sending = undefined));
  }, QUIET_MS);
  await Promise.all(
    calls.map(async (call) => {
      unsent.add(await call);
      if (!isStreamed) timer.refresh();
    }),
  );
  clearInterval(timer);
  const [returned = [], ...more] = chunksOf([...unsent]);
  await signal(unsent, more);
  return returned;
}

async function signal(unsent: Set<CallResult>, chunks: readonly (readonly CallResult[])[]): Promise<void> {
  const { client, info } = Context.current();
  const { workflowId = "", runId } = info.workflowExecution ?? {};
  for (const chunk of chunks) {
    await client.workflow.getHandle(workflowId, runId).signal(BATCH_RESULTS_SIGNAL, chunk);
    for (const result of chunk) unsent.delete(result);
  }
}
