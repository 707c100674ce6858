/**
 * Activities as workflows see them, with the time-outs and retry rules that belong to each family.
 * - Control activities are idempotent by business id and are retried without limit: the graph owner may be away for a
 *   while, and nothing may be forgotten because of that. Those that compile, plan or import end themselves after three
 *   lost workers (`activities/lost-workers.ts`), and at once after a defect (`server/intent/defects/compute.ts`).
 * - Reads of devices are retried a few times with back-off; terminal errors (see `contract/failure.ts`) stop at once.
 * - Writes to devices have one attempt. A lost attempt is settled by reading back, never by a blind retry.
 */
import { ActivityCancellationType, type ActivityOptions, proxyActivities } from "@temporalio/workflow";
import type { DeviceActivities, GraphActivities } from "../contract/activities.ts";
import type {
  DeviceWrites,
  LockActivities,
  StateControl,
  TransactionControl,
} from "../contract/activities/transaction.ts";
import type { DeviceReference } from "../contract/device-reference.ts";
import { FailureType } from "../contract/failure.ts";
import { TaskQueue, siteQueue } from "../contract/temporal/task-queue.ts";
import type { TransactionTiming } from "../contract/workflows/transaction.ts";
import type { WatchActivities } from "../contract/workflows/drift-watch.ts";
import { named } from "./display/ui-text.ts";
import type { ChangeActivities } from "../contract/activities/change.ts";

const TERMINAL: string[] = [
  FailureType.refused,
  FailureType.notImported,
  FailureType.stale,
  FailureType.pending,
  FailureType.authenticationFailed,
  FailureType.hostKey,
  FailureType.unsupportedField,
  FailureType.invalidArgument,
  FailureType.deviceRejected,
  FailureType.capabilityMissing,
  FailureType.fenced,
  FailureType.limitExceeded,
  FailureType.payloadTooLarge,
  // What the SDK reports for heartbeat details that the payload guard refuses: the next attempt would send the same.
  "CancelledFailure",
];

export const control: ActivityOptions = {
  taskQueue: TaskQueue.control,
  // A first import of a very large device takes minutes; the heartbeat notices a dead worker long before.
  startToCloseTimeout: "20 minutes",
  heartbeatTimeout: "20 seconds",
  retry: {
    initialInterval: "500 milliseconds",
    backoffCoefficient: 2,
    maximumInterval: "20 seconds",
    nonRetryableErrorTypes: TERMINAL,
  },
};

export const deviceRead: ActivityOptions = {
  heartbeatTimeout: "10 seconds",
  retry: {
    initialInterval: "1 second",
    backoffCoefficient: 2,
    maximumInterval: "10 seconds",
    maximumAttempts: 4,
    nonRetryableErrorTypes: TERMINAL,
  },
};

const HEARTBEAT_MS = 10_000;
const DEFAULT_REPLY_SECONDS = 60;

type Timed = Pick<DeviceReference, "timeouts" | "site">;

/** A site without a running worker must not hold locks, and the other sites' devices, for ever. */
export function routeTo(queue: Parameters<typeof siteQueue>[0], { site }: Timed = {}): ActivityOptions {
  return { taskQueue: siteQueue(queue, site), ...(site === undefined ? {} : { scheduleToStartTimeout: "2 minutes" }) };
}

/** Room for this many of the slowest replies that the devices' time-outs allow, in milliseconds. */
function timeFor(replies: number, devices: readonly Timed[]): number {
  const seconds = devices.flatMap(({ timeouts = {} }) => Object.values(timeouts));
  return Math.ceil(replies * 1000 * Math.max(DEFAULT_REPLY_SECONDS, ...seconds));
}

/**
 * Waiting for locks takes as long as the holders take: only the heartbeat bounds an attempt. A cancelled wait is over
 * when the activity says so; else it could ask for the locks once more after they were given back. The heartbeat
 * time-out is short because a cancel reaches an activity with its heartbeats.
 */
const lockWait: ActivityOptions = {
  ...control,
  startToCloseTimeout: "30 days",
  heartbeatTimeout: "5 seconds",
  cancellationType: ActivityCancellationType.WAIT_CANCELLATION_COMPLETED,
};

export const graph = proxyActivities<GraphActivities>(control);
export const watchControl = proxyActivities<WatchActivities>(control);
export const changeControl = proxyActivities<ChangeActivities>(control);
export const stateControl = proxyActivities<StateControl>(control);
export const locks = proxyActivities<LockActivities>(control);

/** The wait for a grant, named in Temporal's UI by what it waits for. */
export function waitForLocks(summary: string): Pick<LockActivities, "acquireLocks"> {
  return proxyActivities<LockActivities>({ ...lockWait, summary });
}

/** Device reads, named in Temporal's UI by what they do and to whom. No two of one name may run at once in a workflow. */
export function readFrom(summary: string, device: Timed = {}, options: ActivityOptions = {}): DeviceActivities {
  return proxyActivities<DeviceActivities>({
    ...deviceRead,
    ...options,
    ...routeTo(TaskQueue.devices, device),
    startToCloseTimeout: timeFor(5, [device]),
    summary,
    activityId: summary,
  });
}

interface WriteOptions {
  readonly heartbeatMs?: number | undefined;
  /** Names a repeated attempt. It is not part of the activity's id, which a replay compares. */
  readonly repeat: string | undefined;
}

/** One attempt at a device write, e.g. `prepare r1`, named as reads are. The devices are of one site. */
export function writeTo(
  activityId: string,
  devices: readonly Timed[],
  { heartbeatMs = HEARTBEAT_MS, repeat }: WriteOptions,
): DeviceWrites {
  return proxyActivities<DeviceWrites>({
    ...routeTo(TaskQueue.writes, devices[0]),
    startToCloseTimeout: timeFor(10, devices),
    heartbeatTimeout: heartbeatMs,
    retry: { maximumAttempts: 1 },
    summary: repeat === undefined ? activityId : named(repeat).summary,
    activityId,
  });
}

export function transactionControl({
  heartbeatMs = HEARTBEAT_MS,
}: TransactionTiming): TransactionControl & LockActivities {
  return proxyActivities<TransactionControl & LockActivities>({ ...control, heartbeatTimeout: 2 * heartbeatMs });
}
