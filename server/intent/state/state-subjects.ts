/** Whose state a transaction compares: its own devices, their neighbors and their witnesses. */
import { type Neighborhood, neighborsOf } from "../../../analysis/health/neighborhood.ts";
import type { DeviceOutcome } from "../../../contract/plan-state.ts";
import type { DeviceProgress } from "../../../contract/transaction-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type CheckTiming, type Reach, type StateTerms, longestTiming } from "../../../plan/documents/health-check.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { exemptDeletions } from "../../../plan/state/exempt-deletions.ts";
import { NO_SUBJECTS, joinedSubjects, listedLosses } from "../../../plan/state/expected-state.ts";
import { ownReach, sharedReach } from "../../../plan/state/reach.ts";
import { SETTLE_SECONDS } from "../../../plan/state/settling.ts";
import {
  LISTED_FORMAT,
  type ListedPrefixes,
  type StateReport,
  type StateSubject,
  unreadReport,
} from "../../../plan/state/state-report.ts";
import { statedOn } from "../../../plan/state/stated-losses.ts";
import { NO_MODEL } from "../../../plan/state/tables.ts";
import { type PlanContents, revertedPlan } from "../../base/stored/stored-plan.ts";

export interface OpenedDevice extends Pick<PlanSection, "checks" | "state" | "takesDown" | "deletedPrefixes"> {
  readonly progress: DeviceProgress;
}

export interface PlanTerms extends Pick<PlanContents, "neighborhood"> {
  readonly expectLoss?: readonly string[] | undefined;
  readonly expectGain?: readonly string[] | undefined;
  /** From the first write to the decision. */
  readonly decisionMs?: number;
}

const NOT_READ = "there was no time to read it within the confirm window";
const NO_REACH: Reach = { ports: [], cuts: [], filters: [], severs: [] };

/** The progress of each device, with its part in the comparison. The first that compares also keeps the witnesses. */
export async function withStateReports(
  store: GraphStore,
  plan: string,
  devices: readonly OpenedDevice[],
  { expectLoss, expectGain, neighborhood, decisionMs = Infinity }: PlanTerms = {},
): Promise<readonly DeviceProgress[]> {
  const changed = devices.filter(({ progress }) => progress.operations > 0);
  if (changed.every(({ state }) => state === undefined)) return devices.map(({ progress }) => progress);
  const comparing = changed.filter(({ state }) => state !== undefined && state.noTables === undefined);
  const earlier = await earlierOutcomes(store, plan);
  const reports = comparing.flatMap(({ progress }) => earlier.get(progress.device)?.state ?? []);
  const firstReads = new Map(reports.map(({ device, before }) => [device, before]));
  const undoOf = await undoTerms(store, plan);
  const writes = changed.map(({ progress, deletedPrefixes }) => ({ device: progress.device, deletedPrefixes }));
  const deletedOn = exemptDeletions(writes);
  const reaches = comparing.map(({ state }) => state?.reach);
  const keepsSessions = reaches.every((reach) => reach?.cuts.length === 0) || undefined;
  const { announces = [], ...shared } = sharedReach([...reaches, neighborhood?.reach]);
  const listed = await storeListed(store, announces, neighborhood);
  const unread = (subject: StateSubject): StateReport => {
    const { device } = subject;
    const terms = { ...undoOf(device), expectLoss, deleted: deletedOn(device), before: firstReads.get(device) };
    const reach = subject.reach && { ...withPolicies(subject.reach), ...shared };
    const placed = withSurroundings({ ...subject, ...terms, expectGain, keepsSessions, reach, listed }, neighborhood);
    return unreadReport(placed, NOT_READ);
  };
  const reporting = new Set(changed.flatMap(({ state, progress }) => (state === undefined ? [] : progress.device)));
  const { witnesses, unchecked } = witnessesOf(comparing, neighborhood);
  const witnessReports = witnesses.filter(({ device }) => !reporting.has(device)).map(unread);
  return devices.map((each) => {
    const { progress, state, checks = [] } = each;
    if (state === undefined || progress.operations === 0) return progress;
    const subject = { device: progress.device, name: progress.reference.name };
    if (state.noTables) return { ...progress, stateReport: unreadReport({ ...subject, isDefault: true }, NO_MODEL) };
    const timing = timingOf(state, decisionMs);
    const own = state.reach && { reach: state.reach, down: listedLosses(each, statedOn(subject.name, expectLoss)) };
    return {
      ...progress,
      stateTiming: timing,
      stateReport: unread({ ...subject, ...termsOf(state), ...own, ...(each === comparing[0] && { unchecked }) }),
      ...(state.onLoss === "undo" && { health: longestTiming([...checks, timing]) }),
      ...(each === comparing[0] && witnessReports.length > 0 && { witnessReports }),
    };
  });
}

