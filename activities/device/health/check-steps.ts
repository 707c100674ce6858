/** The two health steps of a transaction on one device. Each uses a new login. */
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { HealthCheck } from "../../../plan/documents/health-check.ts";
import { visibleText } from "../../../model/visible-text.ts";
import type { DeviceState } from "../../../analysis/health/device-state.ts";
import { type Baseline, checkFailures, holdSecondsOf, readBaseline } from "../../../analysis/health/run-checks.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { DeviceAttempt } from "../write/device-attempt.ts";
import { StepError, failureKind, isServerOutage } from "../write/step-error.ts";
import { withReadSession } from "../write/write-session.ts";
import { stateOf } from "./state-of.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { configuredRouting } from "../../../analysis/health/configured-routing.ts";
import { startProblem } from "../../../plan/state/required-tables.ts";
import type { DeviceConnection } from "../../../providers/capability.ts";
import { readAnsweredTables } from "./read-tables.ts";
import { recordAfter, recordBefore, tablesOf, tablesRequest } from "./state-steps.ts";

const FORMAT = "tenure-health-baseline/1";
const SHOWN_FAILURES = 8;
const SHOWN_CHARACTERS = 1_000;

interface BaselineDocument {
  readonly format: typeof FORMAT;
  /** In the order of the section's checks. */
  readonly baselines: readonly Baseline[];
}

interface Failure {
  readonly check: Pick<HealthCheck, "service" | "settleSeconds">;
  readonly text: string;
}

interface Round {
  readonly failures: readonly Failure[];
  readonly holdSeconds: number;
}

export async function recordBaseline(attempt: DeviceAttempt): Promise<void> {
  const { section, planned } = attempt.approved;
  const baselines: Baseline[] = [];
  const { stateReport } = attempt.progress;
  await withState(attempt, async (state, connection) => {
    for (const check of section.checks ?? []) baselines.push(await readBaseline(check, state, planned));
    if (stateReport?.checked !== true) return;
    const tables = await readAnsweredTables(connection, attempt.base, tablesRequest(attempt));
    const problem = startProblem(tables, configuredRouting(attempt.base, planned), stateReport);
    if (problem !== undefined) throw new Error(problem);
    await recordBefore(attempt, stateReport, tables);
  }).catch((error: unknown) => {
    if (isServerOutage(error)) throw error;
    const kind = failureKind(error);
    const message = `health check unreadable before the change: ${attempt.describe(error)}`;
    throw new StepError(kind, message, kind, { cause: error });
  });
  const document: BaselineDocument = { format: FORMAT, baselines };
  await attempt.report({ baseline: await attempt.services.documents.put(JSON.stringify(document)) });
}

/**
 * Returns the seconds for which the checks must keep passing.
 * A failure is `busy`, which the workflow retries, while its check has settling time left.
 */
export async function checkHealth(attempt: DeviceAttempt, elapsedMs: number): Promise<number> {
  const { checks = [] } = attempt.approved.section;
  const seconds = elapsedMs / 1000;
  const { failures, holdSeconds } = await readRound(attempt, checks).catch((error: unknown) => {
    if (isServerOutage(error)) throw error;
    const isFinal = failureKind(error) === "failed" || seconds >= (attempt.progress.health?.settleSeconds ?? 0);
    throw new StepError(isFinal ? "failed" : "busy", `health check unreadable: ${attempt.describe(error)}`);
  });
  if (failures.length === 0) return holdSeconds;
  const final = failures.filter(({ check }) => seconds >= check.settleSeconds);
  throw final.length === 0
    ? new StepError("busy", `health check has not passed: ${failuresText(failures)}`)
    : new StepError("failed", `health check failed: ${failuresText(final)}`);
}

async function readRound(attempt: DeviceAttempt, checks: readonly HealthCheck[]): Promise<Round> {
  const { baseline, stateReport } = attempt.progress;
  const { state: terms } = attempt.approved.section;
  if (baseline === undefined) throw new StepError("failed", "the state before the change was not recorded");
  const { baselines } = await readFormat<BaselineDocument>(
    (each) => attempt.services.documents.get(each),
    baseline,
    FORMAT,
  );
  return withState(attempt, async (state, connection) => {
    const failures: Failure[] = [];
    for (const [index, check] of checks.entries()) {
      for (const text of await checkFailures(check, state, baselines[index] ?? [], breathe))
        failures.push({ check, text });
    }
    const holds = checks.map((check, index) => holdSecondsOf(check, baselines[index] ?? []));
    if (stateReport?.checked === true && terms !== undefined) {
      for (const text of await recordAfter(attempt, stateReport, await tablesOf(attempt, connection)))
        failures.push({ check: terms, text });
      holds.push(terms.holdSeconds ?? 0);
    }
    return { failures, holdSeconds: Math.max(0, ...holds) };
  });
}

function withState<T>(
  attempt: DeviceAttempt,
  work: (state: DeviceState, connection: DeviceConnection) => Promise<T>,
): Promise<T> {
  return withReadSession(attempt, ({ connection }) => work(stateOf(connection, attempt.base), connection));
}

function failuresText(failures: readonly Failure[]): string {
  const shown = failures
    .slice(0, SHOWN_FAILURES)
    .map(({ check: { service }, text }) => (service === undefined ? text : `${text} (service ${service})`));
  const more = failures.length - shown.length;
  return cutText(visibleText(shown.join("; ")), SHOWN_CHARACTERS) + (more === 0 ? "" : `; and ${String(more)} more`);
}
