/** Adds to a busy result how long the device may be retried. */
import type { BusyLimit, StepResult } from "../../contract/activities/transaction.ts";
import { busyRetryMs } from "../../plan/device/write-rules.ts";
import { ProviderErrorCode, isProviderError } from "../../providers/error.ts";
import { OwnerError } from "../../runtime/owner-client.ts";
import type { AttemptRequest, DeviceAttempt, WriteServices } from "./write/device-attempt.ts";
import { runStep } from "./write/run-step.ts";

export async function runBoundedStep(
  services: WriteServices,
  request: AttemptRequest,
  step: (attempt: DeviceAttempt) => Promise<void>,
): Promise<StepResult> {
  const found: { limit?: BusyLimit } = {};
  const result = await runStep(services, request, (attempt) =>
    step(attempt).catch((error: unknown) => {
      // A device may report a rejection as a failed precondition, and then repeats it for ever.
      const mayBeRejection = isProviderError(error) && error.code === ProviderErrorCode.FailedPrecondition;
      // A restart of the Tenure server is not the device's doing.
      if (!(error instanceof OwnerError))
        found.limit = { ms: busyRetryMs(attempt.base.profile), applies: mayBeRejection ? "always" : "while-held" };
      throw error;
    }),
  );
  return result.kind === "busy" ? { ...result, ...found } : result;
}
