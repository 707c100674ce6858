/** Control activities for work on more devices than a payload can name. */
import type { List } from "../list.ts";
import type { DeviceOutcome } from "../plan-state.ts";
import type { PlannedDevice, PlannedDevices } from "../planned-devices.ts";
import type { NamedDevice, RolloutSchedule } from "../workflows/fleet.ts";

export interface ListActivities {
  /** Fewer than `count` items at the end of the list, or where more would not fit in a payload. */
  readPage<Item>(request: {
    readonly list: List<Item>;
    readonly from: number;
    readonly count: number;
  }): Promise<readonly Item[]>;
  appendPage<Item>(request: { readonly list: List<Item>; readonly items: readonly Item[] }): Promise<List<Item>>;
  groupPlanned(request: {
    readonly planned: List<PlannedDevice>;
    readonly paths: readonly string[];
  }): Promise<PlannedDevices>;
}

/** One attempt at applying a plan. */
export interface PlanAttempt {
  readonly plan: string;
  /** Absent for the first attempt, which covers all devices. */
  readonly retry?: { readonly id: string; readonly devices: List<string> } | undefined;
}

export interface RolloutEnd {
  /** Of the attempt's devices, how many have the change and how many do not. */
  readonly applied: number;
  readonly failed: number;
  /** As many as fit in a workflow's result, failures first. */
  readonly outcomes: readonly DeviceOutcome[];
}

export interface RolloutActivities {
  /** For an all-or-nothing plan, whose size `transaction.maxDevices` limits. */
  attemptDevices(attempt: PlanAttempt): Promise<readonly NamedDevice[]>;
  /** Orders the devices by the batches of the approved header. `devices`: the ids of all, also the unread ones. */
  scheduleRollout(
    attempt: PlanAttempt,
  ): Promise<{ readonly schedule: RolloutSchedule; readonly devices: List<string> }>;
  /** Removes finished transactions of the plan from the transaction journal. */
  forgetFinished(request: { readonly plan: string }): Promise<void>;
  /** Waits for open transactions, then journals `not-applied` with this reason for each device that had none. */
  concludeRollout(request: PlanAttempt & { readonly reason: string }): Promise<RolloutEnd>;
}
