/** The server's part in each round of a transaction's state check: the witnesses, and the lost prefixes of all devices. */
import type { StateVerdict } from "../../../contract/activities/transaction.ts";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { DeviceProgress } from "../../../contract/transaction-record.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { startProblem, withRelevance } from "../../../plan/state/required-tables.ts";
import { needsAnotherRead, settlingTime, whileConverging } from "../../../plan/state/settling.ts";
import { type StateReport, hasLostPrefix, reportBefore } from "../../../plan/state/state-report.ts";
import { stateFailures } from "../../../plan/state/state-text.ts";
import { countedSupplies, isPrefixStatement, suppliedPrefixes } from "../../../plan/state/stated-losses.ts";
import { baselineProblem } from "../../../plan/state/tables.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { judgeLosses } from "./judge-losses.ts";
import { runningRouting } from "./running-routing.ts";
import { compared, storedTables, tablesRead } from "./stored-tables.ts";

interface Round {
  readonly reads: readonly StateOutcome[];
  /** Since the first round after the write. */
  readonly seconds: number;
}

interface FirstRead {
  readonly report: StateReport;
  readonly problem?: string | undefined;
}

const MESSAGE_CHARACTERS = 600;

/** Before the write. The failure names the witnesses that a named check cannot start without. */
export async function readWitnesses(
  context: ServerContext,
  transaction: string,
  { reads }: Round,
): Promise<StateVerdict> {
  const { store } = context;
  const firstReads: FirstRead[] = [];
  for (const report of reportsOf(store, transaction)) {
    const read = reads.find(({ device }) => device === report.device);
    firstReads.push(read === undefined ? { report } : await firstRead(context, report, read));
  }
  const reports = firstReads.map(({ report }) => report);
  await journalReports(store, transaction, await withSuppliers(store, reports));
  const unread = reports.filter((each) => each.witness && each.isDefault && each.before === undefined);
  return {
    ...failureOf(firstReads.flatMap(({ report, problem }) => (problem ? `witness ${report.name}: ${problem}` : []))),
    ...(unread.length > 0 && { unread: unread.map(({ device }) => device) }),
  };
}

/** After the write. A changed device reports its other losses itself. */
export async function judgeRound(context: ServerContext, transaction: string, round: Round): Promise<StateVerdict> {
  const { store } = context;
  const { plan, devices } = store.transactions.get(transaction);
  const readOf = ({ device }: StateReport): StateOutcome | undefined =>
    round.reads.find((each) => each.device === device);
  const reports: StateReport[] = [];
  for (const report of reportsOf(store, transaction))
    reports.push(readOf(report) ? await compared(context, report, readOf(report), round.seconds) : report);
  const judged = whileConverging(await judgeLosses(context, plan, reports));
  await journalReports(store, transaction, judged);
  const failing = judged.filter((each) => (readOf(each) ? stateFailures(each).length > 0 : hasLostPrefix(each)));
  if (failing.length === 0) return {};
  const settleSeconds = Math.max(...Object.values(devices).map(({ stateTiming }) => stateTiming?.settleSeconds ?? 0));
  const failures = failing.flatMap((report) =>
    stateFailures(report).map((text) => `${report.witness ? "witness " : ""}${report.name}: ${text}`),
  );
  // After a failed read, the report of a changed device still has the losses of the read before.
  const timeOf = (report: StateReport): number =>
    needsAnotherRead(devices[report.device] ?? {}) ? Infinity : settlingTime(report, settleSeconds);
  const finalAfter = Math.min(...failing.map(timeOf));
  return {
    ...failureOf(failures),
    settleSeconds: Number.isFinite(finalAfter) ? finalAfter : Math.floor(round.seconds) + 1,
  };
}

export function failureOf(failures: readonly string[]): Pick<StateVerdict, "failure"> {
  return failures.length === 0 ? {} : { failure: cutText(visibleText(failures.join("; ")), MESSAGE_CHARACTERS) };
}

function reportsOf(store: GraphStore, transaction: string): readonly StateReport[] {
  const all = Object.values(store.transactions.get(transaction).devices);
  return all.flatMap(({ stateReport = [], witnessReports = [] }) => [stateReport, witnessReports].flat());
}

/** Journals those that are new. */
async function journalReports(store: GraphStore, transaction: string, reports: readonly StateReport[]): Promise<void> {
  const byDevice = new Map(reports.map((report) => [report.device, report]));
  const present = (report: StateReport): StateReport => byDevice.get(report.device) ?? report;
  const devices: Record<string, Partial<DeviceProgress>> = {};
  for (const { device, stateReport, witnessReports } of Object.values(store.transactions.get(transaction).devices)) {
    const own = stateReport && present(stateReport) !== stateReport && { stateReport: present(stateReport) };
    const witnesses = witnessReports && { witnessReports: witnessReports.map(present) };
    if (own || witnesses) devices[device] = { ...own, ...witnesses };
  }
  if (Object.keys(devices).length > 0) await store.transactions.update(transaction, { devices });
}

/** Tells each comparison where a stated peer or port supplies prefixes. */
async function withSuppliers(store: GraphStore, reports: readonly StateReport[]): Promise<readonly StateReport[]> {
  const suppliers: string[] = [];
  for (const { name, before, expectLoss = [] } of reports) {
    if (before === undefined || expectLoss.every(isPrefixStatement)) continue;
    const device = { name, tables: (await storedTables(store, before)).tables };
    if (suppliedPrefixes(expectLoss, device).length + countedSupplies(expectLoss, device).length > 0)
      suppliers.push(before);
  }
  return suppliers.length === 0 ? reports : reports.map((report) => ({ ...report, suppliers }));
}

async function firstRead(context: ServerContext, witness: StateReport, read: StateOutcome): Promise<FirstRead> {
  const found = await tablesRead(context.store, read);
  if (witness.checked !== true) return { report: reportBefore(witness, found), problem: baselineProblem(found.tables) };
  const routing = await runningRouting(context, witness.device);
  if (witness.isDefault)
    return { report: reportBefore(witness, { ...found, tables: withRelevance(found.tables, routing) }) };
  const problem = startProblem(found.tables, routing, { ...witness, prefixes: undefined });
  // A retry compares with the read that is kept here, so a check keeps none that it has rejected.
  return { report: reportBefore(witness, problem === undefined ? found : { tables: found.tables }), problem };
}
