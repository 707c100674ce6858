/** The rows of the change report for the writes of plans. Only plans that may have run in the period are read. */
import { isVerified } from "../../../contract/decision-source.ts";
import type { ReportRow } from "../../../analysis/changes/change-report.ts";
import { batches } from "../../../graph/database/batches.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanLookup } from "../../../graph/plans/plan-index.ts";
import type { ApprovalView, PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { CacheContext } from "../../base/caches.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planCredit } from "../../base/stored/plan-credit.ts";
import { changesDevice } from "../../base/stored/plan-scope.ts";
import { revertLinks } from "../../base/stored/reverts.ts";
import { planContents, revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";
import {
  type DeviceWrite,
  type WriteGroup,
  detailLine,
  deviceWrites,
  groupWrites,
  withRisks,
} from "./device-writes.ts";
import { writesAtRisk } from "../plans/lifecycle/writes-at-risk.ts";
import { type Period, isWithin } from "./period.ts";

export interface WriteSearch {
  readonly period: Period;
  /** The names of the devices to report, by id. */
  readonly names: ReadonlyMap<string, string>;
  /** It stops when it has more rows than this. */
  readonly limit: number;
}

const PLANS_AT_ONCE = 200;
const SHOWN_MESSAGES = 3;

/** Newest first. */
export async function writeRows(context: CacheContext, search: WriteSearch): Promise<readonly ReportRow[]> {
  const groups = groupWrites(await findWrites(context.store, search));
  const rows: ReportRow[] = [];
  for (const batch of batches([...groups].reverse(), PLANS_AT_ONCE)) {
    if (rows.length > search.limit) break;
    rows.push(...(await inGroups(batch, (group) => rowOf(context, group, search.names))).flat());
  }
  return rows;
}

async function findWrites(store: GraphStore, { period, names }: WriteSearch): Promise<readonly DeviceWrite[]> {
  // Read first: a transaction that ends meanwhile is then found among the outcomes.
  const open = store.transactions.list();
  const running = new Set(open.map(({ plan }) => plan));
  const index = await store.planIndex();
  const views = (await store.plans()).filter((view) => running.has(view.plan.plan) || mayHaveRun(index, view, period));
  const writes: DeviceWrite[] = [];
  for (const batch of batches(views, PLANS_AT_ONCE)) {
    await breathe();
    const plans = new Set(batch.map(({ plan }) => plan.plan));
    const transactions = open.filter(({ plan }) => plans.has(plan));
    const recorded = deviceWrites(await store.outcomeHistory([...plans]), transactions);
    for (const write of withRisks(recorded, await writesAtRisk(store, plans)))
      if (names.has(write.device) && isWithin(period, write.time)) writes.push(write);
  }
  return writes;
}

function mayHaveRun(index: PlanLookup, { plan, opened, latest, changed }: PlanView, period: Period): boolean {
  const newest = index.outcomeSpans(plan.plan).at(-1);
  if (newest === undefined || Date.parse(opened) >= period.until) return false;
  return newest.last > changed || Date.parse(latest.time) >= period.since;
}

/** No row if the plan had nothing to write to these devices, or to accept from them. */
async function rowOf(context: CacheContext, group: WriteGroup, names: WriteSearch["names"]): Promise<ReportRow | []> {
  const [{ plan, time, outcome }] = group;
  const view = await context.store.plan(plan);
  if (view === undefined) return [];
  const accepts = view.plan.direction === "accept";
  const writes = await (accepts ? acceptances : attemptedWrites)(context.store, view.plan, group);
  if (writes.length === 0) return [];
  const named = writes.map((write) => ({ ...write, device: names.get(write.device) ?? write.device }));
  named.sort((a, b) => compareNames(a.device, b.device));
  const { comment, commit, ...credit } = await planCredit(context, view.plan);
  const unverified = (await context.store.approvals(plan)).flatMap((each) =>
    each.kind === "approval" && !isVerified(each) ? each.approver : [],
  );
  return {
    time: new Date(time).toISOString(),
    devices: named.map(({ device }) => device),
    outcome: accepts ? "accepted" : outcome,
    detail: detailOf(named),
    ...credit,
    ...revertLinks(await context.store.planIndex(), credit.change),
    ...(unverified.length > 0 && { unverified }),
    ticket: comment,
    plan,
    commit: commit?.id,
    pullRequest: commit?.pullRequest?.url,
  };
}

async function acceptances(store: GraphStore, plan: PlanRecord, group: WriteGroup): Promise<readonly DeviceWrite[]> {
  const applied = group.filter(({ outcome }) => outcome === "applied");
  const body = await unlessPruned(revisionBody(store, plan.body));
  if (body === undefined) return applied;
  const drifted = new Set(body.devices.filter(changesDevice).map(({ device }) => device));
  return applied.filter(({ device }) => drifted.has(device));
}

/** A write that was not sent is left out if Tenure has gone on in another plan, which then has the row. */
async function attemptedWrites(
  store: GraphStore,
  plan: PlanRecord,
  group: WriteGroup,
): Promise<readonly DeviceWrite[]> {
  const unchanged = await unchangedDevices(store, plan);
  const writes = group.filter(({ device }) => !unchanged.has(device));
  if (group[0].outcome !== "not-applied") return writes;
  const successors = continuingPlans(await store.planIndex(), plan);
  if (successors.some(({ lateDevice }) => lateDevice === undefined)) return [];
  const continued = new Set(successors.map(({ lateDevice }) => lateDevice));
  return writes.filter(({ device }) => !continued.has(device));
}

/** The later plans that Tenure made, and that got this one's approvals. Those of a late device all follow the partial plan. */
function continuingPlans(index: PlanLookup, { plan, lateDevice, follows = plan }: PlanRecord): readonly PlanRecord[] {
  const followers = index.refreshes(lateDevice === undefined ? plan : follows).map((view) => view.plan);
  const later = followers.slice(followers.findIndex((each) => each.plan === plan) + 1);
  return later.filter((each) => index.approvals(each.plan).some(isCarried));
}

function isCarried(entry: ApprovalView): boolean {
  return entry.kind === "approval" && entry.carriedFrom !== undefined;
}

/** The devices that the plan only reads. Without its documents, any device may have been written. */
async function unchangedDevices(store: GraphStore, plan: PlanRecord): Promise<ReadonlySet<string>> {
  const { sections = [] } = (await unlessPruned(planContents(store, plan))) ?? {};
  return new Set(sections.filter(({ operations }) => operations === 0).map(({ device }) => device));
}

/** The rarest message comes first: it is that of the device that made the others roll back. */
function detailOf(writes: readonly DeviceWrite[]): string | undefined {
  const byMessage = new Map<string, string[]>();
  for (const { device, message } of writes)
    if (message !== undefined) getOrCreate(byMessage, message, () => []).push(device);
  const sorted = [...byMessage].sort(([a, ofA], [b, ofB]) => ofA.length - ofB.length || b.length - a.length);
  const lines = sorted.map(([message, devices]) => detailLine(message, devices, writes.length));
  const more = lines.length > SHOWN_MESSAGES ? [`and ${String(lines.length - SHOWN_MESSAGES)} more`] : [];
  return [...lines.slice(0, SHOWN_MESSAGES), ...more].join("; ") || undefined;
}
