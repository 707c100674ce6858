/** The two health steps of a transaction on one device. Each uses a new login. */
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { HealthCheck } from "../../../plan/documents/health-check.ts";
import { visibleText } from "../../../model/visible-text.ts";
import type { CheckRead } from "../../../analysis/health/check-read.ts";
import { type Baseline, checkFailures, holdSecondsOf, readBaseline } from "../../../analysis/health/run-checks.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { DeviceAttempt } from "../write/device-attempt.ts";
import { StepError, failureKind, isServerOutage } from "../write/step-error.ts";
import { withReadSession } from "../write/write-session.ts";
import { checkRead } from "./state-of.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { configuredRouting } from "../../../analysis/health/configured-routing.ts";
import { startProblem } from "../../../plan/state/required-tables.ts";
import type { HealthWait } from "../../../contract/activities/transaction.ts";
import { QUIET_SECONDS, hasNeighbors } from "../../../plan/state/evidence.ts";
import { needsAnotherRead, settlingTime, whileConverging } from "../../../plan/state/settling.ts";
import { type StateReport, hasLostPrefix, oneMoreFailedRead } from "../../../plan/state/state-report.ts";
import { stateFailures } from "../../../plan/state/state-text.ts";
import type { StateTable } from "../../../plan/state/tables.ts";
import type { DeviceConnection } from "../../../providers/capability.ts";
import { readAnsweredTables, readDefaultBaseline, readTables } from "./read-tables.ts";
import { type Moment, recordAfter, recordBefore, tablesRequest } from "./state-steps.ts";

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

interface Round extends HealthWait {
  readonly failures: readonly Failure[];
  /** Only if this read lacks a table. */
  readonly failedReads?: number | undefined;
}

export async function recordBaseline(attempt: DeviceAttempt): Promise<void> {
  const { section, planned } = attempt.approved;
  const baselines: Baseline[] = [];
  // A retry keeps the first attempt's baseline, since that attempt may have done harm.
  const { stateReport, baseline: first } = attempt.progress;
  const unread = first === undefined ? (section.checks ?? []) : [];
  await withState(attempt, async (read, connection) => {
    for (const check of unread) baselines.push(await readBaseline(check, read, planned));
    if (stateReport?.checked !== true) return;
    const routing = configuredRouting(attempt.base, planned);
    const request = tablesRequest(attempt, read);
    if (stateReport.isDefault)
      return recordBefore(attempt, stateReport, await readDefaultBaseline(connection, attempt.base, request, routing));
    const tables = await readAnsweredTables(connection, attempt.base, request);
    const problem = startProblem(tables, routing, stateReport);
    if (problem !== undefined) throw new Error(problem);
    await recordBefore(attempt, stateReport, tables);
  }).catch((error: unknown) => {
    // Under the default check alone, a login fails as it would for the write, and a read names the check itself.
    if (isServerOutage(error) || (stateReport?.isDefault && section.checks === undefined)) throw error;
    const kind = failureKind(error);
    const message = `health check unreadable before the change: ${attempt.describe(error)}`;
    throw new StepError(kind, message, kind, { cause: error });
  });
  if (first !== undefined) return;
  const document: BaselineDocument = { format: FORMAT, baselines };
  await attempt.report({ baseline: await attempt.services.documents.put(JSON.stringify(document)) });
}

/**
 * Returns how long the checks must keep passing.
 * A failure is `busy`, which the workflow retries, while its check has settling time left.
 */
export async function checkHealth(attempt: DeviceAttempt, elapsedMs: number): Promise<HealthWait> {
  const { checks = [] } = attempt.approved.section;
  const seconds = elapsedMs / 1000;
  const round = await readRound(attempt, checks, seconds).catch(async (error: unknown) => {
    if (isServerOutage(error)) throw error;
    const isFinal = failureKind(error) === "failed" || (await staysUnreadable(attempt, seconds));
    throw new StepError(isFinal ? "failed" : "busy", `health check unreadable: ${attempt.describe(error)}`);
  });
  const { failures, failedReads = 0, ...wait } = round;
  if (failedReads !== (attempt.progress.failedReads ?? 0)) await attempt.report({ failedReads });
  if (failures.length === 0) return wait;
  const final = failures.filter(({ check }) => seconds >= check.settleSeconds);
  throw final.length === 0
    ? new StepError("busy", `health check has not passed: ${failuresText(failures)}`)
    : new StepError("failed", `health check failed: ${failuresText(final)}`);
}

