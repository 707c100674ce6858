/** Runs one step for one device. Every error becomes a result, so that the other devices of the batch are not affected. */
import type { Resolution, StepResult } from "../../../contract/activities/transaction.ts";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import { ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import { MESSAGE_CHARACTERS, refusedDeletes } from "../../../server/inventory/devices/behaviour/learned-behaviour.ts";
import { undoWalk } from "../device-test/walk.ts";
import { confirmDevice } from "./confirm-device.ts";
import { type AttemptRequest, DeviceAttempt, FencedError, type WriteServices, errorText } from "./device-attempt.ts";
import { finish } from "./outcome.ts";
import { readAfterLoss } from "./read-after-loss.ts";
import { briefCause, contactFailure, failureKind, isLoginRejected, failureFacts } from "./step-error.ts";
import { undoDevice } from "./undo-device.ts";
import { timestampText } from "../../../plan/text/time-text.ts";

/** Attempts to remove our edit from the candidate of a device that committed nothing. */
const CLEANUP_ATTEMPTS = 3;

export async function runStep(
  services: WriteServices,
  request: AttemptRequest,
  step: (attempt: DeviceAttempt) => Promise<void>,
): Promise<StepResult> {
  let attempt: DeviceAttempt | undefined;
  try {
    attempt = await DeviceAttempt.claim(services, request);
    await step(attempt);
    if (attempt.progress.failure !== undefined) await attempt.report({ failure: "" });
    return { kind: "done" };
  } catch (error) {
    if (attempt === undefined) return { kind: failureKind(error), message: errorText(error) };
    const message = (await learnRefusedDeletes(attempt, error)) ?? attempt.describe(error);
    const reason = failureFacts(attempt, error);
    const failureReason = { ...reason, failureType: contactFailure(error) };
    // The abort has its own reason. If the report fails, the workflow still gets the message.
    if (!(error instanceof FencedError && error.code === "decided"))
      await attempt.report({ failure: message, failureReason }).catch(() => undefined);
    return { kind: failureKind(error), brief: briefCause(error), message, reason };
  }
}

/** Later plans leave out a delete that the device refused. Returns the message that says so. */
async function learnRefusedDeletes(attempt: DeviceAttempt, error: unknown): Promise<string | undefined> {
  if (!isProviderError(error) || error.code !== ProviderErrorCode.DeviceRejected) return undefined;
  const refused = refusedDeletes(attempt.base, error.reports).map(({ path, message }) => ({
    path,
    message: attempt.conceal(message).slice(0, MESSAGE_CHARACTERS),
  }));
  if (refused.length === 0) return undefined;
  const paths = refused.map(({ path }) => path).join(", ");
  return attempt.services.owner.recordBehaviour(attempt.device.id, { refusedDeletes: refused }).then(
    () =>
      attempt.describe(
        `${error.message} (nothing was written; plan again to apply the rest without deleting ${paths})`,
      ),
    () => undefined,
  );
}

/** The one way in which a decision is carried out, by the transaction and by recovery alike. */
export async function resolveDevice(services: WriteServices, request: AttemptRequest): Promise<Resolution> {
  try {
    const attempt = await DeviceAttempt.claim(services, request);
    const { decision, progress } = attempt.job;
    if (decision === undefined) throw new Error(`transaction ${request.transaction} is undecided`);
    const abort = progress.walkStart === undefined ? undoDevice : undoWalk;
    const resolve = progress.lost ? readAfterLoss : { confirm: confirmDevice, abort }[decision];
    try {
      if (progress.outcome === undefined) await resolve(attempt);
      return resolutionOf(attempt, "unresolved");
    } catch (error) {
      await recordTrouble(attempt, error);
      return resolutionOf(attempt, isLoginRejected(error) ? "login-rejected" : "unresolved", briefCause(error));
    }
  } catch (error) {
    return { kind: "unresolved", message: errorText(error), timerLeftMs: undefined };
  }
}

async function recordTrouble(attempt: DeviceAttempt, error: unknown): Promise<void> {
  const { state, failure, troubles = 0, rollbackBy = 0 } = attempt.progress;
  const isLockOut = state !== "intended" && isProviderError(error) && error.code === "AuthenticationFailed";
  const cause = isLockOut
    ? `${attempt.describe(error.message)}. The login worked before the write, so the change may have blocked management access`
    : attempt.describe(error);
  if (state === "intended" && (troubles + 1 >= CLEANUP_ATTEMPTS || isLoginRejected(error))) {
    attempt.warn(`the candidate may still hold this plan's uncommitted edit: ${cause}`);
    return finish(attempt, { kind: "not-applied", says: [failure], failureType: contactFailure(error) });
  }
  const isPending = attempt.job.timerLeftMs > 0 && state !== "confirmed";
  const fires = Math.min(rollbackBy, (attempt.progress.sentAt ?? rollbackBy) + attempt.job.timing.confirmWindowMs);
  const trouble = isPending
    ? `${cause}. An unconfirmed commit rolls back at about ${timestampText(fires, attempt.job.timing.zone)}`
    : cause;
  await attempt.report({
    trouble,
    troubles: troubles + 1,
    blocked: isLoginRejected(error) && !isPending ? "login" : "no",
  });
}

function resolutionOf(
  { progress, job }: DeviceAttempt,
  otherwise: "unresolved" | "login-rejected",
  brief?: string,
): Resolution {
  const { outcome, saving, trouble = "" } = progress;
  if (outcome === undefined) return { kind: otherwise, message: trouble, brief, timerLeftMs: job.timerLeftMs };
  const message = outcome.message === undefined ? undefined : cutText(outcome.message, MESSAGE_CHARACTERS);
  return {
    kind: "resolved",
    outcome: { ...outcome, message, differences: [], undo: undefined, shown: undefined },
    saveFailed: outcome.kind === "applied" && saving?.kind === "failed",
  };
}
