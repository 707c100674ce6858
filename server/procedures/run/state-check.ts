/** The `check` step: state tables against those before the first step of the round, or those of the drained devices. */
import type { List } from "../../../contract/list.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { visibleText } from "../../../model/visible-text.ts";
import type { CheckStep, Step } from "../../../plan/documents/procedure-terms.ts";
import { isTemporary } from "../../../plan/procedure/steps.ts";
import { stepsInEffect } from "../../../plan/procedure/tasks.ts";
import { type StateChange, compareTables } from "../../../plan/state/compare-tables.ts";
import type { ExpectedState, Subjects } from "../../../plan/state/expected-state.ts";
import { comparisonLines, stateFailures } from "../../../plan/state/state-text.ts";
import { storedTables, tablesRead } from "../../state/stored-tables.ts";
import {
  type ProcedureRun,
  effectsOf,
  isDrainedNow,
  presentDrainedRead,
  presentSteps,
  roundDevice,
} from "./procedure-run.ts";
import { writtenDevices } from "./step-changes.ts";
import { awaitingRevert } from "./temporary-steps.ts";

export interface CheckResult {
  /** Empty if it passes. */
  readonly failures: readonly string[];
  /** A count is lower than before, though not enough to fail. It may still rise. */
  readonly isRecovering: boolean;
  readonly report: readonly string[];
}

interface DeviceResult extends CheckResult {
  readonly device: string;
}

const REPORT_LINES = 40;

export function checkedDevices(steps: readonly Step[]): readonly string[] {
  return [...new Set(steps.flatMap((step) => (step.kind === "check" ? step.devices.map(({ device }) => device) : [])))];
}

/** No count is recorded as a gain under a drain, so a later check also reads the witnesses of the earlier ones. */
export function devicesToRead(run: ProcedureRun, step: CheckStep): readonly string[] {
  return checkedDevices([step, ...earlierChecks(run)]);
}

function earlierChecks(run: ProcedureRun): readonly CheckStep[] {
  const earlier = isDrainedNow(run) ? [] : presentSteps(run).slice(0, run.progress.reached);
  return earlier.filter((step) => step.kind === "check");
}

export async function checkState(
  store: GraphStore,
  run: ProcedureRun,
  step: CheckStep,
  reads: List<StateOutcome>,
): Promise<CheckResult> {
  const results = await deviceResults(store, run, step, reads);
  return {
    failures: results.flatMap(({ failures }) => failures),
    isRecovering: results.some(({ isRecovering }) => isRecovering),
    report: shortened(results.flatMap(({ report }) => report)),
  };
}

/** The ids of the devices that only earlier checks name, and that such a check would now fail or wait for. */
export async function unsettledWitnesses(
  store: GraphStore,
  run: ProcedureRun,
  step: CheckStep,
  reads: List<StateOutcome>,
): Promise<ReadonlySet<string>> {
  const checked = new Set(checkedDevices([step]));
  const results: DeviceResult[] = [];
  for (const earlier of earlierChecks(run)) {
    const devices = earlier.devices.filter(({ device }) => !checked.has(device));
    if (devices.length > 0) results.push(...(await deviceResults(store, run, { ...earlier, devices }, reads)));
  }
  const unsettled = results.filter(({ failures, isRecovering }) => failures.length > 0 || isRecovering);
  return new Set(unsettled.map(({ device }) => device));
}

async function deviceResults(
  store: GraphStore,
  run: ProcedureRun,
  { devices, except }: CheckStep,
  reads: List<StateOutcome>,
): Promise<readonly DeviceResult[]> {
  const baseline = await loadList(store, presentDrainedRead(run) ?? run.progress.baseline ?? []);
  const now = await loadList(store, reads);
  const movesOthers = checksDrain(run);
  const drainedNow = await drainedDevices(store, run);
  const results: DeviceResult[] = [];
  for (const { device, name, gained } of devices) {
    const isOwn = (read: StateOutcome): boolean => read.device === device;
    const before = await tablesRead(store, baseline.find(isOwn));
    const after = await tablesRead(store, now.find(isOwn));
    const expected = await expectedOn(store, run, device);
    const mayMovePaths = movesOthers || drainedNow.has(device);
    const comparison = compareTables(before.tables, after.tables, { except, gained, expected, mayMovePaths });
    results.push({
      device,
      failures: stateFailures(comparison).map((text) => visibleText(`${name}: ${text}`)),
      isRecovering: comparison.changes.some(hasFallen),
      report: comparisonLines(`State of ${name}`, comparison),
    });
  }
  return results;
}

/** Whether the last change before this check is a part of a drain or an undrain, which moves the paths of other routers too. */
function checksDrain(run: ProcedureRun): boolean {
  const [task] = run.progress.tasks;
  if (task?.kind !== "step" || !isDrainedNow(run)) return false;
  const steps = presentSteps(run);
  const last = steps.map(({ kind }) => kind).lastIndexOf("change", task.index);
  // A refresh may begin with the check. It has inherited a drained read if a change followed the drain.
  return last === -1 ? presentDrainedRead(run) === undefined : isTemporary(steps, last);
}

/** Their ids. With `each` it is the round's device, even if the drain changes its neighbors. */
async function drainedDevices(store: GraphStore, run: ProcedureRun): Promise<ReadonlySet<string>> {
  if (!isDrainedNow(run)) return new Set();
  const own = await roundDevice(store, run);
  return own === undefined ? writtenDevices(store, await awaitingRevert(store, run)) : new Set([own]);
}

function hasFallen({ verdict, before, after = 0 }: StateChange): boolean {
  return verdict === "other" && typeof before === "number" && Number(after) < before;
}

function shortened(lines: readonly string[]): readonly string[] {
  const more = lines.length - REPORT_LINES;
  return more <= 0 ? lines : [...lines.slice(0, REPORT_LINES), `and ${String(more)} more lines`];
}

/** What the steps in effect predict. The sessions of a drain that is reverted must be back. */
async function expectedOn(store: GraphStore, run: ProcedureRun, device: string): Promise<ExpectedState> {
  const effects = effectsOf(run);
  const predictions: ExpectedState[] = [];
  for (const index of stepsInEffect(presentSteps(run), effects)) {
    const own = (await store.outcomes(effects.get(index)?.plan ?? "")).find((each) => each.device === device);
    const before = own?.outcome.state?.find((report) => report.device === device)?.before;
    const expected = before === undefined ? undefined : (await storedTables(store, before)).expected;
    if (expected !== undefined) predictions.push(expected);
  }
  return { down: joined(predictions.map(({ down }) => down)), up: joined(predictions.map(({ up }) => up)) };
}

function joined(all: readonly Subjects[]): Subjects {
  return { interfaces: all.flatMap(({ interfaces }) => interfaces), sessions: all.flatMap(({ sessions }) => sessions) };
}
