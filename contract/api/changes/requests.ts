import type { CheckOptions } from "../../../services/health/assign-checks.ts";
import type { TransactionPolicy } from "../../plan-state.ts";
import type { PlanLabel } from "../../workflows.ts";
import type { RolloutRequest } from "../../../plan/rollout/rollout.ts";
import type { TestTerms } from "../../../plan/device-test/terms.ts";
import type { DevicesRequest } from "../common.ts";

/** Permissions that every planning request takes. */
export interface PlanPermissions extends CheckOptions, PlanLabel {
  readonly unrelated?: "refuse" | "allow" | undefined;
  readonly managementPath?: "allow" | undefined;
  readonly allowDeleteUnmanaged?: readonly string[] | undefined;
  readonly rollout?: RolloutRequest | undefined;
}

export interface ChangeOptions extends PlanPermissions {
  readonly mode: "plan" | "preview" | "record";
  readonly policy?: TransactionPolicy | undefined;
  readonly includeDrift?: "include" | "leave" | undefined;
  /** Set by the server for a device test; no request has it. */
  readonly test?: TestTerms | undefined;
}

/** Devices by name or id; none: all. */
export interface RollbackRequest extends ChangeOptions, DevicesRequest {
  readonly to: number;
}
