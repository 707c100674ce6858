/** The `check` step: state tables against those before the first step of the round, or those of the drained devices. */
import { exceptPatterns } from "../../../../analysis/health/plan-state.ts";
import type { List } from "../../../../contract/list.ts";
import type { RequestedRound } from "../../../../contract/procedure.ts";
import type { StateOutcome } from "../../../../contract/workflows/state.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { visibleText } from "../../../../model/visible-text.ts";
import type { CheckStep, Step } from "../../../../plan/documents/procedure-terms.ts";
import { stepsInEffect } from "../../../../plan/procedure/tasks.ts";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { exceptHint } from "../../../../plan/state/except-hint.ts";
import { type DeviceWrite, exemptDeletions } from "../../../../plan/state/exempt-deletions.ts";
import { isLowerCount } from "../../../../plan/state/state-change.ts";
import type { ExpectedState, Subjects } from "../../../../plan/state/expected-state.ts";
import { assumedOriginal } from "../../../../plan/state/gained-rows.ts";
import { comparisonLines, stateFailures } from "../../../../plan/state/state-text.ts";
import type { StateTable } from "../../../../plan/state/tables.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { storedTables, tablesRead } from "../../../intent/state/stored-tables.ts";
import { requestOf, storedHeader } from "../../../base/stored/stored-procedure.ts";
import { type ProcedureRun, effectsOf, presentDrainedRead, presentSteps } from "./procedure-run.ts";
import { inheritedPlans } from "./temporary-steps.ts";

export interface CheckResult {
  /** Empty if it passes. */
  readonly failures: readonly string[];
  /** A count is lower than before, though not enough to fail. It may still rise. */
  readonly isRecovering: boolean;
  readonly report: readonly string[];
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
  const results: CheckResult[] = [];
  for (const { device, name, gained = [], except = [] } of step.devices) {
    const before = await tablesOf(store, baseline, device);
    const assumed = isOfOldRevert ? assumedOriginal(before, gained) : undefined;
    const original = originalReads === undefined ? assumed : await tablesOf(store, originalReads, device);
    const comparison = compareTables(before, await tablesOf(store, reads, device), {
      except: exceptPatterns([...(step.except ?? []), ...except]),
      deleted: deletedOn(device),
      expected: await expectedOn(store, plans, device),
      tolerance: step.tolerance,
      original,
    });
    const hint = run.isRevert || run.progress.isGoingBack ? [] : exceptHint(comparison);
    results.push({
      failures: stateFailures(comparison)
        .slice(0, DEVICE_LINES)
        .map((text) => visibleText(`${name}: ${text}`)),
      isRecovering: comparison.changes.some(isLowerCount),
      report: [...shortened(comparisonLines(`State of ${name}`, comparison), DEVICE_LINES), ...hint],
    });
  }
  return {
    failures: results.flatMap(({ failures }) => failures),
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
    if (expected !== undefined) predictions.push(expected);
  }
  return { down: joined(predictions.map(({ down }) => down)), up: joined(predictions.map(({ up }) => up)) };
}

function joined(all: readonly Subjects[]): Subjects {
  return { interfaces: all.flatMap(({ interfaces }) => interfaces), sessions: all.flatMap(({ sessions }) => sessions) };
}
