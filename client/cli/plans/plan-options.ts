/** Options that several plan commands share. */
import type { Option } from "commander";
import type { PlanPermissions } from "../../../contract/api/changes/requests.ts";
import { type CheckFlags, checkFlags, checkOptions } from "./check-flags.ts";
import type { PlanLabel } from "../../../contract/workflows.ts";
import type { NewPlanFlags } from "./new-plan.ts";
import { choice, option, repeated, time, duration } from "../command.ts";
import { rolloutFlags, rolloutOf } from "./rollout-flags.ts";
import type { RolloutRequest } from "../../../plan/rollout/rollout.ts";

export interface PermissionFlags extends PlanLabel, NewPlanFlags, CheckFlags, RolloutRequest {
  readonly allowUnrelated?: true;
  readonly allowManagementPath?: true;
  readonly allowDeleteUnmanaged?: readonly string[];
}

export const reviewFlags = (): readonly Option[] => [
  option("--apply", "show the plan, then ask for approval").conflicts(["preview", "record", "wait", "json"]),
  option("--title <text>", "title of the plan (default: a summary of the change)"),
  option("--comment <text>", "reason for the change, shown in the plan and in history"),
  option("--full", "list every service, node and warning that is otherwise counted"),
  choice("--as <form>", "how to show the plan", ["text", "markdown"]).conflicts(["preview", "record"]),
];

export const permissionFlags = (): readonly Option[] => [
  ...reviewFlags(),
  option("--allow-unrelated", "apply even if unrelated configuration changed since the plan"),
  option("--allow-management-path", "allow changes to management access on devices with no automatic rollback"),
  repeated("--allow-delete-unmanaged <path>", "allow deleting this unmanaged node with its parent, may be repeated"),
  ...checkFlags(),
  ...rolloutFlags(),
];

/** Only what was given: a refresh keeps the other permissions of its plan. */
export async function permissions(flags: PermissionFlags): Promise<PlanPermissions> {
  return {
    ...(flags.allowUnrelated === true ? { unrelated: "allow" } : {}),
    ...(flags.allowManagementPath === true ? { managementPath: "allow" } : {}),
    title: flags.title,
    comment: flags.comment,
    allowDeleteUnmanaged: flags.allowDeleteUnmanaged,
    ...(await checkOptions(flags)),
    rollout: rolloutOf(flags),
  };
}

export interface StartFlags {
  readonly waitForDevices?: string;
  readonly wait: boolean;
}

export const waitForDevices = (): Option =>
  option("--wait-for-devices <duration>", "wait this long for paused or unreachable devices, e.g. 15m").argParser(
    duration,
  );

export const windowFlags = (): readonly Option[] => [
  option("--at <time>", "start applying at this time, e.g. 2030-01-31T22:00+01:00 or +2h")
    .argParser(windowTime)
    .conflicts("hold"),
  option("--until <time>", "the approval expires at this time; no change is sent after it").argParser(windowTime),
];

function windowTime(text: string): string {
  return text.startsWith("+") ? `+${duration(text.slice(1))}` : time(text);
}
