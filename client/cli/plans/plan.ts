import type { Command } from "commander";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import { usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { addApprove } from "./approve.ts";
import { followPlan } from "./follow-change.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand, argument, choice, noWait, option, repeated } from "../command.ts";
import { waitForPlan } from "../wait.ts";
import { addPlanFollowUps } from "./plan-follow-up.ts";
import { type PermissionFlags, type StartFlags, permissionFlags, permissions, waitForDevices } from "./plan-options.ts";
import { presentPlan, printDecision, printStarted } from "./new-plan.ts";
import { addPlanReads } from "./read-commands.ts";
import { standingPlan } from "./standing-plan.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";

interface CreateOptions extends PermissionFlags {
  readonly procedure?: string;
  readonly device?: readonly string[];
  readonly all?: true;
  readonly direction: "enforce" | "accept";
  readonly path?: readonly string[];
  readonly policy?: "all-or-nothing" | "per-device";
  readonly out?: string;
  readonly wait: boolean;
}
export function addPlan(program: Command, cli: CliRun): void {
  const plan = program.command("plan").description("Show, revert, retry or cancel a change; plan a fix of drift");

  addCommand<CreateOptions>(plan, cli, {
    usage: "create",
    summary: "Create a plan that corrects drift, accepts it into desired state, or runs a procedure.",
    examples: [
      "tenure plan create --device r1",
      "tenure plan create --device r1 --direction accept",
      "tenure plan create --device r1 --path \"/ietf-interfaces:interfaces/interface[name='eth0']\" --out r1.plan",
      "tenure plan create --procedure uplink-mtu.yaml",
    ],
    options: [
      option("--procedure <file>", "plan the steps of this procedure").conflicts([
        "device",
        "all",
        "direction",
        "path",
        "policy",
      ]),
      repeated("--device <name>", "device name or selector; repeatable"),
      option("--all", "all devices").conflicts("device"),
      choice("--direction <direction>", "enforce: overwrite the device; accept: update desired state", [
        "enforce",
        "accept",
      ]).default("enforce"),
      repeated("--path <path>", "only at and below this path, may be repeated"),
      choice("--policy <policy>", "transaction policy (default: per-device)", ["all-or-nothing", "per-device"]),
      ...permissionFlags(),
      option("--out <file>", "save the plan to a file"),
      noWait(),
    ],
    run: ({ session, options }) => create(session, options),
  });

  addPlanReads(plan, cli);

  addCommand(plan, cli, {
    usage: "watch <plan>",
    summary: "Follow a change until it ends. Exit code 0 only if all of it is applied.",
    examples: ["tenure plan watch p-abcdefgh"],
    run: async ({ session, args }) =>
      followPlan(session, await standingPlan(session, argument(args, 0), "same-change")),
  });

  addApprove(plan, cli);

  addCommand<StartFlags>(plan, cli, {
    usage: "apply <plan>",
    summary: "Apply a plan that was approved with --hold, and wait for the outcome.",
    examples: ["tenure plan apply p-abcdefgh"],
    options: [waitForDevices(), noWait()],
    run: async ({ session, args, options }) => {
      const id = await standingPlan(session, argument(args, 0), "same-change");
      const reply = await session.api.call("POST /v1/plans/:plan/apply", {
        params: { plan: id },
        body: { waitForDevices: options.waitForDevices },
      });
      return options.wait ? followPlan(session, id) : printDecision(session, reply);
    },
  });

  addCommand<{ readonly comment?: string }>(plan, cli, {
    usage: "lift <plan>",
    summary: "Let other plans send the changes that this plan holds for a window or for `plan apply`.",
    examples: ['tenure plan lift p-abcdefgh --comment "the customer agreed"'],
    options: [option("--comment <text>", "the reason, recorded in the audit log")],
    run: async ({ session, args, options }) => {
      const reply = await session.api.call("POST /v1/plans/:plan/lift", {
        params: { plan: await standingPlan(session, argument(args, 0), "same-change") },
        body: { comment: options.comment },
      });
      session.result(
        reply,
        () => `Other plans may now send the changes of plan ${reply.plan}, which stays ${reply.state}.`,
      );
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly reason: string }>(plan, cli, {
    usage: "except <plan>",
    summary:
      "Exempt a plan from its calendars for 4 hours. Needs the calendar's role or group, and replaces no approval.",
    examples: ['tenure plan except p-abcdefgh --reason "INC-4711: core link down"'],
    options: [option("--reason <text>", "the reason, recorded in the audit log").makeOptionMandatory()],
    run: async ({ session, args, options }) => {
      const reply = await session.api.call("POST /v1/plans/:plan/except", {
        params: { plan: await standingPlan(session, argument(args, 0), "same-change") },
        body: { reason: options.reason },
      });
      session.result(reply, () => [
        `Plan ${reply.plan} is exempt from calendar${reply.calendars.length === 1 ? "" : "s"} ${reply.calendars.join(", ")} until ${appointmentText(Date.parse(reply.until), session.zone())}.`,
        ...(reply.notice === undefined ? [] : [reply.notice]),
      ]);
      return ExitCode.ok;
    },
  });

  addPlanFollowUps(plan, cli);

  for (const [name, summary] of [
    ["reject", "Reject a plan (requires --comment)."],
    ["cancel", "Cancel a change and roll back what is unconfirmed, or dismiss one that needs attention."],
  ] as const) {
    addCommand<{ readonly comment?: string }>(plan, cli, {
      usage: `${name} <plan>`,
      summary,
      examples: [`tenure plan ${name} p-abcdefgh --comment "wrong VLAN"`],
      options: [
        option("--comment <text>", "the reason, recorded with the plan").makeOptionMandatory(name === "reject"),
      ],
      run: async ({ session, args, options }) => {
        // A script may reject the plan that it has just refreshed.
        const id = await standingPlan(session, argument(args, 0), name === "cancel" ? "any" : "same-change");
        const reply = await session.api.call(`POST /v1/plans/:plan/${name}`, {
          params: { plan: id },
          body: { comment: options.comment },
        });
        return name === "cancel" ? cancelled(session, reply) : printDecision(session, reply);
      },
    });
  }
}

/** Of a plan that runs, the reply has the state before the cancel; the rollback follows. */
function cancelled(session: Session, reply: DecisionAnswer): ExitCode {
  session.result(reply, () => cancelText(reply));
  return ExitCode.ok;
}

function cancelText({ plan, state, notice }: DecisionAnswer): string {
  if (notice !== undefined) return `${notice}.`;
  if (state === PlanState.cancelled) return `Plan ${plan} is cancelled.`;
  if (FINAL_PLAN_STATES.has(state)) return `Plan ${plan} is already ${state}.`;
  const follow = state === "planning" ? "tenure status" : `tenure plan watch ${plan}`;
  return `Cancelling plan ${plan}, which was ${state}. To follow it: ${follow}`;
}

async function create(session: Session, options: CreateOptions): Promise<ExitCode> {
  if (!options.wait && options.out !== undefined)
    throw usageError("--out cannot be used with --no-wait. Save the plan later: tenure plan show PLAN --out FILE");
  const started = await submit(session, options);
  if (!options.wait) return printStarted(session, started);
  const plan = await waitForPlan(session, started.submission);
  // Shown first: a file that cannot be written does not undo the plan.
  const code = await presentPlan(session, { submission: started.submission, ...plan }, options);
  if (options.out !== undefined) await (await import("./plan-file.ts")).savePlan(session, plan, options.out);
  return code;
}

async function submit(session: Session, options: CreateOptions): Promise<StartedSubmission> {
  const { procedure, direction, device: devices, all, path: paths, policy } = options;
  const allowed = await permissions(options);
  if (procedure === undefined) {
    if ((devices ?? all) === undefined) throw usageError("name the devices with --device, or give --all");
    return session.api.call("POST /v1/plans", { body: { direction, devices, all, paths, policy, ...allowed } });
  }
  // Loaded here, so that the other plan commands start faster.
  const files = await (await import("./procedure-files.ts")).readProcedureFiles(procedure);
  return session.api.call("POST /v1/procedures", { body: { ...files, ...allowed } });
}
