import { existsSync } from "node:fs";
import type { Command } from "commander";
import type {
  ApprovePlanRequest,
  CreatePlanRequest,
  DecidePlanRequest,
  DecisionAnswer,
  DeviceRequests,
  PlanDetail,
  PlanSummary,
  StartedSubmission,
} from "../../contract/api.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { PROTOCOL_FORMS, type ProtocolForm } from "../../plan/render/protocol-form.ts";
import { summarisePlan } from "../../plan/text/summarise-plan.ts";
import { CliError, usageError } from "../cli-error.ts";
import { ExitCode } from "./exit-code.ts";
import { followPlan } from "./follow-plan.ts";
import { type PlanDocuments, fetchPlan, loadPlan, savePlan } from "./plan-file.ts";
import {
  approveText,
  exitCodeOfState,
  nextText,
  openedText,
  planStateText,
  planTable,
  savedPlanText,
} from "./plan-text.ts";
import type { Session } from "./session.ts";
import { printRequests } from "./request-text.ts";
import { type CliRun, addVerb, argument, choice, noWait, option, repeated } from "./verb.ts";
import { waitForPlan } from "./wait.ts";
import { addPlanFollowUps } from "./plan-follow-up.ts";
import {
  type PermissionFlags,
  type StartFlags,
  permissionFlags,
  permissions,
  waitForDevices,
  windowFlags,
} from "./plan-options.ts";
import { writeWarnings } from "../../plan/text/write-text.ts";

interface CreateOptions extends PermissionFlags {
  readonly device?: readonly string[];
  readonly direction: "enforce" | "accept";
  readonly path?: readonly string[];
  readonly policy?: "all-or-nothing" | "per-device";
  readonly out?: string;
  readonly wait: boolean;
}
interface ShowOptions {
  readonly as: "text" | "json" | ProtocolForm;
  readonly observation?: string;
  readonly out?: string;
}
interface ApproveOptions extends StartFlags {
  readonly digest: string;
  readonly comment?: string;
  readonly hold?: true;
  readonly at?: string;
  readonly until?: string;
}

export function addPlan(program: Command, cli: CliRun): void {
  const plan = program.command("plan").description("create, read, decide and watch plans");

  addVerb<CreateOptions>(plan, cli, {
    usage: "create",
    summary:
      "Plan against drift: enforce gives the device the desired configuration, accept takes what the device has.",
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
      choice("--policy <policy>", "what happens when one device fails (default per-device)", [
        "all-or-nothing",
        "per-device",
      ]),
      ...permissionFlags(),
      option("--out <file>", "save the plan to a file"),
      noWait(),
    ],
    run: ({ session, options }) => create(session, options),
  });

  addVerb(plan, cli, {
    usage: "list",
    summary: "All plans, in the order in which they were made.",
    examples: ["tenure plan list"],
    run: async ({ session }) => {
      const plans = await session.api.get<readonly PlanSummary[]>("/plans");
      session.result(plans, () => planTable(plans, "no plans"));
      return ExitCode.ok;
    },
  });

  addVerb<ShowOptions>(plan, cli, {
    usage: "show <plan>",
    summary: "A plan, or a plan file: operations with cause and impact, what stays and why, the digest.",
    examples: [
      "tenure plan show p-abcdefgh",
      "tenure plan show p-abcdefgh --as gnmi",
      "tenure plan show p-abcdefgh --observation r1",
      "tenure plan show r1.plan",
    ],
    options: [
      choice(
        "--as <form>",
        "text for people, json, or how the operations read in a protocol, whatever the devices speak",
        ["text", "json", ...PROTOCOL_FORMS],
      ).default("text"),
      option("--observation <device>", "what was read of this device when the plan was made"),
      option("--out <file>", "save the plan to a file"),
    ],
    run: ({ session, args, options }) => show(session, argument(args, 0), options),
  });

  addVerb(plan, cli, {
    usage: "watch <plan>",
    summary: "Follow a plan until it ends. Exit code 0 only if all of it is applied.",
    examples: ["tenure plan watch p-abcdefgh"],
    run: ({ session, args }) => followPlan(session, argument(args, 0)),
  });

  addVerb<ApproveOptions>(plan, cli, {
    usage: "approve <plan>",
    summary:
      "Approve a plan by its digest. The last approval that it needs applies it: then wait for the outcome, with exit code 0 only if all of it is applied.",
    examples: [
      "tenure plan approve p-abcdefgh --digest 3f0c..",
      'tenure plan approve p-abcdefgh --digest 3f0c.. --hold --comment "tonight"',
      "tenure plan approve p-abcdefgh --digest 3f0c.. --at 2030-01-31T22:00Z --until 2030-01-31T23:30Z",
    ],
    options: [
      option("--digest <sha256>", "the digest that `plan show` gave").makeOptionMandatory(),
      option("--comment <text>", "kept with the approval"),
      option("--hold", "approve now, apply at `plan apply`"),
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
      const answer = await session.api.post<DecisionAnswer>(`/plans/${encodeURIComponent(id)}/approve`, request);
      if (answer.notice !== undefined) session.remark(answer.notice);
      // Who waits for other people may wait for days: the plan says for whom, and goes on by itself.
      return options.wait && answer.state === PlanState.applying ? followPlan(session, id) : decided(session, answer);
    },
  });

  addVerb<StartFlags>(plan, cli, {
    usage: "apply <plan>",
    summary: "Apply a plan that was approved with --hold, and wait for the outcome.",
    examples: ["tenure plan apply p-abcdefgh"],
    options: [waitForDevices(), noWait()],
    run: async ({ session, args, options }) => {
      const id = argument(args, 0);
      const answer = await session.api.post<DecisionAnswer>(`/plans/${encodeURIComponent(id)}/apply`, {
        waitForDevices: options.waitForDevices,
      });
      return options.wait ? followPlan(session, id) : decided(session, answer);
    },
  });

  addPlanFollowUps(plan, cli);

  for (const [verb, summary, mandatory] of [
    ["reject", "Reject a plan (requires --comment).", "mandatory"],
    ["withdraw", "Take a plan back before it is approved or applied.", "optional"],
    [
      "cancel",
      "Stop a plan: nothing is applied, or what was prepared is taken back. Refused after its decision.",
      "optional",
    ],
  ] as const) {
    const comment = option("--comment <text>", "why");
    addVerb<{ readonly comment?: string }>(plan, cli, {
      usage: `${verb} <plan>`,
      summary,
      examples: [`tenure plan ${verb} p-abcdefgh --comment "wrong VLAN"`],
      options: [mandatory === "mandatory" ? comment.makeOptionMandatory() : comment],
      run: async ({ session, args, options }) => {
        const request: DecidePlanRequest = options.comment === undefined ? {} : { comment: options.comment };
        const path = `/plans/${encodeURIComponent(argument(args, 0))}/${verb}`;
        const answer = await session.api.post<DecisionAnswer>(path, request);
        return verb === "cancel" ? cancelled(session, answer) : decided(session, answer);
      },
    });
  }
}

