/** What a workflow is told about a call whose thread was lost. */
import { toApplicationFailure } from "../../activities/to-application-failure.ts";
import type { Resolution, StepResult } from "../../contract/activities/transaction.ts";
import { FailureType } from "../../contract/failure.ts";
import { ThreadEnded } from "../../runtime/threads/thread.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import type { Call } from "./activity-thread.ts";

const BRIEF = "thread lost";

/** The thread also worked for other devices, so its loss proves nothing about this one. */
export class SharedLoss extends ThreadEnded {
  constructor(loss: ThreadEnded) {
    super(loss.kind, "was lost", loss);
    this.message = `${loss.message}, possibly because of another device`;
  }
}

export function isLoss(error: unknown): error is ThreadEnded {
  return error instanceof ThreadEnded && error.kind !== "closed";
}

/** For a read that lost a thread of its own. It is not retried. */
export function lostRead(name: string, loss: ThreadEnded): Error {
  const remedy = remedyFor(loss);
  const message = `cannot read ${name}: ${loss.message}; ${remedy}`;
  return toApplicationFailure(new RefusedError(message, [], FailureType.limitExceeded, { remedy }));
}

/** It says nothing about the device's state. The next step learns that from the journal and a read, as after a crash. */
export function lostStep({ activity }: Call, loss: ThreadEnded): StepResult | Resolution {
  const isShared = loss instanceof SharedLoss;
  const message = isShared ? loss.message : `${loss.message}; ${remedyFor(loss)}`;
  if (activity === "resolveDevices") return { kind: "unresolved", message, brief: BRIEF, timerLeftMs: undefined };
  return { kind: isShared ? "unreachable" : "failed", message, brief: BRIEF };
}

function remedyFor({ kind }: ThreadEnded): string {
  if (kind === "memory")
    return "check the size of the device's configuration, or raise the worker's heap limit (NODE_OPTIONS=--max-old-space-size=MB, and TENURE_DEVICE_HEAP_MB if it is set)";
  if (kind === "hang") return "check the size of the device's configuration and the load of the worker's machine";
  return "report this defect with the worker's log";
}
