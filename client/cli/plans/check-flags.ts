/** The health check options of every command that makes a plan. */
import { InvalidArgumentError, type Option } from "commander";
import type { CheckOptions } from "../../../analysis/health/assign-checks.ts";
import { withStateOptions } from "../../../analysis/health/state-options.ts";
import type { CheckSpec } from "../../../services/documents/checks/check-spec.ts";
import { parseDuration } from "../../../model/duration.ts";
import { GAIN_FORMS, STATEMENT_FORMS, isStatement } from "../../../plan/state/stated-losses.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { readTextFileSync } from "../../text-file.ts";
import { option, repeated } from "../command.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface CheckFlags {
  /** False: `--no-check`. */
  readonly check?: readonly string[] | false;
  readonly checks?: readonly string[];
  readonly expectLoss?: readonly string[];
  readonly expectGain?: readonly string[];
  readonly witness?: readonly string[];
  readonly reportState?: true;
  readonly checkDelay?: string;
  readonly settle?: string;
  readonly checkHold?: string;
  readonly skipServiceChecks?: true;
}

const WITHOUT_ARGUMENT = ["interfaces", "bgp", "state", "resources"] as const;
const FORMS = `${WITHOUT_ARGUMENT.join(", ")}, interface=NAME, ping=ADDRESS[@VRF], bgp-peer=ADDRESS[@VRF] or bgp-prefixes=PERCENT[@ADDRESS[@VRF]]`;

export const checkFlags = (): readonly Option[] => [
  option("--check <check>", `roll back unless this is up afterwards: ${FORMS}; may be repeated`).argParser(addCheck),
  option("--no-check", "do not check that the network works as before").argParser(turnOff),
  repeated("--checks <file>", "health checks from a YAML file; may be repeated"),
  repeated("--expect-loss <subject>", `this loss is intended: ${STATEMENT_FORMS}; may be repeated`),
  repeated("--expect-gain <subject>", `this new advertisement is intended: ${GAIN_FORMS}; may be repeated`),
  option("--report-state", "show operational state before and after, also for a change that is not checked"),
  repeated("--witness <selector>", "also compare the state of these devices, which are only read; may be repeated"),
  option(
    "--check-delay <duration>",
    "wait before checking (default 10s for interfaces, bgp and state, else 0s)",
  ).argParser(duration),
  option("--settle <duration>", "time that these checks have to pass (default 60s)").argParser(duration),
  option(
    "--check-hold <duration>",
    "time that the checks must keep passing, in place of the wait for the sessions' timers",
  ).argParser(duration),
  option("--skip-service-checks", "leave out the health checks that services state"),
];

/** Loads the check parsers only for an argument or a file, because they double the CPU time of a command. */
export async function checkOptions(flags: CheckFlags): Promise<CheckOptions & { readonly noCheck?: true }> {
  const check = flags.check === false ? [] : (flags.check ?? []);
  const { checks: files = [], checkDelay: delay, settle, checkHold: hold } = flags;
  const timing = {
    ...(delay === undefined ? {} : { delay }),
    ...(settle === undefined ? {} : { settle }),
    ...(hold === undefined ? {} : { hold }),
  };
  const stated: CheckSpec[] = [];
  for (const text of check.flatMap((each) => each.split(","))) stated.push(await namedCheck(text));
  for (const path of files) stated.push(...(await fileChecks(path)));
  const checks = withStateOptions(stated, flags);
  const isTimed = checks.length === 0 && Object.keys(timing).length > 0;
  if (isTimed && flags.check === false)
    throw usageError("--settle, --check-delay and --check-hold cannot be combined with --no-check");
  const expectLoss = statements("--expect-loss", flags.expectLoss, STATEMENT_FORMS);
  const expectGain = statements("--expect-gain", flags.expectGain, GAIN_FORMS);
  return {
    ...(isTimed && { checkTiming: timing }),
    ...(expectLoss && { expectLoss }),
    ...(expectGain && { expectGain }),
    ...(flags.check === false && { noCheck: true }),
    ...(checks.length === 0 ? {} : { checks: checks.map((each) => ({ ...timing, ...each })) }),
    ...(flags.skipServiceChecks === true ? { serviceChecks: "skip" } : {}),
  };
}

function statements(flag: string, given: readonly string[] | undefined, forms: string): readonly string[] | undefined {
  const all = given?.flatMap((each) => each.split(","));
  const invalid = all?.find((each) => !isStatement(each));
  if (invalid !== undefined) throw usageError(`invalid ${flag} ${JSON.stringify(invalid)}; expected ${forms}`);
  return all;
}

const EITHER = "Give either --check or --no-check.";

function addCheck(text: string, previous: CheckFlags["check"] = []): CheckFlags["check"] {
  if (previous === false) throw new InvalidArgumentError(EITHER);
  return [...previous, text];
}

function turnOff(_: string, previous: CheckFlags["check"]): CheckFlags["check"] {
  if (Array.isArray(previous)) throw new InvalidArgumentError(EITHER);
  return false;
}

async function namedCheck(text: string): Promise<CheckSpec> {
  const plain = WITHOUT_ARGUMENT.find((each) => each === text);
  if (plain !== undefined) return { check: plain };
  const { checkSpecSchema } = await import("../../../services/documents/checks/check-spec.ts");
  const [, check, name] = /^([^=]*)(?:=(.*))?$/su.exec(text.trim()) ?? [];
  const fields = Object.entries({ check, ...argumentFields(check, name) });
  const parsed = checkSpecSchema.safeParse(Object.fromEntries(fields.filter(([, value]) => value !== undefined)));
  if (parsed.success) return parsed.data;
  throw usageError(`invalid --check ${JSON.stringify(text)}; expected ${FORMS}`);
}

function argumentFields(check: string | undefined, text: string | undefined): Readonly<Record<string, unknown>> {
  if (check !== "ping" && check !== "bgp-peer" && check !== "bgp-prefixes") return { name: text };
  const [, first = "", rest] = /^([^@]*)(?:@(.*))?$/su.exec(text ?? "") ?? [];
  if (check !== "bgp-prefixes") return { address: first, vrf: rest };
  const percent = /^\d+%?$/u.test(first) ? Number.parseInt(first, 10) : first;
  return { percent, ...(rest === undefined ? {} : argumentFields("bgp-peer", rest)) };
}

async function fileChecks(path: string): Promise<readonly CheckSpec[]> {
  const { readCheckFile } = await import("../../../services/documents/checks/check-file.ts");
  const { name, text } = readTextFileSync(path, INPUT_LIMITS.checks);
  const read = readCheckFile(name, text);
  if (read.kind === "ok") return read.value;
  throw new CliError({ code: "invalid-checks", message: `invalid check file ${name}`, diagnostics: read.diagnostics });
}

function duration(text: string): string {
  if (text !== "0s" && parseDuration(text) === undefined)
    throw new InvalidArgumentError("Expected a duration such as 0s, 30s or 2m.");
  return text;
}
