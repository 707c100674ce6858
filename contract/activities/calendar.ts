/** The activities with which a workflow waits for calendars. Only the server's clock counts, so waits are durations. */
import type { Reason } from "../../plan/review/reason.ts";
import type { List } from "../list.ts";
import type { RolloutDevice } from "../workflows/fleet.ts";

/** Tells a plan or its rollout to ask again. It carries nothing. */
export const CALENDAR_SIGNAL = "calendarChanged";

/** Part of the answer to a plan's last approval. */
export interface CalendarTerms {
  readonly hasCalendars?: true;
  /** Only the gate holds the plan: a calendar, or an obstacle that passes. */
  readonly isDeferred?: true;
}

export interface OpeningQuestion {
  readonly plan: string;
  /** `closesAt` of the previous answer. */
  readonly closesAt: number | undefined;
}

export interface Closed {
  readonly kind: "closed";
  readonly waitMs: number;
  /** The end of the awaited window on the server's clock, in epoch milliseconds. */
  readonly closesAt: number;
  readonly waitsFor: string;
}

/** The window was missed, or there is none. */
export interface Ended {
  readonly kind: "ended";
  readonly reason: Reason;
}

export interface OpenDevices {
  readonly kind: "open";
  /** The queue, with the open devices of the batch moved forward. */
  readonly queue: List<RolloutDevice>;
  readonly count: number;
  /** Until the first of them closes. Absent if none does. */
  readonly openMs: number | undefined;
}

export interface CalendarActivities {
  /** May the held plan start? */
  planOpening(question: OpeningQuestion): Promise<Closed | Ended | { readonly kind: "open" }>;
  /** Which devices may start, of the batch that the queue has at `next`? */
  batchOpening(
    question: OpeningQuestion & { readonly queue: List<RolloutDevice>; readonly next: number },
  ): Promise<Closed | Ended | OpenDevices>;
}
