/** Runs a step before the decision, and notes whether and for how long it is worth repeating. */
import type { BusyLimit, StepResult } from "../../contract/activities/transaction.ts";
import { busyRetryMs } from "../../plan/device/profile/write-rules.ts";
import { type DeviceReport, ProviderErrorCode, isProviderError } from "../../providers/error.ts";
import { isDefect } from "../../server/base/defect.ts";
import type { AttemptRequest, DeviceAttempt, WriteServices } from "./write/device-attempt.ts";
import { runStep } from "./write/run-step.ts";
import { isServerOutage } from "./write/step-error.ts";
import { logDefect } from "../to-application-failure.ts";

const CONTENT_TAGS =
  /^(?:invalid-value|too-big|data-missing|(?:bad|missing|unknown)-(?:element|attribute|namespace))$/u;
const CONTENT_STATUSES = /^(?:INVALID_ARGUMENT|NOT_FOUND|OUT_OF_RANGE)$/u;

export async function runBoundedStep(
  services: WriteServices,
  request: AttemptRequest,
  step: (attempt: DeviceAttempt) => Promise<void>,
): Promise<StepResult> {
  const found: { limit?: BusyLimit } = {};
  const result = await runStep(services, request, (attempt) =>
    step(attempt).catch(async (error: unknown) => {
      if (isDefect(error)) logDefect(error);
      const { code, reports = [] } = isProviderError(error) ? error : {};
      // A gRPC status names no node, so it counts only as the reply to a write.
      const isContent =
        reports.some(blamesContent) || (attempt.progress.commit === "rejected" && reports.every(isContentStatus));
      // It only selects the advice, so the step's own error goes first.
      if (code === ProviderErrorCode.DeviceRejected && isContent)
        await attempt.report({ rejected: true }).catch(() => undefined);
      // A device may report a rejection as a failed precondition, and then repeats it for ever.
      const applies = code === ProviderErrorCode.FailedPrecondition ? "always" : "while-held";
      // A restart of the Tenure server is not the device's doing.
      if (!isServerOutage(error)) found.limit = { ms: busyRetryMs(attempt.base.profile), applies };
      throw error;
    }),
  );
  return result.kind === "busy" ? { ...result, ...found } : result;
}

/** Without a node or a constraint, `operation-failed` may as well mean that the device is out of memory. */
function blamesContent({ tag, path, appTag }: DeviceReport): boolean {
  return CONTENT_TAGS.test(tag) || (tag === "operation-failed" && (path ?? appTag) !== undefined);
}

function isContentStatus({ type, tag }: DeviceReport): boolean {
  return type === "grpc" && CONTENT_STATUSES.test(tag);
}
