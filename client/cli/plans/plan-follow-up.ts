/** `plan retry`, `plan refresh` and `plan revert`. */
import type { Command } from "commander";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import type { RetryPlanRequest } from "../../../contract/api/plans/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { type ChangeFlags, changeFlags, changeOptions, followChange } from "../changes/change.ts";
import { ExitCode } from "../exit-code.ts";
import { followPlan } from "./follow-plan.ts";
import { type StartFlags, permissionFlags, permissions, waitForDevices } from "./plan-options.ts";
import { type CliRun, addCommand, argument, noWait } from "../command.ts";

export function addPlanFollowUps(plan: Command, cli: CliRun): void {
  addCommand<StartFlags>(plan, cli, {
    usage: "retry <plan> [devices...]",
    summary: "Apply an aborted or partial plan to its failed devices again, under the same approval.",
    examples: ["tenure plan retry p-abcdefgh", "tenure plan retry p-abcdefgh r2 --wait-for-devices 15m"],
    options: [waitForDevices(), noWait()],
    run: async ({ session, args, options }) => {
      const request: RetryPlanRequest = { devices: args.slice(1), waitForDevices: options.waitForDevices };
      const answer = await session.api.post<DecisionAnswer>(route(args, "retry"), request);
      if (answer.notice !== undefined) session.remark(answer.notice);
      if (options.wait) return followPlan(session, answer.plan);
      session.result(
        answer,
        () => `plan ${answer.plan} is ${answer.state}; watch it: tenure plan watch ${answer.plan}`,
      );
      return ExitCode.ok;
    },
  });

  addCommand<ChangeFlags>(plan, cli, {
    usage: "refresh <plan>",
    summary: "Plan the same request against the current state. The new plan needs a new approval.",
    examples: ["tenure plan refresh p-abcdefgh", "tenure plan refresh p-abcdefgh --allow-unrelated"],
    options: [...permissionFlags(), noWait()],
    run: async ({ session, args, options }) => {
      const started = await session.api.post<StartedSubmission>(route(args, "refresh"), permissions(options));
      return followChange(session, started, options);
    },
  });

  addCommand<ChangeFlags>(plan, cli, {
    usage: "revert <plan>",
    summary: "Create a plan that undoes an applied or partial plan and keeps later changes.",
    examples: ["tenure plan revert p-abcdefgh", "tenure plan revert p-abcdefgh --preview"],
    options: changeFlags("that of the reverted plan"),
    run: async ({ session, args, options }) => {
      const started = await session.api.post<StartedSubmission>(route(args, "revert"), changeOptions(options));
      return followChange(session, started, options);
    },
  });
}

function route(args: readonly string[], action: string): string {
  return `/plans/${encodeURIComponent(argument(args, 0))}/${action}`;
}