/** Counts a read that got no answer. */
async function staysUnreadable(attempt: DeviceAttempt, seconds: number): Promise<boolean> {
  await attempt.report(oneMoreFailedRead(attempt.progress));
  return seconds >= (attempt.progress.health?.settleSeconds ?? 0) && !needsAnotherRead(attempt.progress);
}

async function readRound(attempt: DeviceAttempt, checks: readonly HealthCheck[], seconds: number): Promise<Round> {
  const { baseline, stateReport } = attempt.progress;
  const isCompared = stateReport?.checked === true && !(stateReport.isDefault && stateReport.before === undefined);
  if (checks.length === 0 && !isCompared) return { failures: [], holdSeconds: 0 };
  if (baseline === undefined) throw new StepError("failed", "the state before the change was not recorded");
  const { baselines } = await readFormat<BaselineDocument>(
    (each) => attempt.services.documents.get(each),
    baseline,
    FORMAT,
  );
  return withState(attempt, async (read, connection) => {
    const ageSeconds = (Date.now() - (attempt.progress.sentAt ?? Infinity)) / 1000;
    const failures: Failure[] = [];
    for (const [index, check] of checks.entries()) {
      for (const text of await checkFailures(check, read, baselines[index] ?? [], breathe))
        failures.push({ check, text });
    }
    const holds = checks.map((check, index) => holdSecondsOf(check, baselines[index] ?? []));
    const tables = isCompared && (await readTables(connection, attempt.base, tablesRequest(attempt, read)));
    const compared = tables ? await stateRound(attempt, stateReport, tables, { seconds, ageSeconds }) : undefined;
    const holdSeconds = Math.max(0, ...holds, compared?.holdSeconds ?? 0);
    return { ...compared, failures: [...failures, ...(compared?.failures ?? [])], holdSeconds };
  });
}

async function stateRound(
  attempt: DeviceAttempt,
  earlier: StateReport,
  tables: readonly StateTable[],
  moment: Moment,
): Promise<Round> {
  const { reach, fixedHold, holdSeconds = 0 } = attempt.approved.section.state ?? {};
  const { failedReads } = attempt.progress;
  const report = await recordAfter(attempt, { ...earlier, failedReads }, tables, reach && moment);
  const [timed = report] = whileConverging([report]);
  const check = { settleSeconds: settlingTime(timed, attempt.progress.stateTiming?.settleSeconds ?? 0) };
  const ownChanges = report.changes.filter(({ prefix }) => prefix === undefined);
  const isForServer = hasLostPrefix(report) && stateFailures({ ...report, changes: ownChanges }).length === 0;
  const quiet = reach?.movesRoutes && hasNeighbors(tables) ? QUIET_SECONDS : 0;
  const evidenceSeconds = fixedHold ? 0 : Math.max(quiet, ...(report.awaited ?? []).map((each) => each.seconds));
  return {
    failures: isForServer ? [] : stateFailures(report).map((text) => ({ check, text })),
    ...(isForServer && { lostPrefixes: true }),
    failedReads: report.failedReads,
    holdSeconds,
    ...(evidenceSeconds > moment.seconds && { evidenceSeconds }),
  };
}

function withState<T>(
  attempt: DeviceAttempt,
  work: (read: CheckRead, connection: DeviceConnection) => Promise<T>,
): Promise<T> {
  return withReadSession(attempt, ({ connection }) => work(checkRead(connection, attempt.base), connection));
}

function failuresText(failures: readonly Failure[]): string {
  const texts = failures.map(({ check: { service }, text }) => (service ? `${text} (service ${service})` : text));
  const distinct = [...new Set(texts)];
  const shown = distinct.slice(0, SHOWN_FAILURES);
  const more = distinct.length - shown.length;
  return cutText(visibleText(shown.join("; ")), SHOWN_CHARACTERS) + (more === 0 ? "" : `; and ${String(more)} more`);
}
