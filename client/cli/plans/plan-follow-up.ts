/** `plan continue`, `plan retry`, `plan refresh` and `plan revert`. */
import type { Command } from "commander";
import { type ChangeFlags, changeFlags, changeOptions, followChange } from "../changes/change.ts";
import { ExitCode } from "../exit-code.ts";
import { awaitEnd, printEnd } from "./follow-plan.ts";
import { printDecision } from "./new-plan.ts";
import { type StartFlags, permissionFlags, permissions, waitForDevices } from "./plan-options.ts";
import { type CliRun, addCommand, argument, noWait, option } from "../command.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { followPlan, followToRest, printChange } from "./follow-change.ts";
import { standingPlan } from "./standing-plan.ts";

export function addPlanFollowUps(plan: Command, cli: CliRun): void {
  addCommand<{ readonly back?: true; readonly step?: string; readonly wait: boolean }>(plan, cli, {
    usage: "continue <plan>",
    summary: "Confirm the step at which a procedure waits, or continue a stopped one, under the same approval.",
    examples: [
      "tenure plan continue p-abcdefgh",
      "tenure plan continue p-abcdefgh --step spine1:2",
      "tenure plan continue p-abcdefgh --back",
    ],
    options: [
      option("--back", "revert the steps of the present round, in reverse order"),
      option("--step <step>", "act only if this step waits for a confirmation: NUMBER, or DEVICE:NUMBER with each"),
      noWait(),
    ],
    run: async ({ session, args, options: { back, step, wait } }) => {
      const params = { plan: await standingPlan(session, argument(args, 0), "same-change") };
      const reply = await session.api.call("POST /v1/plans/:plan/continue", { params, body: { back, step } });
      if (reply.notice !== undefined) session.remark(reply.notice);
      if (!wait) return printDecision(session, reply);
      if (back !== true) return followPlan(session, reply.plan);
      const ended = await awaitEnd(session, reply.plan);
      await printEnd(session, ended);
      return ended.procedure?.inEffect.length === 0 ? ExitCode.ok : ExitCode.failed;
    },
  });

  addCommand<StartFlags>(plan, cli, {
    usage: "retry <plan> [devices...]",
    summary: "Apply an aborted or partial plan to its failed devices again, under the same approval.",
    examples: ["tenure plan retry p-abcdefgh", "tenure plan retry p-abcdefgh r2 --wait-for-devices 15m"],
    options: [waitForDevices(), noWait()],
    run: async ({ session, args, options }) => {
      const reply = await session.api.call("POST /v1/plans/:plan/retry", {
        params: { plan: await standingPlan(session, argument(args, 0), "same-change") },
        body: { devices: args.slice(1), waitForDevices: options.waitForDevices },
      });
      if (reply.notice !== undefined) session.remark(reply.notice);
      // Late devices get plans of their own.
      if (options.wait && reply.state === PlanState.partial)
        return printChange(session, await followToRest(session, reply.plan, { isRetry: true }), reply.plan);
      if (options.wait) return followPlan(session, reply.plan);
      session.result(reply, () => `plan ${reply.plan} is ${reply.state}; watch it: tenure plan watch ${reply.plan}`);
      return ExitCode.ok;
    },
  });

  addCommand<ChangeFlags & { readonly asShown?: true }>(plan, cli, {
    usage: "refresh <plan>",
    summary: "Plan the same request against the current state. The new plan needs a new approval.",
    examples: ["tenure plan refresh p-abcdefgh", "tenure plan refresh p-abcdefgh --at 'sun 22:00'"],
    options: [
      option("--as-shown", "after a failed verification, plan the lines that the CLI device showed"),
      ...permissionFlags(),
      noWait(),
    ],
    run: async ({ session, args, options }) => {
      // Only the plan that failed has the lines that the device showed.
      const id = options.asShown ? argument(args, 0) : await standingPlan(session, argument(args, 0), "any");
      const started = await session.api.call("POST /v1/plans/:plan/refresh", {
        params: { plan: id },
        body: { ...(await permissions(options)), asShown: options.asShown },
      });
      return followChange(session, started, options, { isLoad: options.asShown === true });
    },
  });

  addCommand<ChangeFlags>(plan, cli, {
    usage: "revert <plan>",
    summary: "Create a plan that undoes an applied or partial plan and keeps later changes.",
    examples: ["tenure plan revert p-abcdefgh", "tenure plan revert p-abcdefgh --preview"],
    options: changeFlags("that of the reverted plan"),
    run: async ({ session, args, options }) => {
      const started = await session.api.call("POST /v1/plans/:plan/revert", {
        params: { plan: await standingPlan(session, argument(args, 0), "any") },
        body: await changeOptions(options),
      });
      return followChange(session, started, options);
    },
  });
}
