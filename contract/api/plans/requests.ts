import type { TransactionPolicy } from "../../plan-state.ts";
import type { DevicesRequest } from "../common.ts";
import type { PlanPermissions } from "../changes/requests.ts";

export interface CreatePlanRequest extends DevicesRequest, PlanPermissions {
  readonly direction: "enforce" | "accept";
  readonly paths?: readonly string[] | undefined;
  readonly policy?: TransactionPolicy | undefined;
}

export interface ApplyPlanRequest {
  /** A duration such as `15m`. */
  readonly waitForDevices?: string | undefined;
}

/** Without devices: all that failed. */
export interface RetryPlanRequest extends ApplyPlanRequest, DevicesRequest {}

export interface ApprovePlanRequest extends ApplyPlanRequest {
  /** Maintenance window: times with an offset, or durations from now such as `+2h`. */
  readonly at?: string | undefined;
  readonly until?: string | undefined;
  readonly digest: string;
  readonly comment?: string | undefined;
  readonly hold?: "hold" | "start" | undefined;
}

export interface DecidePlanRequest {
  readonly comment?: string | undefined;
}
