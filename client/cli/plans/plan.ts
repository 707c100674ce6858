import type { Command } from "commander";
import type { ApprovePlanRequest, CreatePlanRequest, DecidePlanRequest } from "../../../contract/api/plans/requests.ts";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { followPlan } from "./follow-plan.ts";
import { savePlan } from "./plan-file.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand, argument, choice, noWait, option, repeated } from "../command.ts";
import { waitForPlan } from "../wait.ts";
import { addPlanFollowUps } from "./plan-follow-up.ts";
import {
  type PermissionFlags,
  type StartFlags,
  permissionFlags,
  permissions,
  waitForDevices,
  windowFlags,
} from "./plan-options.ts";
import { approvePlan, presentPlan, printDecision, printStarted } from "./new-plan.ts";
import { addPlanReads } from "./read-commands.ts";

interface CreateOptions extends PermissionFlags {
  readonly device?: readonly string[];
  readonly direction: "enforce" | "accept";
  readonly path?: readonly string[];
  readonly policy?: "all-or-nothing" | "per-device";
  readonly out?: string;
  readonly wait: boolean;
}
interface ApproveOptions extends StartFlags {
  readonly digest: string;
  readonly comment?: string;
  readonly hold?: true;
  readonly at?: string;
  readonly until?: string;
}

export function addPlan(program: Command, cli: CliRun): void {
  const plan = program.command("plan").description("Create, review, approve and follow plans");

  addCommand<CreateOptions>(plan, cli, {
    usage: "create",
    summary: "Create a plan that corrects drift on the devices, or accepts it into desired state.",
    examples: [
      "tenure plan create --device r1",
      "tenure plan create --device r1 --direction accept",
      "tenure plan create --device r1 --path \"/ietf-interfaces:interfaces/interface[name='eth0']\" --out r1.plan",
    ],
    options: [
      repeated("--device <name>", "device name or selector; repeatable (default: all)"),
      choice("--direction <direction>", "enforce: overwrite the device; accept: update desired state", [
        "enforce",
        "accept",
      ]).default("enforce"),
      repeated("--path <path>", "only at and below this instance path, may be repeated"),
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
    summary: "Follow a plan until it ends. Exit code 0 only if all of it is applied.",
    examples: ["tenure plan watch p-abcdefgh"],
    run: ({ session, args }) => followPlan(session, argument(args, 0)),
  });

  addCommand<ApproveOptions>(plan, cli, {
    usage: "approve <plan>",
    summary:
      "Approve a plan by its digest. The last required approval applies it; the exit code is then 0 only if every device is applied.",
    examples: [
      "tenure plan approve p-abcdefgh --digest 3f0c..",
      'tenure plan approve p-abcdefgh --digest 3f0c.. --hold --comment "tonight"',
      "tenure plan approve p-abcdefgh --digest 3f0c.. --at 2030-01-31T22:00Z --until 2030-01-31T23:30Z",
    ],
    options: [
      option("--digest <sha256>", "the digest shown with the plan").makeOptionMandatory(),
      option("--comment <text>", "comment recorded with the approval"),
      option("--hold", "approve without applying; start it later with `plan apply`"),
      ...windowFlags(),
      waitForDevices(),
      noWait(),
    ],
    run: async ({ session, args, options }) => {
      const id = argument(args, 0);
      const request: ApprovePlanRequest = {
        digest: options.digest,
        hold: options.hold === true ? "hold" : "start",
        at: options.at,
        until: options.until,
        waitForDevices: options.waitForDevices,
        ...(options.comment === undefined ? {} : { comment: options.comment }),
      };
      return approvePlan(session, id, { request, wait: options.wait });
    },
  });

  addCommand<StartFlags>(plan, cli, {
    usage: "apply <plan>",
    summary: "Apply a plan that was approved with --hold, and wait for the outcome.",
    examples: ["tenure plan apply p-abcdefgh"],
    options: [waitForDevices(), noWait()],
    run: async ({ session, args, options }) => {
      const id = argument(args, 0);
      const answer = await session.api.post<DecisionAnswer>(`/plans/${encodeURIComponent(id)}/apply`, {
        waitForDevices: options.waitForDevices,
      });
      return options.wait ? followPlan(session, id) : printDecision(session, answer);
    },
  });

  addPlanFollowUps(plan, cli);

  for (const [verb, summary, mandatory] of [
    ["reject", "Reject a plan (requires --comment).", "mandatory"],
    ["withdraw", "Withdraw a plan that has not started.", "optional"],
    [
      "cancel",
      "Cancel a plan and roll back its unconfirmed changes. Refused once Tenure has decided to confirm.",
      "optional",
    ],
  ] as const) {
    const comment = option("--comment <text>", "the reason, recorded with the plan");
    addCommand<{ readonly comment?: string }>(plan, cli, {
      usage: `${verb} <plan>`,
      summary,
      examples: [`tenure plan ${verb} p-abcdefgh --comment "wrong VLAN"`],
      options: [mandatory === "mandatory" ? comment.makeOptionMandatory() : comment],
      run: async ({ session, args, options }) => {
        const request: DecidePlanRequest = options.comment === undefined ? {} : { comment: options.comment };
        const path = `/plans/${encodeURIComponent(argument(args, 0))}/${verb}`;
        const answer = await session.api.post<DecisionAnswer>(path, request);
        return verb === "cancel" ? cancelled(session, answer) : printDecision(session, answer);
      },
    });
  }
}

/** The answer to a cancel has the state in which it was taken; what that state leaves behind is put away after it. */
function cancelled(session: Session, answer: DecisionAnswer): ExitCode {
  session.result(
    answer,
    () => `Cancelling plan ${answer.plan}, which was ${answer.state}. To follow it: tenure plan watch ${answer.plan}`,
  );
  return ExitCode.ok;
}

async function create(session: Session, options: CreateOptions): Promise<ExitCode> {
  if (!options.wait && options.out !== undefined)
    throw usageError("--out cannot be used with --no-wait. Save the plan later: tenure plan show PLAN --out FILE");
  const request: CreatePlanRequest = {
    direction: options.direction,
    ...permissions(options),
    ...(options.device === undefined ? {} : { devices: options.device }),
    ...(options.path === undefined ? {} : { paths: options.path }),
    ...(options.policy === undefined ? {} : { policy: options.policy }),
  };
  const started = await session.api.post<StartedSubmission>("/plans", request);
  if (!options.wait) return printStarted(session, started);
  const plan = await waitForPlan(session, started.submission);
  // Shown first: a file that cannot be written does not undo the plan.
  const code = await presentPlan(session, { submission: started.submission, ...plan }, options);
  if (options.out !== undefined) await savePlan(session, plan, options.out);
  return code;
}
