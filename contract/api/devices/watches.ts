/** Drift watches, and the subscriptions that device workers hold for them. */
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

export const SUBSCRIPTION_STATES = ["connecting", "subscribed", "retrying", "unsupported"] as const;

export interface SubscriptionReport {
  readonly device: string;
  readonly state: (typeof SUBSCRIPTION_STATES)[number];
  /** A new value for each notification and each new subscription. */
  readonly lastEvent?: string | undefined;
  readonly error?: string | undefined;
}

export const SUBSCRIPTIONS_PATH = "/subscriptions";

/** A worker's whole state, so that a lost request or a restart of the server loses no notification. */
export interface WorkerReport {
  readonly worker: string;
  /** The empty string stands for devices without a site. No sites: the worker is stopping. */
  readonly sites: readonly string[];
  readonly subscriptions: readonly SubscriptionReport[];
}

/** The devices that a worker subscribes to: by id, a version that changes with the connection settings. */
export type Assignment = Readonly<Record<string, string>>;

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
