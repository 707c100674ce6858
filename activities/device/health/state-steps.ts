/** State before and after, on a device that a transaction writes to. */
import type { CheckRead } from "../../../analysis/health/check-read.ts";
import { withConfigured, expectedState } from "../../../analysis/health/expected-state.ts";
import type { StepResult } from "../../../contract/activities/transaction.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import { type Awaited, firstAwaited, stillAwaited, withoutRenewed } from "../../../plan/state/evidence.ts";
import { type StateReport, type LoadDocument, reportAfter, reportBefore } from "../../../plan/state/state-report.ts";
import { stateFailures } from "../../../plan/state/state-text.ts";
import { NO_MODEL, type StateTable, hasReadTable, unreadTables } from "../../../plan/state/tables.ts";
import { type AttemptRequest, DeviceAttempt, type WriteServices } from "../write/device-attempt.ts";
import { withReadSession } from "../write/write-session.ts";
import { type TablesRequest, hasTables, problemText, readTables, tablesDocument } from "./read-tables.ts";

export function tablesRequest(attempt: DeviceAttempt, read?: CheckRead): TablesRequest {
  const { state } = attempt.approved.section;
  return {
    isDefault: attempt.progress.stateReport?.isDefault,
    describe: (error) => attempt.describe(error),
    prefixes: state?.prefixes,
    tables: read?.tables,
  };
}

/** Stores the tables, and journals the report that waits for the second read. */
export async function recordBefore(
  attempt: DeviceAttempt,
  subject: StateReport,
  read: readonly StateTable[],
): Promise<void> {
  const { schema, profile, planned, expected } = attempt.approved;
  const change = { schema, profile, before: planned, after: expected };
  const tables = withConfigured(read, change);
  const isKept = hasReadTable(tables) && subject.before === undefined;
  const document = isKept ? { ...tablesDocument(attempt.device, tables), expected: expectedState(change) } : undefined;
  const digest = document && (await attempt.services.documents.put(JSON.stringify(document)));
  await attempt.report({ stateReport: reportBefore(subject, { digest, tables }) });
}

/** The seconds from the first read of the check, and from the write, to the start of a read. */
export interface Moment {
  readonly seconds: number;
  readonly ageSeconds: number;
}

/** Journals the comparison. A check that waits for evidence gives the `moment` of its read. */
export async function recordAfter(
  attempt: DeviceAttempt,
  subject: StateReport,
  tables: readonly StateTable[],
  moment?: Moment,
): Promise<StateReport> {
  const { documents } = attempt.services;
  const { before } = subject;
  if (before === undefined && subject.isUndo) return subject;
  if (before === undefined) throw new Error("the state before the change was not recorded");
  const load: LoadDocument = (stored, format) => readFormat((each) => documents.get(each), stored, format);
  const digest = await documents.put(JSON.stringify(tablesDocument(attempt.device, tables)));
  const compared = await reportAfter({ ...subject, before }, { digest, tables, seconds: moment?.seconds }, load);
  // An unread table may hide sessions, so the list is made from a later read.
  const isIncomplete = subject.awaited === undefined && compared.notCompared.some(({ hadRows }) => hadRows);
  const stateReport =
    moment === undefined || isIncomplete ? compared : { ...compared, awaited: awaitedNow(subject, tables, moment) };
  await attempt.report({ stateReport });
  return stateReport;
}

function awaitedNow(
  { awaited, reach }: StateReport,
  tables: readonly StateTable[],
  { seconds, ageSeconds }: Moment,
): readonly Awaited[] {
  const open =
    awaited === undefined ? firstAwaited(reach?.cuts ?? [], tables, seconds) : stillAwaited(awaited, tables, seconds);
  return withoutRenewed(open, tables, ageSeconds);
}

/**
 * A read for a report that decides nothing. It has a login of its own, and journals no failure of the device.
 * `busy`: something is lost, which a later read may show again.
 */
export async function reportStep(
  services: WriteServices,
  request: AttemptRequest,
  side: "before" | "after",
): Promise<StepResult> {
  try {
    const attempt = await DeviceAttempt.claim(services, request);
    const { stateReport } = attempt.progress;
    if (stateReport === undefined) return { kind: "done" };
    if (side === "before") await recordBefore(attempt, stateReport, await tablesOrProblem(attempt));
    else if (stateReport.before !== undefined) {
      const [failure] = stateFailures(await recordAfter(attempt, stateReport, await tablesOrProblem(attempt)));
      if (failure !== undefined) return { kind: "busy", message: problemText(failure) };
    }
  } catch {
    // The journal still says that the state was not read.
  }
  return { kind: "done" };
}

async function tablesOrProblem(attempt: DeviceAttempt): Promise<readonly StateTable[]> {
  if (!hasTables(attempt.base)) return unreadTables(NO_MODEL);
  return withReadSession(attempt, ({ connection }) =>
    readTables(connection, attempt.base, tablesRequest(attempt)),
  ).catch((error: unknown) => unreadTables(problemText(attempt.describe(error))));
}
