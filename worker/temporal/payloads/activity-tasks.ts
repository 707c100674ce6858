/** Decrypts the activity tasks of one worker, and encrypts their results and heartbeats. It changes messages in place. */
import type { coresdk } from "@temporalio/proto";
import { FailureType } from "../../../contract/failure.ts";
import type { PayloadCodec } from "../../../runtime/temporal/payloads/payload-codec.ts";
import { type ActivityIds, place } from "../../../runtime/temporal/payloads/places.ts";

/** The header with the encrypted heartbeat details of the previous attempt, for `backup-heartbeats.ts`. */
export const PREVIOUS_HEARTBEAT = "previous-heartbeat";

export const REFUSED_TASK: coresdk.activity_result.IActivityExecutionResult = {
  failed: {
    failure: {
      message: "Tenure did not schedule this activity",
      applicationFailureInfo: { type: FailureType.refused, nonRetryable: true },
    },
  },
};

type Token = Uint8Array | null | undefined;

export class ActivityTasks {
  readonly #codec: PayloadCodec;
  /** By task token. A result repeats the note of its input. */
  readonly #running = new Map<string, { readonly ids: ActivityIds; readonly note: string }>();

  constructor(codec: PayloadCodec) {
    this.#codec = codec;
  }

  /** False if the task must not run. */
  decrypt({ taskToken, start }: coresdk.activity_task.IActivityTask): boolean {
    if (!start) return true;
    const { workflowId, runId } = start.workflowExecution ?? {};
    const ids = { workflowId, runId, activityId: start.activityId, activityType: start.activityType };
    const input = this.#codec.decrypt(place.activity(ids), start.input);
    if (input === undefined && !this.#codec.predatesKey(start.scheduledTime)) return false;
    if (input !== undefined) start.input = input.value;
    const [previous] = start.heartbeatDetails ?? [];
    start.headerFields = previous === undefined ? {} : { [PREVIOUS_HEARTBEAT]: previous };
    start.heartbeatDetails = this.#codec.decrypt(place.heartbeat(ids), start.heartbeatDetails)?.value ?? [];
    this.#running.set(keyOf(taskToken), { ids, note: input?.note ?? "" });
    return true;
  }

  encryptHeartbeat(heartbeat: coresdk.IActivityHeartbeat): void {
    const task = this.#running.get(keyOf(heartbeat.taskToken));
    heartbeat.details = task === undefined ? [] : [this.#codec.encrypt(place.heartbeat(task.ids), heartbeat.details)];
  }

  encryptResult(completion: coresdk.IActivityTaskCompletion): void {
    const key = keyOf(completion.taskToken);
    const task = this.#running.get(key);
    this.#running.delete(key);
    if (task === undefined) {
      completion.result = REFUSED_TASK;
      return;
    }
    const { completed, failed, cancelled } = completion.result ?? {};
    const at = place.activityResult(task.ids);
    if (completed) completed.result = this.#codec.encrypt(at, completed.result && [completed.result], task.note);
    else if (failed) failed.failure = this.#codec.encryptFailure(at, failed.failure ?? {}, task.note);
    else if (cancelled) cancelled.failure = { canceledFailureInfo: {} };
  }
}

function keyOf(token: Token): string {
  return Buffer.from(token ?? []).toString("base64");
}