function decided(session: Session, answer: DecisionAnswer): ExitCode {
  const waiting = answer.waitsFor === undefined ? "" : `, waits for ${answer.waitsFor}`;
  session.result(answer, () => `plan ${answer.plan} is ${answer.state}${waiting}`);
  return ExitCode.ok;
}

/** The answer to a cancel has the state in which it was taken; what that state leaves behind is put away after it. */
function cancelled(session: Session, answer: DecisionAnswer): ExitCode {
  session.result(
    answer,
    () =>
      `plan ${answer.plan} was ${answer.state}; it is being cancelled, see its end: tenure plan watch ${answer.plan}`,
  );
  return ExitCode.ok;
}

async function create(session: Session, options: CreateOptions): Promise<ExitCode> {
  if (!options.wait && options.out !== undefined)
    throw usageError(
      "--out saves a plan that stands; leave --no-wait out, or save it later: tenure plan show PLAN --out FILE",
    );
  const request: CreatePlanRequest = {
    direction: options.direction,
    ...permissions(options),
    ...(options.device === undefined ? {} : { devices: options.device }),
    ...(options.path === undefined ? {} : { paths: options.path }),
    ...(options.policy === undefined ? {} : { policy: options.policy }),
  };
  const started = await session.api.post<StartedSubmission>("/plans", request);
  if (!options.wait) {
    session.result(started, () => `plan ${started.plan}; watch it: tenure plan watch ${started.plan}`);
    return ExitCode.ok;
  }
  const plan = await waitForPlan(session, started.submission);
  // First what there is now: a file that cannot be written does not undo the plan.
  session.result({ submission: started.submission, ...plan }, () => openedText(plan));
  if (options.out !== undefined) await savePlan(session, plan, options.out);
  return exitCodeOfState(plan.state);
}

async function show(session: Session, name: string, options: ShowOptions): Promise<ExitCode> {
  const form = PROTOCOL_FORMS.find((each) => each === options.as);
  if (existsSync(name)) {
    const documents = await loadPlan(name);
    if (form !== undefined || options.observation !== undefined) {
      throw new CliError({
        code: "needs-owner",
        message: "a plan file holds neither the device's modules nor what was observed; ask where the plan was made",
        remedy: `tenure plan show ${documents.plan}${form === undefined ? "" : ` --as ${form}`}`,
      });
    }
    printPlan(session, { documents, state: savedPlanText(documents) }, options);
    return ExitCode.ok;
  }
  if (/[./\\]/u.test(name)) throw new CliError({ code: "no-file", message: `there is no plan file ${name}` });
  const path = `/plans/${encodeURIComponent(name)}`;
  if (options.observation !== undefined) {
    const content = await session.api.getText(`${path}/observations/${encodeURIComponent(options.observation)}`);
    session.result(JSON.parse(content) as object, () => JSON.stringify(JSON.parse(content), undefined, 2));
    return ExitCode.ok;
  }
  if (form !== undefined)
    return printRequests(session, form, await session.api.get<readonly DeviceRequests[]>(`${path}/as/${form}`));
  const detail = await session.api.get<PlanDetail>(path);
  const documents = await fetchPlan(session, detail.plan, detail.digest);
  if (options.out !== undefined) await savePlan(session, detail, options.out);
  // The plan text ends with these.
  const warnings = writeWarnings(documents.sections);
  const remarks = detail.remarks.filter((remark) => !warnings.includes(remark));
  printPlan(session, { documents, detail, state: planStateText({ ...detail, remarks }) }, options);
  return ExitCode.ok;
}

interface ShownPlan {
  readonly documents: PlanDocuments;
  readonly detail?: PlanDetail;
  /** What stands outside the digest, for people. */
  readonly state: string;
}

function printPlan(session: Session, { documents, detail, state }: ShownPlan, options: ShowOptions): void {
  const { plan, digest, header, sections } = documents;
  const value = { ...detail, plan, digest, header, sectionDocuments: sections };
  session.result(value, () => {
    if (options.as === "json") return JSON.stringify(value, undefined, 2);
    // A long plan ends where its reader decides.
    const next = detail === undefined ? approveText({ plan, digest }) : nextText(detail);
    return `${state}\n${summarisePlan(header, sections)}${next === "" ? "" : `\n${next}`}`;
  });
}
