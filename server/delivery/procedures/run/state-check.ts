/** The `check` step: state tables against those before the first step of the round, or those of the drained devices. */
import { exceptPatterns } from "../../../../analysis/health/plan-state.ts";
import type { List } from "../../../../contract/list.ts";
import type { RequestedRound } from "../../../../contract/procedure.ts";
import type { StateOutcome } from "../../../../contract/workflows/state.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { visibleText } from "../../../../model/visible-text.ts";
import type { CheckStep, Step } from "../../../../plan/documents/procedure-terms.ts";
import { stepsInEffect } from "../../../../plan/procedure/tasks.ts";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { exceptHint } from "../../../../plan/state/except-hint.ts";
import { type DeviceWrite, exemptDeletions } from "../../../../plan/state/exempt-deletions.ts";
import { isLowerCount } from "../../../../plan/state/state-change.ts";
import { type ExpectedState, NO_SUBJECTS, joinedSubjects } from "../../../../plan/state/expected-state.ts";
import { assumedOriginal } from "../../../../plan/state/gained-rows.ts";
import { needsAnotherRead } from "../../../../plan/state/settling.ts";
import { comparisonLines, stateFailures } from "../../../../plan/state/state-text.ts";
import { statedExceptions } from "../../../../plan/state/stated-losses.ts";
import type { DeviceTables, StateTable } from "../../../../plan/state/tables.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import { storedTables, tablesRead } from "../../../intent/state/stored-tables.ts";
import { requestOf, storedHeader } from "../../../base/stored/stored-procedure.ts";
import { type ProcedureRun, effectsOf, presentDrainedRead, presentSteps } from "./procedure-run.ts";
import { inheritedPlans } from "./temporary-steps.ts";

interface DeviceResult {
  /** Empty if it passes. */
  readonly failures: readonly string[];
  /** A count is lower than before, though not enough to fail. It may still rise. */
  readonly isRecovering: boolean;
  /** The failures are only failed reads that must be repeated. */
  readonly needsRead: boolean;
  readonly report: readonly string[];
}

export interface CheckResult extends DeviceResult {
  readonly failedReads: Readonly<Record<string, number>>;
}

const REPORT_LINES = 40;
/** So that a device with thousands of lost prefixes leaves room for the others. */
const DEVICE_LINES = 20;

export function checkedDevices(steps: readonly Step[]): readonly string[] {
  return [...new Set(steps.flatMap((step) => (step.kind === "check" ? step.devices.map(({ device }) => device) : [])))];
}

/** The prefixes that any of these steps names. */
export function namedPrefixes(steps: readonly Step[]): readonly string[] | undefined {
  const prefixes = steps.flatMap((step) => (step.kind === "check" ? (step.prefixes ?? []) : []));
  return prefixes.length === 0 ? undefined : [...new Set(prefixes)];
}

