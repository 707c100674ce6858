/** The health check options of every command that makes a plan. */
import { InvalidArgumentError, type Option } from "commander";
import type { CheckOptions } from "../../../analysis/health/assign-checks.ts";
import { withStateOptions } from "../../../analysis/health/state-options.ts";
import type { CheckSpec } from "../../../services/documents/checks/check-spec.ts";
import { parseDuration } from "../../../model/duration.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { readTextFileSync } from "../../text-file.ts";
import { option, repeated } from "../command.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface CheckFlags {
  readonly check?: readonly string[];
  readonly checks?: readonly string[];
  readonly witness?: readonly string[];
  readonly reportState?: true;
  readonly checkDelay?: string;
  readonly settle?: string;
  readonly checkHold?: string;
  readonly skipServiceChecks?: true;
}

const WITHOUT_ARGUMENT = ["interfaces", "bgp", "state", "resources"] as const;
const FORMS = `${WITHOUT_ARGUMENT.join(", ")}, interface=NAME, bgp-peer=ADDRESS[@VRF] or bgp-prefixes=PERCENT[@ADDRESS[@VRF]]`;

export const checkFlags = (): readonly Option[] => [
  repeated("--check <check>", `roll back unless this is up afterwards: ${FORMS}; may be repeated`),
  repeated("--checks <file>", "health checks from a YAML file; may be repeated"),
  option("--report-state", "show operational state before and after, as a disruptive plan does; it undoes nothing"),
  repeated("--witness <selector>", "also compare the state of these devices, which are only read; may be repeated"),
  option(
    "--check-delay <duration>",
    "wait before checking (default 10s for interfaces, bgp and state, else 0s)",
  ).argParser(duration),
  option("--settle <duration>", "time that these checks have to pass (default 60s)").argParser(duration),
  option(
    "--check-hold <duration>",
    "time that a check which passed before the change must keep passing (default 10s; 45s for state)",
  ).argParser(duration),
  option("--skip-service-checks", "leave out the health checks that services state"),
];

/** Loads the check parsers only for an argument or a file, because they double the CPU time of a command. */
export async function checkOptions(flags: CheckFlags): Promise<CheckOptions> {
  const { check = [], checks: files = [], checkDelay: delay, settle, checkHold: hold } = flags;
  const timing = {
    ...(delay === undefined ? {} : { delay }),
    ...(settle === undefined ? {} : { settle }),
    ...(hold === undefined ? {} : { hold }),
  };
  const stated: CheckSpec[] = [];
  for (const text of check.flatMap((each) => each.split(","))) stated.push(await namedCheck(text));
  for (const path of files) stated.push(...(await fileChecks(path)));
  const checks = withStateOptions(stated, flags);
  if (checks.length === 0 && (delay ?? settle) !== undefined)
    throw usageError("--settle and --check-delay need --check or --checks");
  if (checks.length === 0 && hold !== undefined) throw usageError("--check-hold needs --check or --checks");
  return {
    ...(checks.length === 0 ? {} : { checks: checks.map((each) => ({ ...timing, ...each })) }),
    ...(flags.skipServiceChecks === true ? { serviceChecks: "skip" } : {}),
  };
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
  if (check !== "bgp-peer" && check !== "bgp-prefixes") return { name: text };
  const [, first = "", rest] = /^([^@]*)(?:@(.*))?$/su.exec(text ?? "") ?? [];
  if (check === "bgp-peer") return { address: first, vrf: rest };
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
