/** A plan as the store returns it, and its place in the journal. */
import type { PlanState } from "../../contract/plan-state.ts";
import { compareText } from "../../model/compare-text.ts";
import type { ApprovalEntry, PlanEntry, PlanRecord, RefusalEntry } from "../journal/plan-record.ts";
import type { Recorded } from "../reads/row-reader.ts";

export interface PlanView {
  readonly plan: PlanRecord;
  readonly state: PlanState;
  readonly opened: string;
  /** The newest transition: who, why, since when. */
  readonly latest: Extract<PlanEntry, { readonly event: "state" }> & Recorded;
  /** The number of the record that created the plan, or `UNNUMBERED`. */
  readonly record: number;
  /** The same for `latest`. */
  readonly changed: number;
  /** If it is unnumbered: the last record that the snapshot stands for. */
  readonly notAfter?: number;
}

export type ApprovalView =
  ({ readonly kind: "approval" } & ApprovalEntry & Recorded) | ({ readonly kind: "refusal" } & RefusalEntry & Recorded);

/** Snapshots of releases up to 0.14 lack the record numbers of plans. In those releases, times never ran backwards. */
export const UNNUMBERED = 0;

/** A place in the journal. */
export interface Moment extends Recorded {
  readonly record: number;
  /** If it is unnumbered, records with a higher number than this are later, whatever their times. */
  readonly notAfter?: number | undefined;
}

export function openedAt({ record, opened, notAfter }: PlanView): Moment {
  return { record, time: opened, notAfter };
}

export function changedAt({ changed, latest, notAfter }: PlanView): Moment {
  return { record: changed, time: latest.time, notAfter };
}

export function isAfter(a: Moment, b: Moment): boolean {
  const unnumbered = [a, b].find(({ record }) => record === UNNUMBERED);
  const areInSnapshot = unnumbered !== undefined && Math.max(a.record, b.record) <= (unnumbered.notAfter ?? Infinity);
  return areInSnapshot ? a.time > b.time : a.record > b.record;
}

export function byCreation(a: PlanView, b: PlanView): number {
  return a.record - b.record || compareText(a.opened, b.opened) || compareText(a.plan.plan, b.plan.plan);
}

export function byLastChange(a: PlanView, b: PlanView): number {
  return a.changed - b.changed || compareText(a.latest.time, b.latest.time) || byCreation(a, b);
}

/** Oldest first, each plan once. */
export function inCreationOrder(views: readonly PlanView[]): readonly PlanView[] {
  return [...new Map(views.map((view) => [view.plan.plan, view])).values()].sort(byCreation);
}
