/** Whose state a transaction compares: its own devices, by request or by default, and their witnesses. */
import type { DeviceProgress } from "../../../contract/transaction-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type CheckTiming, type StateTerms, longestTiming } from "../../../plan/documents/health-check.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { exemptDeletions } from "../../../plan/state/exempt-deletions.ts";
import { type StateReport, type StateSubject, unreadReport } from "../../../plan/state/state-report.ts";
import { revertedPlan } from "../../base/stored/stored-plan.ts";

export interface OpenedDevice extends Pick<PlanSection, "checks" | "state" | "impact" | "deletedPrefixes"> {
  readonly progress: DeviceProgress;
}

/** A report that nobody asked for must not hold up the plan. */
const BY_DEFAULT: CheckTiming = { delaySeconds: 2, settleSeconds: 6 };
const NOT_READ = "there was no time to read it within the confirm window";

/** The progress of each device, with its part in the comparison. The first that compares also keeps the witnesses. */
export async function withStateReports(
  store: GraphStore,
  plan: string,
  devices: readonly OpenedDevice[],
): Promise<readonly DeviceProgress[]> {
  const isRisky = devices.some(({ impact }) => (impact.disruptive ?? impact["session-reset"]) !== undefined);
  const changed = devices.filter(({ progress }) => progress.operations > 0);
  const comparing = changed.filter(({ state }) => isRisky || state !== undefined);
  if (comparing.length === 0) return devices.map(({ progress }) => progress);
  const earlier = await earlierReports(store, plan);
  const reports = comparing.flatMap(({ progress }) => earlier.get(progress.device) ?? []);
  const firstReads = new Map(reports.map(({ device, before }) => [device, before]));
  const undoOf = await undoTerms(store, plan);
  const writes = changed.map(({ progress, deletedPrefixes }) => ({ device: progress.device, deletedPrefixes }));
  const deletedOn = exemptDeletions(writes);
  const unread = (subject: StateSubject): StateReport => {
    const { device } = subject;
    const terms = { ...undoOf(device), deleted: deletedOn(device), before: firstReads.get(device) };
    return unreadReport({ ...subject, ...terms }, NOT_READ);
  };
  const witnessReports = witnessesOf(comparing).map(unread);
  const members = new Set(comparing);
  return devices.map((each) => {
    if (!members.has(each)) return each.progress;
    const { progress, state, checks = [] } = each;
    const subject = { device: progress.device, name: progress.reference.name };
    return {
      ...progress,
      stateTiming: longestTiming([state ?? BY_DEFAULT]),
      stateReport: unread({ ...subject, ...(state && termsOf(state)) }),
      ...(state?.onLoss === "undo" && { health: longestTiming([...checks, state]) }),
      ...(each === comparing[0] && witnessReports.length > 0 && { witnessReports }),
    };
  });
}

function witnessesOf(comparing: readonly OpenedDevice[]): readonly StateSubject[] {
  const own = new Set(comparing.map(({ progress }) => progress.device));
  const witnesses = new Map<string, StateSubject>();
  for (const terms of comparing.flatMap(({ state }) => state ?? []))
    for (const { device, name } of terms.witnesses) {
      if (own.has(device) || witnesses.get(device)?.checked === true) continue;
      witnesses.set(device, { device, name, witness: true, ...termsOf(terms) });
    }
  return [...witnesses.values()];
}

function termsOf({ onLoss, except, prefixes, tolerance }: StateTerms): Omit<StateSubject, "device" | "name"> {
  return { checked: onLoss === "undo" || undefined, except, prefixes, tolerance };
}

/** For each device of a revert, or of a step that undoes another. */
async function undoTerms(
  store: GraphStore,
  plan: string,
): Promise<(device: string) => Pick<StateSubject, "isUndo" | "original">> {
  const record = (await store.plan(plan))?.plan;
  const reverted = record && (await revertedPlan(store, record));
  if (reverted === undefined) return () => ({});
  // In a rollout, each batch has read the witnesses. The first read is from before the change.
  const outcomes = [...(await store.outcomes(reverted))].sort((a, b) => compareText(b.time, a.time));
  const originals = new Map(
    outcomes.flatMap(({ outcome }) => outcome.state ?? []).map(({ device, before }) => [device, before]),
  );
  return (device) => ({ isUndo: true, original: originals.get(device) });
}

/** A plan has one view for each attempt, so a rollout reads the earlier outcomes once. */
const EARLIER = new WeakMap<PlanView, ReadonlyMap<string, readonly StateReport[]>>();

/** By the device whose outcome has them. */
async function earlierReports(store: GraphStore, plan: string): Promise<ReadonlyMap<string, readonly StateReport[]>> {
  const view = await store.plan(plan);
  if (view === undefined) return new Map();
  const outcomes = EARLIER.has(view) ? [] : await store.outcomes(plan);
  return getOrCreate(
    EARLIER,
    view,
    () => new Map(outcomes.map(({ device, outcome }) => [device, outcome.state ?? []])),
  );
}
