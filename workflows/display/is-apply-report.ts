/** Any Temporal client can send a signal, and a malformed report must not fail the plan that shows it. */
import type { ApplyReport } from "../../contract/workflows/apply-report.ts";

export function isApplyReport(value: unknown): value is ApplyReport {
  const { counts, retrying, step, waitingFor, reason, devices } = membersOf(value);
  const { devices: total, applied, failed, batch, batches } = membersOf(counts);
  return (
    [retrying, total, applied, failed, batch, batches].every(Number.isInteger) &&
    [step, waitingFor, reason].every(isOptionalText) &&
    Array.isArray(devices) &&
    devices.every(isShownDevice)
  );
}

function isShownDevice(value: unknown): boolean {
  const { device, name, status, standing, failure, message } = membersOf(value);
  return (
    [device, name, status, standing].every(isText) &&
    isOptionalText(message) &&
    (failure === undefined || isFailure(failure))
  );
}

function isFailure(value: unknown): boolean {
  const { step, attempt, reason } = membersOf(value);
  return isText(step) && Number.isInteger(attempt) && isText(reason);
}

function membersOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" ? { ...value } : {};
}

function isText(value: unknown): boolean {
  return typeof value === "string";
}

function isOptionalText(value: unknown): boolean {
  return value === undefined || isText(value);
}
