/** The catalog's plans and approvals, and the location of their outcomes. A lookup costs what it returns. */
import { PlanState } from "../../contract/plan-state.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { PlanGroups, type ReadonlyGroups } from "./plan-groups.ts";
import {
  type ApprovalView,
  type Moment,
  type PlanView,
  byCreation,
  byLastChange,
  changedAt,
  isAfter,
} from "./plan-view.ts";
import type { PlanRecord } from "../journal/plan-record.ts";
import { changeOfPlan } from "../upgrade/changes.ts";
import { type ChangeEvent, type ChangeEventLookup, ChangeEvents } from "./change-events.ts";
import type { EndEntry } from "../journal/change-record.ts";

/** `written`: applied or partial. */
export type PlanClass = PlanState | "all" | "written" | "with-operations";

/** A range of records that begins and ends with an outcome of the plan. */
export interface OutcomeSpan {
  readonly plan: string;
  readonly first: number;
  readonly last: number;
}

/** Events, approvals and outcomes are in the order of their records. */
export interface PlanUpdate {
  readonly plans: readonly PlanView[];
  readonly events: readonly ChangeEvent[];
  readonly approvals: readonly (ApprovalView & Moment)[];
  readonly outcomes: readonly OutcomeSpan[];
}

export type PlanLookup = Omit<PlanIndex, "update" | "addEvent">;

/** Spans that are at most this many records apart are joined. */
const SPAN_GAP = 16;

export class PlanIndex {
  readonly #views = new Map<string, PlanView>();
  readonly #classes = new PlanGroups<PlanClass>();
  readonly #followers = new PlanGroups();
  readonly #byChange = new PlanGroups();
  readonly #events = new ChangeEvents();
  /** Oldest first. A plan has an entry for each transition since the index was loaded. */
  readonly #transitions: PlanView[] = [];
  readonly #approvals = new Map<string, PlanUpdate["approvals"]>();
  readonly #outcomes = new Map<string, OutcomeSpan[]>();

  get classes(): ReadonlyGroups<PlanClass> {
    return this.#classes;
  }

  get events(): ChangeEventLookup {
    return this.#events;
  }

  /** The id of its change. A revert and the step of a procedure are changes of their own here. */
  changeOf(plan: PlanRecord): string {
    return changeOfPlan(plan, (id) => this.get(id)?.plan);
  }

  /** The recorded end of its change. */
  endOf(plan: PlanRecord): EndEntry | undefined {
    return this.#events.end(this.changeOf(plan));
  }

  /** The stored plans of a change, oldest first. */
  plansOf(change: string): readonly PlanView[] {
    return this.#byChange.of([change]);
  }

  /** Grows with each new plan and each transition. */
  get version(): number {
    return this.#transitions.length;
  }

  get(plan: string): PlanView | undefined {
    return this.#views.get(plan);
  }

  /** The plans that refresh or revert this one, oldest first. */
  followers(plan: string): readonly PlanView[] {
    return this.#followers.of([plan]);
  }

  refreshes(plan: string): readonly PlanView[] {
    return this.followers(plan).filter((view) => view.plan.followsAs === "refresh");
  }

  /** The stored plans that it replaces through any number of refreshes, newest first. */
  refreshed({ follows = "", followsAs }: PlanRecord): readonly PlanView[] {
    const earlier = followsAs === "refresh" ? this.get(follows) : undefined;
    return earlier === undefined ? [] : [earlier, ...this.refreshed(earlier.plan)];
  }

  /** Its followers, their followers and so on. */
  descendants(plan: string): readonly PlanView[] {
    const found = [...this.followers(plan)];
    for (const view of found) found.push(...this.followers(view.plan.plan));
    return found;
  }

  /** The plans that were created or changed their state since that version, oldest first. */
  changedSince(version: number): readonly PlanView[] {
    return this.#transitions
      .slice(version)
      .filter((view) => this.get(view.plan.plan) === view)
      .sort(byCreation);
  }

  /** The same since a place in the journal. */
  changedAfter(moment: Moment): readonly PlanView[] {
    const isLater = (view: PlanView | undefined): boolean => view !== undefined && isAfter(changedAt(view), moment);
    let version = this.version;
    while (isLater(this.#transitions[version - 1])) version -= 1;
    return this.changedSince(version);
  }

  approvals(plan: string): PlanUpdate["approvals"] {
    return this.#approvals.get(plan) ?? [];
  }

  /** Oldest first. */
  outcomeSpans(plan: string): readonly OutcomeSpan[] {
    return this.#outcomes.get(plan) ?? [];
  }

  update({ plans, events, approvals, outcomes }: PlanUpdate): void {
    for (const view of [...plans].sort(byLastChange)) this.#put(view);
    for (const view of plans) this.#byChange.add(this.changeOf(view.plan), view);
    for (const event of events) this.addEvent(event);
    for (const approval of approvals) this.#approvals.set(approval.plan, [...this.approvals(approval.plan), approval]);
    for (const span of outcomes) this.#addSpan(span);
  }

  addEvent(event: ChangeEvent): void {
    this.#events.add(event);
  }

  #put(view: PlanView): void {
    const { plan, follows } = view.plan;
    const before = this.get(plan);
    if (before !== undefined) for (const name of classesOf(before)) this.#classes.delete(name, before);
    for (const name of classesOf(view)) this.#classes.add(name, view);
    if (follows !== undefined) this.#followers.add(follows, view);
    this.#views.set(plan, view);
    this.#transitions.push(view);
  }

  #addSpan(span: OutcomeSpan): void {
    const spans = getOrCreate(this.#outcomes, span.plan, () => []);
    const newest = spans.at(-1);
    if (newest === undefined || span.first - newest.last > SPAN_GAP) spans.push(span);
    else spans[spans.length - 1] = { ...newest, last: span.last };
  }
}

export function isWritten({ state }: PlanView): boolean {
  return state === PlanState.applied || state === PlanState.partial;
}

function* classesOf(view: PlanView): Generator<PlanClass> {
  yield "all";
  yield view.state;
  if (isWritten(view)) yield "written";
  if (view.plan.operations > 0) yield "with-operations";
}
