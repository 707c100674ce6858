import type { Command } from "commander";
import type { ReadDataOptions } from "../../../codec/data-reading.ts";
import type { DiagnosticSeverity, Result } from "../../../model/diagnostic.ts";
import type { ReadTree } from "../../../codec/data-scope.ts";
import {
  type JudgedFinding,
  type PolicyJudgement,
  type ValidationPolicy,
  applyValidationPolicy,
  defaultValidationPolicy,
  withExemptions,
} from "../../../model/validation/policy.ts";
import { validateTree } from "../../../model/validation/validate-tree.ts";
import { ExitCode } from "../exit-code.ts";
import { type CliRun, addCommand, argument, choice, option } from "../command.ts";
import { DATA_FORMATS, type DataFormat, formatOfFile, readSaved } from "./data-file.ts";
import { findingLine } from "./findings.ts";
import { readPolicyFile, requireUsablePolicy } from "./policy-file.ts";
import {
  type SchemaOptions,
  capabilitiesOption,
  featuresOption,
  moduleOption,
  profileOption,
  yangOption,
} from "./schema-options.ts";
import {
  type ProfileOptions,
  chosenProfile,
  readDeviceFile,
  scopeWarnings,
  withProfileHints,
} from "./device-profile.ts";
import { featuresIn, loadSchema } from "./schema.ts";
import { linesText } from "../output/terminal-text.ts";
import { counted } from "../../../plan/text/value-text.ts";

interface ValidateOptions extends SchemaOptions, ProfileOptions {
  readonly from?: DataFormat;
  readonly nodes: ReadDataOptions["nodes"];
  readonly failOn: DiagnosticSeverity;
  readonly policy?: string;
}

export function addValidate(program: Command, cli: CliRun): void {
  addCommand<ValidateOptions>(program, cli, {
    usage: "validate <file>",
    summary:
      "Check a whole configuration against its modules: names, types, keys, mandatory, choices, counts, unique, " +
      "references, when and must. FILE - is standard input. Exit code 1 if it is invalid.",
    examples: [
      "tenure validate --yang ./models running.xml",
      "tenure validate --yang ./models --module ietf-interfaces --json - < config.json",
      "tenure validate --yang ./models --fail-on error running.xml",
    ],
    options: [
      yangOption().makeOptionMandatory(false),
      profileOption("read the file as an import would, and list unmanaged nodes"),
      moduleOption(),
      featuresOption(),
      capabilitiesOption(),
      choice("--from <format>", "input format (default: detected)", DATA_FORMATS),
      choice("--nodes <which>", "config ignores state data; all validates it too", ["config", "all"]).default("config"),
      option("--policy <file>", "a validation policy: severities, and exemptions with their reasons"),
      choice("--fail-on <severity>", "lowest severity that gives exit code 1", ["warning", "error"]).default("warning"),
    ],
    run: async ({ session, args, options }) => {
      const profile = await chosenProfile(options);
      const file = await readDeviceFile(argument(args, 0), profile);
      const policy = options.policy === undefined ? defaultValidationPolicy : await readPolicyFile(options.policy);
      const schema = await loadSchema(session, options, featuresIn(file));
      requireUsablePolicy(policy, [schema]);
      const { nodes, from: format = formatOfFile(file, schema) } = options;
      const read = await withProfileHints(await readSaved(schema, file, { format, nodes, profile, isChecked: true }));
      const all = judgedBy(withExemptions(policy, profile?.quirks.exemptions) ?? policy, read, nodes);
      const judged = { ...all, unused: all.unused.filter((each) => policy.exemptions.includes(each)) };
      const { findings } = judged;
      const errors = findings.filter((each) => each.severity === "error").length;
      const warnings = findings.length - errors;
      session.result({ file: file.name, errors, warnings, policy: policy.name, ...judged }, () =>
        reportText(file.name, judged),
      );
      const bad = options.failOn === "error" ? errors : findings.length;
      return bad > 0 ? ExitCode.failed : ExitCode.ok;
    },
  });
}

function reportText(name: string, { findings, exempted, ignored, unused, constraints }: Judgement): string {
  const errors = findings.filter((each) => each.severity === "error").length;
  const counts = [
    findings.length === 0 ? "valid" : `${counted(errors, "error")}, ${counted(findings.length - errors, "warning")}`,
    ...(exempted.length === 0 ? [] : [`${String(exempted.length)} exempted`]),
    ...(ignored === 0 ? [] : [`${String(ignored)} ignored`]),
    ...(constraints === "checked" ? [] : ["constraints not checked"]),
  ];
  const lines = [
    ...findings.map(findingLine),
    ...exempted.map(({ finding, reason }) => `exempted (${reason}): ${findingLine(finding)}`),
    ...unused.map(({ reason }) => `unused exemption: ${reason}`),
    `${name}: ${counts.join(", ")}`,
  ];
  return linesText(lines);
}

/** `unread`: the data does not fit its modules, so that no constraint could be looked at. */
interface Judgement extends PolicyJudgement<JudgedFinding> {
  readonly constraints: "checked" | "unread";
}

/**
 * What the readers find goes alone: a tree that is not whole would fail rules that the whole one keeps. No policy makes
 * their errors less, since that would call data valid that nobody has looked at.
 */
function judgedBy(policy: ValidationPolicy, read: Result<ReadTree>, nodes: ValidateOptions["nodes"]): Judgement {
  if (read.kind === "ok") {
    const found: readonly JudgedFinding[] = [
      ...read.warnings,
      ...scopeWarnings(read.value),
      ...validateTree(read.value, { nodes }),
    ];
    return { ...applyValidationPolicy(policy, found), constraints: "checked" };
  }
  const errors = read.diagnostics.filter((each) => each.severity === "error");
  const { findings, exempted, ignored } = applyValidationPolicy(
    policy,
    read.diagnostics.filter((each) => each.severity !== "error"),
  );
  return { findings: [...errors, ...findings], exempted, ignored, unused: [], constraints: "unread" };
}
