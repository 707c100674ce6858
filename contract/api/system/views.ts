import type { LockRequest } from "../../activities/transaction.ts";
import type { DeviceView } from "../devices/views.ts";
import type { PlanSummary } from "../plans/views.ts";

export interface HealthView {
  readonly version: string;
  readonly pid: number;
  readonly dataFolder: string;
  readonly revision: number;
  readonly temporal: { readonly address: string; readonly namespace: string; readonly ui: string | undefined };
}

export interface LockLine {
  readonly request: LockRequest;
  readonly since: string;
  /** Undefined while it waits. */
  readonly token: number | undefined;
}

export interface StatusView {
  readonly health: HealthView;
  readonly devices: readonly DeviceView[];
  readonly openPlans: readonly PlanSummary[];
  readonly inconsistentServices: readonly string[];
  readonly pausedServices: readonly string[];
  /** Devices that are quarantined or whose configuration is not saved. */
  readonly attention?: readonly { readonly device: string; readonly type: string; readonly message: string }[];
  readonly holders: readonly LockLine[];
  readonly waiters: readonly LockLine[];
}
