/** Makes an activity fail in Temporal if its result reports a failure. The workflow still gets the whole result. */
import type { Batch, DeviceWrites, Resolution, StepResult } from "../contract/activities/transaction.ts";
import { cutText } from "../contract/temporal/cut-outcomes.ts";
import { failedAttempt } from "../contract/temporal/failed-attempt.ts";

type Activity = (...args: readonly unknown[]) => Promise<unknown>;
type Reader<Request, Result> = (request: Request, result: Result) => readonly string[];

const NAMED_FAILURES = 5;
const FAILURE_CHARACTERS = 700;

/** Other activities throw when they fail. */
const READERS: {
  readonly [Name in keyof DeviceWrites]: Reader<
    Parameters<DeviceWrites[Name]>[0],
    Awaited<ReturnType<DeviceWrites[Name]>>
  >;
} = {
  preflightDevices: stepFailures,
  writeDevices: stepFailures,
  verifyDevices: stepFailures,
  recordBaselines: stepFailures,
  checkHealth: stepFailures,
  resolveDevices: (batch, results) =>
    named(
      batch,
      results.map((result) => resolutionFailure(batch, result)),
    ),
  testDevice: (_, { steps }) =>
    steps.filter(({ verdict }) => verdict === "failed").map(({ step, detail }) => `${step}: ${detail}`),
  saveRunning: ({ device }, result) => (result.kind === "failed" ? [`${device.name}: ${result.message}`] : []),
};

export function withFailedAttempts<Activities extends object>(activities: Activities): Activities {
  const wrapped = Object.entries(activities as Record<string, Activity>).map(([name, activity]) => [
    name,
    async (...args: readonly unknown[]): Promise<unknown> => {
      const result = await activity(...args);
      return unlessFailed(result, failuresIn(name, args[0], result));
    },
  ]);
  return Object.fromEntries(wrapped) as Activities;
}

/** A line for each failure that the result of this activity reports. */
export function failuresIn(activity: string, request: unknown, result: unknown): readonly string[] {
  const readers = READERS as Readonly<Record<string, Reader<unknown, unknown> | undefined>>;
  return readers[activity]?.(request, result) ?? [];
}

export function unlessFailed<Result>(result: Result, failures: readonly string[]): Result {
  if (failures.length === 0) return result;
  const lines = failures.slice(0, NAMED_FAILURES).map((line) => cutText(line, FAILURE_CHARACTERS));
  if (failures.length > lines.length) lines.push(`and ${failures.length - lines.length} more`);
  throw failedAttempt(lines.join("; "), result);
}

function stepFailures(batch: Batch, results: readonly StepResult[]): readonly string[] {
  return named(
    batch,
    results.map((result) => (result.kind === "done" ? undefined : result.message)),
  );
}

/** A rollback is the success of an abort, and the failure of a confirm. */
function resolutionFailure({ decision }: Batch, result: Resolution): string | undefined {
  if (result.kind !== "resolved") return result.message;
  if (result.saveFailed) return "applied, but not saved";
  const { kind, message = kind } = result.outcome;
  const hasFailed = decision === "confirm" ? kind !== "applied" : kind === "unknown" || kind === "compensation-refused";
  return hasFailed ? message : undefined;
}

function named({ devices, names = devices }: Batch, messages: readonly (string | undefined)[]): readonly string[] {
  return names.flatMap((name, index) => (messages[index] === undefined ? [] : `${name}: ${messages[index]}`));
}
