/** Options that several plan commands share. */
import { type Option, InvalidArgumentError } from "commander";
import type { PlanPermissions } from "../../../contract/api/changes/requests.ts";
import { type CheckFlags, checkFlags, checkOptions } from "./check-flags.ts";
import type { PlanLabel } from "../../../contract/workflows.ts";
import type { NewPlanFlags } from "./new-plan.ts";
import { choice, option, optionGroup, repeated, duration } from "../command.ts";
import { type RolloutRequest, amountForm, isAmount } from "../../../plan/rollout/rollout.ts";
import { namesIn } from "../../../model/device-selector.ts";

export interface PermissionFlags extends PlanLabel, WindowFlags, NewPlanFlags, CheckFlags, RolloutRequest {
  readonly allowUnrelated?: true;
  readonly allowManagementPath?: true;
  readonly allowUnmatchedLines?: true;
  readonly allowDeleteUnmanaged?: readonly string[];
  readonly nextCredentials?: string;
}

export const reviewFlags = (): readonly Option[] => [
  option("--comment <text>", "ticket or reason for the change, shown in the plan and in history"),
  ...windowFlags(),
  option("--apply", "show the plan, then ask for approval").conflicts(["preview", "record", "wait", "json"]),
  option("--title <text>", "title of the plan (default: a summary of the change)"),
  ...optionGroup("Output", [
    option("--full", "list every service, node and warning that is otherwise counted"),
    choice("--as <form>", "how to show the plan", ["text", "markdown"]).conflicts(["preview", "record"]),
  ]),
];

export const permissionFlags = (): readonly Option[] => [
  ...reviewFlags(),
  ...optionGroup("Override", [
    option("--next-credentials <ref>", "for a change of Tenure's own login: verify with these, then keep them"),
    option("--allow-unrelated", "apply the plan even if unrelated configuration has changed, without planning again"),
    option("--allow-unmatched-lines", "allow CLI lines with no known undo on devices with no automatic rollback"),
    option("--allow-management-path", "allow changes to management access on devices with no automatic rollback"),
    repeated("--allow-delete-unmanaged <path>", "allow deleting this unmanaged node with its parent, may be repeated"),
  ]),
  ...optionGroup("Health check", checkFlags()),
  ...optionGroup("Rollout", rolloutFlags()),
];

/** Only what was given: a refresh keeps the other permissions of its plan. */
export async function permissions(flags: PermissionFlags): Promise<PlanPermissions> {
  return {
    ...(flags.allowUnrelated === true ? { unrelated: "allow" } : {}),
    ...(flags.allowUnmatchedLines === true ? { unmatchedLines: "allow" } : {}),
    ...(flags.allowManagementPath === true ? { managementPath: "allow" } : {}),
    title: flags.title,
    comment: flags.comment,
    at: flags.at,
    until: flags.until,
    allowDeleteUnmanaged: flags.allowDeleteUnmanaged,
    nextCredentials: flags.nextCredentials,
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

export interface WindowFlags {
  readonly at?: string;
  readonly until?: string;
}

/** The server reads these times, because it knows the team's zone. */
export const windowFlags = (): readonly Option[] => [
  option("--at <time>", "apply at this time, e.g. 'sat 22:00', '2030-01-31 22:00' or +2h"),
  option("--until <time>", "send no change after this time (default with --at: 4 hours later)"),
];

type Canary = RolloutRequest["canary"];

function rolloutFlags(): readonly Option[] {
  return [
    option("--canary <devices>", "roll out to these first: names, a selector, a number or N%; repeatable").argParser(
      addCanary,
    ),
    option("--batch-size <n>", "roll out to this many devices at a time, e.g. 50 or 10%").argParser(amount(1)),
    option("--batch-wait <duration>", "wait this long between batches, e.g. 5m").argParser(duration),
    option("--max-failures <n>", "stop the rollout when more devices fail, e.g. 3 or 5% (default 0)").argParser(
      amount(0),
    ),
  ];
}

function rolloutOf({ canary, batchSize, batchWait, maxFailures }: RolloutRequest): RolloutRequest | undefined {
  return (canary ?? batchSize ?? batchWait ?? maxFailures) === undefined
    ? undefined
    : { canary, batchSize, batchWait, maxFailures };
}

function amount(least: number): (text: string) => string {
  return (text) => {
    if (isAmount(text, least)) return text;
    throw new InvalidArgumentError(`Expected ${amountForm(least)}.`);
  };
}

function addCanary(text: string, previous: Canary = []): Canary {
  const isCount = /^-?\d+$|%$/u.test(text);
  if (typeof previous !== "object" || (isCount && previous.length > 0))
    throw new InvalidArgumentError("Give either one number, or names and selectors.");
  return isCount ? amount(1)(text) : [...previous, ...namesIn(text)];
}
