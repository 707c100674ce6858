/** `tenure device test`. */
import { writeFile } from "node:fs/promises";
import { type Command, InvalidArgumentError } from "commander";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { isSelector, namesIn } from "../../../model/device-selector.ts";
import { TIMER_SECONDS } from "../../../plan/device-test/terms.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { followPlan } from "../plans/follow-plan.ts";
import { presentPlan } from "../plans/new-plan.ts";
import { type WindowFlags, windowFlags } from "../plans/plan-options.ts";
import { type Session, reportError } from "../session.ts";
import { type CliRun, type CommandCall, addCommand, argument, option } from "../command.ts";
import { waitForPlan } from "../wait.ts";
import { groupText, readCoverageText, selectTests } from "./test-selection.ts";

interface TestFlags
  extends WindowFlags,
    Partial<Record<"path" | "value" | "port" | "skip" | "comment" | "plan" | "record", string>> {
  readonly timer?: number;
  readonly apply?: true;
}

export function addDeviceTest(device: Command, cli: CliRun): void {
  addCommand<TestFlags>(device, cli, {
    usage: "test <devices...>",
    summary:
      "Plan a test of commit, rollback, confirm and save on a lab device. It changes one leaf or a spare port, and restores it. With a selector, it tests one device of each model and release that no test covers yet.",
    examples: [
      "tenure device test r1 --apply",
      "tenure device test role=access --at 'sat 22:00'",
      "tenure device test r1 --path '/interfaces/interface[name=eth1]/description' --timer 20",
      "tenure device test sw1 --port Gi1/0/8 --apply --record sw1-recording.json",
      "tenure device test r1 --plan p-abcdefgh --record r1-recording.json",
    ],
    options: [
      option("--path <path>", "the leaf to change (default: a contact, location or interface description)"),
      option("--value <value>", "its value during the test (default: tenure-test)"),
      option("--port <port>", "run the profile's port tickets on this shut-down switch port").conflicts([
        "path",
        "value",
      ]),
      option("--skip <tickets>", "with --port: tickets to leave out, separated by commas"),
      option("--timer <seconds>", `the rollback timer (default: ${TIMER_SECONDS.usual})`).argParser(timerSeconds),
      option("--comment <text>", "reason for the test, shown in the plan"),
      ...windowFlags(),
      option("--apply", "show the plan, then ask for approval").conflicts("json"),
      option("--plan <plan>", "wait for this test plan and print its result").conflicts([
        "path",
        "value",
        "port",
        "skip",
        "timer",
        "comment",
        "at",
        "until",
        "apply",
      ]),
      option("--record <file>", "with --apply or --plan: write a redacted recording or shell transcript"),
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
  if ((options.plan ?? options.record) !== undefined) throw usageError("--plan and --record need one device");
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
  const { apply, record } = options;
  if (options.plan !== undefined) {
    await requireTestOf(session, options.plan, name);
    return recorded(session, { plan: options.plan, file: record }, await followPlan(session, options.plan));
  }
  if (record !== undefined && apply !== true)
    throw usageError(`--record needs --apply, or after the test: tenure device test ${name} --plan PLAN --record FILE`);
  const coverage = session.form === "text" ? await readCoverageText(session, name) : undefined;
  const plan = await planTest(session, name, options);
  if (coverage !== undefined) session.remark(coverage);
  const code = await presentPlan(session, plan, options);
  return recorded(session, { plan: plan.plan, file: record }, code);
}

async function planTest(
  session: Session,
  name: string,
  options: TestFlags,
): Promise<PlanDetail & { readonly submission: string }> {
  const { path, value, port, skip, timer, comment, at, until } = options;
  const body = { path, value, port, skip: skip?.split(","), timerSeconds: timer, comment, at, until };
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

async function recorded(
  session: Session,
  { plan, file }: { readonly plan: string; readonly file: string | undefined },
  code: ExitCode,
): Promise<ExitCode> {
  if (file === undefined) return code;
  const recording = await session.api.call("GET /v1/plans/:plan/recording", { params: { plan } });
  await writeFile(file, `${JSON.stringify(recording, undefined, 2)}\n`, { mode: 0o600 }).catch((error: unknown) => {
    const cause = error instanceof Error ? error.message : String(error);
    throw new CliError({ code: "unwritable", message: `cannot write the recording to ${file}: ${cause}` });
  });
  session.remark(
    `Wrote ${file}. Known secrets are removed, but addresses and descriptions are not; read it before you share it.`,
  );
  return code;
}