/** Undefined if there are none. */
async function storeListed(
  store: GraphStore,
  announces: readonly string[],
  neighborhood: Neighborhood | undefined,
): Promise<string | undefined> {
  const deleted = neighborhood === undefined ? [] : [...neighborhood.deletedEverywhere, ...neighborhood.prefixes];
  const document: ListedPrefixes = { format: LISTED_FORMAT, deleted, announces };
  return deleted.length + announces.length === 0 ? undefined : store.documents.put(JSON.stringify(document));
}

/** A device's own reads cannot tell a rejected prefix from a withdrawn one. */
function withPolicies({ policies = [], isInBand: _isInBand, ...reach }: Reach): Reach {
  return { ...reach, filters: [...reach.filters, ...policies] };
}

/** The default times fit into any confirm window. */
function timingOf(state: StateTerms, decisionMs: number): CheckTiming {
  const timing = longestTiming([state]);
  return state.isDefault && state.settleSeconds === SETTLE_SECONDS
    ? { ...timing, settleSeconds: Math.min(timing.settleSeconds, Math.floor(decisionMs / 4000)) }
    : timing;
}

/** Those that a check names, and the far ends of links. */
function witnessesOf(
  comparing: readonly OpenedDevice[],
  neighborhood: Neighborhood | undefined,
): { readonly witnesses: readonly StateSubject[] } & Pick<StateSubject, "unchecked"> {
  const witnesses = new Map<string, StateSubject>();
  const own = new Set(comparing.map(({ progress }) => progress.device));
  const add = (subject: StateSubject): void => {
    if (!own.has(subject.device) && witnesses.get(subject.device)?.checked !== true)
      witnesses.set(subject.device, subject);
  };
  for (const terms of comparing.flatMap(({ state }) => state ?? []))
    for (const { device, name } of terms.witnesses)
      add({ device, name, witness: true, ...termsOf(terms), reach: terms.reach && { ...NO_REACH, filters: ["bgp"] } });
  const nameOf = (device: string): string => neighborhood?.devices[device]?.name ?? device;
  const neighbors = neighborsOf(neighborhood, [...own]);
  const read = new Set(neighbors.read);
  for (const { progress, state } of comparing)
    for (const device of neighborhood?.devices[progress.device]?.neighbors ?? [])
      if (state !== undefined && read.has(device))
        add({ device, name: nameOf(device), witness: true, ...termsOf(state), isDefault: true, reach: NO_REACH });
  const unchecked = neighbors.unchecked.filter((device) => !witnesses.has(device)).map(nameOf);
  return { witnesses: [...witnesses.values()], ...(unchecked.length > 0 && { unchecked }) };
}

/** A link's end is watched, and goes down with the other end. What a changed peer withdraws is blamed on the change. */
function withSurroundings(subject: StateSubject, neighborhood: Neighborhood | undefined): StateSubject {
  const { reach, down = NO_SUBJECTS } = subject;
  if (neighborhood === undefined || reach === undefined) return subject;
  const around = neighborhood.devices[subject.device];
  if (around === undefined) return subject;
  const deleted = new Set([...(subject.deleted ?? []), ...(around.change?.deletedPrefixes ?? [])]);
  const isChanged = (device: string): boolean => (neighborhood.devices[device]?.neighbors.length ?? 0) > 0;
  const changedPeers = Object.entries(around.peers).flatMap(([address, device]) => (isChanged(device) ? address : []));
  return {
    ...subject,
    deleted: deleted.size === 0 ? undefined : [...deleted],
    except: [...(subject.except ?? []), ...around.stated],
    peers: around.peers,
    down: joinedSubjects([down, around.down, (subject.witness && around.change?.down) ?? NO_SUBJECTS]),
    reach: {
      ...reach,
      ports: [...reach.ports, ...around.ports],
      filters: [...reach.filters, ...changedPeers],
      ...ownReach(around.change),
    },
  };
}

function termsOf({
  onLoss,
  isDefault,
  except,
  prefixes,
  tolerance,
}: StateTerms): Omit<StateSubject, "device" | "name"> {
  return { checked: onLoss === "undo" || undefined, isDefault, except, prefixes, tolerance };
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
const EARLIER = new WeakMap<PlanView, ReadonlyMap<string, FirstReads>>();

type FirstReads = Pick<DeviceOutcome, "state" | "baseline">;

/** What the earlier attempts have read, by device. Every check of a retry compares with the state before the first. */
export async function earlierOutcomes(store: GraphStore, plan: string): Promise<ReadonlyMap<string, FirstReads>> {
  const view = await store.plan(plan);
  if (view === undefined) return new Map();
  const outcomes = EARLIER.has(view) ? [] : await store.outcomes(plan);
  return getOrCreate(
    EARLIER,
    view,
    () => new Map(outcomes.map(({ device, outcome: { state, baseline } }) => [device, { state, baseline }])),
  );
}
