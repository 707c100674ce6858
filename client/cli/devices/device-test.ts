/** `tenure device test`. */
import { type Command, InvalidArgumentError } from "commander";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { isSelector, namesIn } from "../../../model/device-selector.ts";
import { TIMER_SECONDS } from "../../../plan/device-test/terms.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { followPlan } from "../plans/follow-change.ts";
import { presentPlan } from "../plans/new-plan.ts";
import { type WindowFlags, windowFlags } from "../plans/plan-options.ts";
import { type Session, reportError } from "../session.ts";
import { type CliRun, type CommandCall, addCommand, allArguments, argument, option } from "../command.ts";
import { waitForPlan } from "../wait.ts";
import { groupText, readCoverageText, selectTests } from "./test-selection.ts";
import { readWalkFolder, writeReport } from "./walk-files.ts";

interface TestFlags
  extends WindowFlags,
    Partial<Record<"path" | "value" | "port" | "skip" | "comment" | "plan" | "walk" | "report", string>> {
  readonly timer?: number;
  readonly apply?: true;
}

export function addDeviceTest(device: Command, cli: CliRun): void {
  addCommand<TestFlags>(device, cli, {
    usage: "test <devices...>",
    traces: allArguments,
    summary:
      "Plan a test of commit, rollback, confirm and save on a lab device. It changes one leaf or a spare port, and restores it. With a selector, it tests one device of each model and release that no test covers yet.",
    examples: [
      "tenure device test r1 --apply",
      "tenure device test role=access --at 'sat 22:00'",
      "tenure device test r1 --path '/interfaces/interface[name=eth1]/description' --timer 20",
      "tenure device test sw1 --port Gi1/0/8 --apply --trace sw1-trace.json",
      "tenure device test lab1 --walk configs/ --apply --report lab1-report.json",
    ],
    options: [
      option("--path <path>", "the leaf to change (default: a contact, location or interface description)"),
      option("--value <value>", "its value during the test (default: tenure-test)"),
      option("--port <port>", "run the profile's port tickets on this shut-down switch port").conflicts([
        "path",
        "value",
      ]),
      option("--skip <tickets>", "with --port: tickets to leave out, separated by commas"),
      option(
        "--walk <dir>",
        "first type and remove each line of these configurations, and test every prediction; needs --provider-option lab=true",
      ),
      option("--timer <seconds>", `the rollback timer (default: ${TIMER_SECONDS.usual})`).argParser(timerSeconds),
      option("--comment <text>", "reason for the test, shown in the plan"),
      ...windowFlags(),
      option("--apply", "show the plan, then ask for approval").conflicts("json"),
      option("--plan <plan>", "wait for this test plan and print its result").conflicts([
        "path",
        "value",
        "port",
        "skip",
        "walk",
        "timer",
        "comment",
        "at",
        "until",
        "apply",
      ]),
      option(
        "--report <file>",
        "with --apply or --plan: write the report of the walk, and beside it the proposed profile",
      ),
    ],
    run: testDevices,
  });
}

function timerSeconds(text: string): number {
  const { least, most } = TIMER_SECONDS;
  if (/^\d+$/u.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw new InvalidArgumentError(`Expected seconds from ${least} to ${most}.`);
}

async function testDevices({ session, args, options }: CommandCall<TestFlags>): Promise<ExitCode> {
  const name = argument(args, 0);
  if (args.length === 1 && !isSelector(name)) return testDevice(session, name, options);
  if ((options.plan ?? options.walk ?? options.report) !== undefined)
    throw usageError("--plan, --walk and --report need one device");
  const { tested, groups } = await selectTests(session, args.flatMap(namesIn));
  for (const group of groups) session.remark(groupText(group));
  if (tested.length === 0) session.remark(groups.length === 0 ? "These devices are read-only." : "No test is needed.");
  const plans: PlanDetail[] = [];
  const codes: ExitCode[] = [];
  for (const device of tested) {
    try {
      const plan = await planTest(session, device, options);
      plans.push(plan);
      if (session.form !== "text") continue;
      session.remark("");
      codes.push(await presentPlan(session, plan, options));
    } catch (error) {
      // One device that cannot be tested does not stop the other groups.
      if (!(error instanceof CliError)) throw error;
      codes.push(reportError(error, session.terminal, session.form, { device }));
    }
  }
  if (session.form !== "text") session.result({ groups, plans }, () => []);
  return codes.find((code) => code !== ExitCode.ok) ?? ExitCode.ok;
}

async function testDevice(session: Session, name: string, options: TestFlags): Promise<ExitCode> {
  const { apply, walk, report } = options;
  if (options.plan !== undefined) {
    await requireTestOf(session, options.plan, name);
    return reported(session, { plan: options.plan, file: report }, await followPlan(session, options.plan));
  }
  if (report !== undefined && (apply !== true || walk === undefined))
    throw usageError(
      `--report needs --walk and --apply, or after the walk: tenure device test ${name} --plan PLAN --report FILE`,
    );
  const coverage = session.form === "text" ? await readCoverageText(session, name) : undefined;
  const plan = await planTest(session, name, options);
  if (coverage !== undefined) session.remark(coverage);
  const code = await presentPlan(session, plan, options);
  return reported(session, { plan: plan.plan, file: report }, code);
}

async function planTest(
  session: Session,
  name: string,
  options: TestFlags,
): Promise<PlanDetail & { readonly submission: string }> {
  const { path, value, port, skip, timer, comment, at, until } = options;
  const walk = options.walk === undefined ? undefined : await readWalkFolder(options.walk);
  const body = { path, value, port, walk, skip: skip?.split(","), timerSeconds: timer, comment, at, until };
  const { submission } = await session.api.call("POST /v1/devices/:device/test", { params: { device: name }, body });
  return { submission, ...(await waitForPlan(session, submission)) };
}

async function requireTestOf(session: Session, plan: string, name: string): Promise<void> {
  const { digest } = await session.api.call("GET /v1/plans/:plan", { params: { plan } });
  const { fetchPlan } = await import("../plans/plan-file.ts");
  const { header, sections } = await fetchPlan(session, plan, digest);
  if (header.test === undefined || !sections.some((each) => each.name === name || each.device === name))
    throw usageError(`plan ${plan} is not a test of ${name}. Run: tenure plan list --device ${name}`);
}

async function reported(
  session: Session,
  { plan, file }: { readonly plan: string; readonly file: string | undefined },
  code: ExitCode,
): Promise<ExitCode> {
  if (file !== undefined) await writeReport(session, plan, file);
  return code;
}
