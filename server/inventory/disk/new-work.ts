/** New work fails without disk space. The steps of an open transaction wait for space instead. */
import { FailureType } from "../../../contract/failure.ts";
import { isOutOfSpace, spaceRemedy } from "../../../graph/disk/free-space.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { recordSkippedChecks, skipCheck } from "./skipped-checks.ts";
import type { GraphActivities } from "../../../contract/activities.ts";

export function spaceReasons({ space }: GraphStore): readonly Reason[] {
  const shortage = space.shortage();
  return shortage === undefined ? [] : [reasonOf(shortage)];
}

export function refuseWithoutSpace({ space }: GraphStore): void {
  const shortage = space.shortage();
  if (shortage !== undefined) throw refusalOf(shortage);
}

/** Before the drift check or import of a device. */
export function admitRead(store: GraphStore, device: string): Promise<void> {
  return asStepOfRead(store, device, async () => {
    store.space.requireToStart();
    // Recorded later, they would replace the result of this read.
    await recordSkippedChecks(store);
  });
}

/** Wraps the steps that prepare or record the read of one device. No transaction uses them. */
export function withReadsEndingOnFullDisk(store: GraphStore, steps: GraphActivities): GraphActivities {
  function ending<Input extends { readonly device: string }, Output>(
    step: (input: Input) => Promise<Output>,
  ): (input: Input) => Promise<Output> {
    return (input) => asStepOfRead(store, input.device, () => step(input));
  }
  return {
    ...steps,
    planTarget: ending((input) => {
      // Planning takes no lock, so `admitRead` has not been asked.
      if (input.options !== undefined) refuseWithoutSpace(store);
      return steps.planTarget(input);
    }),
    recordReach: ending((input) => steps.recordReach(input)),
    recordSyncState: ending((input) => steps.recordSyncState(input)),
    recordFailedImport: ending((input) => steps.recordFailedImport(input)),
    importObservation: ending((input) => steps.importObservation(input)),
  };
}

/** Ends the read if the step finds no space, because a retry would keep the device locked. */
async function asStepOfRead<T>(store: GraphStore, device: string, step: () => Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (error) {
    if (!isOutOfSpace(error)) throw error;
    await skipCheck(store, device);
    throw refusalOf(error);
  }
}

function reasonOf(error: unknown): Reason {
  return { code: "no-space", message: errorMessage(error), remedy: spaceRemedy(error) };
}

function refusalOf(error: unknown): RefusedError {
  const reason = reasonOf(error);
  const message = `${reason.message}; ${spaceRemedy(error)}`;
  return new RefusedError(message, [], FailureType.failedPrecondition, { reasons: [reason] });
}
