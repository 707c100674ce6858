/** Drift watches, and the subscriptions that device workers hold for them. */
import type { SubscriptionReport } from "../workers/requests.ts";
import type { SyncState } from "./views.ts";

export interface DriftWatch {
  readonly name: string;
  /** Device ids and selectors; none means all devices. */
  readonly devices: readonly string[];
  readonly everyMs: number;
  readonly jitterMs: number;
  readonly debounceMs: number;
  readonly notifications: boolean;
  readonly startedBy: string;
  readonly since: string;
}

export interface ScheduleState {
  /** `paused` and `missing` are the result of a change made in Temporal. */
  readonly state: "active" | "checking" | "paused" | "missing";
  readonly lastRun?: string | undefined;
  readonly nextRun?: string | undefined;
}

/** `GET /v1/drift-watches`. Devices appear by name. */
export interface DriftWatchStatus {
  readonly watches: readonly (DriftWatch & ScheduleState & { readonly matched: number })[];
  readonly devices: readonly {
    readonly name: string;
    readonly sync: SyncState;
    readonly notifications: SubscriptionReport["state"] | "unassigned" | "off";
    /** Why checks are deferred, or why the last check or the subscription failed. */
    readonly problem?: string | undefined;
  }[];
}