export async function checkState(
  store: GraphStore,
  run: ProcedureRun,
  step: CheckStep,
  reads: List<StateOutcome>,
): Promise<CheckResult> {
  const baseline = presentDrainedRead(run) ?? run.progress.baseline ?? [];
  const requested = (await requestOf(store, run.view.plan)).rounds[run.progress.round];
  const originalReads = requested?.steps[presentSteps(run).indexOf(step)]?.original;
  const plans = plansInEffect(run, requested);
  const deletedOn = exemptDeletions(await writesOf(store, plans));
  const isOfOldRevert = run.isRevert && requested?.baseline === undefined;
  const stated = await statedLosses(store, plans);
  const suppliers: Pick<DeviceTables, "name" | "tables">[] = [];
  for (const { device, name } of stated === undefined ? [] : step.devices)
    suppliers.push({ name, tables: await tablesOf(store, baseline, device) });
  const results: DeviceResult[] = [];
  const failedReads: Record<string, number> = {};
  for (const { device, name, gained = [], except = [] } of step.devices) {
    const before = await tablesOf(store, baseline, device);
    const assumed = isOfOldRevert ? assumedOriginal(before, gained) : undefined;
    const original = originalReads === undefined ? assumed : await tablesOf(store, originalReads, device);
    const comparison = compareTables(before, await tablesOf(store, reads, device), {
      except: [
        ...exceptPatterns([...(step.except ?? []), ...except]),
        ...statedExceptions(stated, { name, tables: before }, suppliers),
      ],
      deleted: deletedOn(device),
      expected: await expectedOn(store, plans, device),
      tolerance: step.tolerance,
      original,
    });
    const hint = run.isRevert || run.progress.isGoingBack ? [] : exceptHint(comparison);
    if (comparison.notCompared.some(({ hadRows }) => hadRows))
      failedReads[device] = (run.progress.attempt?.failedReads?.[device] ?? 0) + 1;
    const hasLoss = comparison.changes.some(({ verdict }) => verdict === "loss");
    results.push({
      failures: stateFailures(comparison)
        .slice(0, DEVICE_LINES)
        .map((text) => visibleText(`${name}: ${text}`)),
      isRecovering: comparison.changes.some(isLowerCount),
      needsRead: !hasLoss && needsAnotherRead({ failedReads: failedReads[device] }),
      report: [...shortened(comparisonLines(`State of ${name}`, comparison), DEVICE_LINES), ...hint],
    });
  }
  const failing = results.filter(({ failures }) => failures.length > 0);
  return {
    failures: failing.flatMap(({ failures }) => failures),
    needsRead: failing.length > 0 && failing.every(({ needsRead }) => needsRead),
    failedReads,
    isRecovering: results.some(({ isRecovering }) => isRecovering),
    report: shortened(
      results.flatMap(({ report }) => report),
      REPORT_LINES,
    ),
  };
}

export async function tablesOf(
  store: GraphStore,
  reads: List<StateOutcome>,
  device: string,
): Promise<readonly StateTable[]> {
  const read = (await loadList(store, reads)).find((each) => each.device === device);
  return (await tablesRead(store, read)).tables;
}

/** The plans whose changes the devices have now. The sessions of a drain that is reverted must be back. */
function plansInEffect(run: ProcedureRun, requested: RequestedRound | undefined): readonly string[] {
  const effects = effectsOf(run);
  const own = stepsInEffect(presentSteps(run), effects).flatMap((index) => effects.get(index)?.plan ?? []);
  return [...(requested?.earlierPlans ?? []), ...inheritedPlans(run), ...own];
}

async function statedLosses(store: GraphStore, plans: readonly string[]): Promise<readonly string[] | undefined> {
  const stated: string[] = [];
  for (const plan of plans) {
    const view = await store.plan(plan);
    if (view !== undefined) stated.push(...((await storedHeader(store, view.plan.digest)).expectLoss ?? []));
  }
  return stated.length === 0 ? undefined : stated;
}

async function writesOf(store: GraphStore, plans: readonly string[]): Promise<readonly DeviceWrite[]> {
  const writes: DeviceWrite[] = [];
  for (const plan of plans) {
    const view = await store.plan(plan);
    const sections = view === undefined ? {} : (await storedHeader(store, view.plan.digest)).sections;
    for (const digest of Object.values(sections)) {
      const { device, operations, deletedPrefixes } = await storedSection(store, digest);
      if (operations.length > 0) writes.push({ device, deletedPrefixes });
    }
  }
  return writes;
}

function shortened(lines: readonly string[], most: number): readonly string[] {
  const more = lines.length - most;
  return more <= 0 ? lines : [...lines.slice(0, most), `and ${String(more)} more lines`];
}

/** The ports and sessions that these plans take down or bring up. */
async function expectedOn(store: GraphStore, plans: readonly string[], device: string): Promise<ExpectedState> {
  const predictions: ExpectedState[] = [];
  for (const plan of plans) {
    const own = (await store.outcomes(plan)).find((each) => each.device === device);
    const before = own?.outcome.state?.find((report) => report.device === device)?.before;
    const expected = before === undefined ? undefined : (await storedTables(store, before)).expected;
    const view = await store.plan(plan);
    const [planned] = view === undefined ? [] : entriesFor((await planContents(store, view.plan)).sections, [device]);
    const down = planned && (await storedSection(store, planned.section)).takesDown;
    predictions.push(expected ?? { down: down ?? NO_SUBJECTS, up: NO_SUBJECTS });
  }
  return {
    down: joinedSubjects(predictions.map(({ down }) => down)),
    up: joinedSubjects(predictions.map(({ up }) => up)),
  };
}
