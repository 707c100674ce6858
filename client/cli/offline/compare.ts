import type { Command } from "commander";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { differingLines } from "../../../plan/filters/cli/differing-lines.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { Schema } from "../../../model/schema.ts";
import type { ServerDefaultsMode } from "../../../plan/compare/compare.ts";
import { isUndecided } from "../../../plan/finding.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import { operationToLine } from "../../../plan/documents/operation-json.ts";
import { sentSecrets } from "../../../plan/device/secrets/written-secrets.ts";
import {
  PROTOCOL_FORMS,
  type PlannedOperations,
  type ProtocolForm,
  writeInProtocol,
} from "../../../plan/render/protocol-form.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { type TextFile, readTextFile } from "../../text-file.ts";
import { ExitCode } from "../exit-code.ts";
import { PROTOCOL_NAMES, wholeListLines } from "../plans/request-text.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand, argument, choice, option, repeated } from "../command.ts";
import { TOLERANT_READ, fitting, formatOfFile, readSaved } from "./data-file.ts";
import { type Compared, type ComparisonOptions, compareFiles } from "./compare-files.ts";
import type { ComparedChange, ComparedEffects, FilterReport } from "./compared-effects.ts";
import { reportWarnings } from "./findings.ts";
import {
  type SchemaOptions,
  capabilitiesOption,
  featuresOption,
  moduleOption,
  profileOption,
  yangOption,
} from "./schema-options.ts";
import { type ProfileOptions, chosenProfile, readDeviceFile } from "./device-profile.ts";
import { featuresIn, loadSchema } from "./schema.ts";
import { readDataOrGoal } from "../../../plan/device/read-data-file.ts";
import { findingNote } from "../../../plan/review/notes.ts";
import type { TypedReading, TypedTree } from "./typed-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

interface CompareOptions extends SchemaOptions, ProfileOptions, ComparisonOptions {
  readonly effects?: boolean;
}

const DEFAULTS: readonly ServerDefaultsMode[] = ["explicit", "trim", "report-all"];

export function addCompare(program: Command, cli: CliRun): void {
  addCommand<CompareOptions>(program, cli, {
    usage: "compare <desired> <observed>",
    summary:
      "List the operations that turn the observed configuration into the desired one, in execution order. " +
      "Files are XML, JSON, CLI text or goal files; - is standard input. Exit code 3 if they differ.",
    examples: [
      "tenure compare --yang ./models desired.json running.xml",
      "tenure show r1 | tenure compare --yang ./models - running.xml",
      "tenure compare --effects --profile cisco-ios-cli new.cfg old.cfg",
      "tenure compare --yang ./models --defaults report-all --as gnmi desired.xml running.xml",
      "tenure compare --yang ./models --as netconf desired.json - < running.xml > edit.xml",
    ],
    options: [
      yangOption().makeOptionMandatory(false),
      profileOption("read and compare the observed file as a drift check would"),
      option("--effects", "say what the changed access lists and routing policies newly permit and deny"),
      moduleOption(),
      featuresOption(),
      capabilitiesOption(),
      choice("--defaults <mode>", "how the server reported defaults in OBSERVED (RFC 6243)", DEFAULTS).default(
        "explicit",
      ),
      choice("--as <form>", "one JSON object per operation, or the requests of a protocol", [
        "ops",
        ...PROTOCOL_FORMS,
      ]).default("ops"),
      repeated("--allow-delete-unmanaged <path>", "with --as: allow the request to delete this unmanaged node"),
    ],
    run: async ({ session, args, options }) => {
      const names = [argument(args, 0), argument(args, 1)] as const;
      if (names[0] === "-" && names[1] === "-") throw usageError("only one of the files can be standard input");
      const profile = await chosenProfile(options);
      const files = [await readTextFile(names[0], INPUT_LIMITS.data), await readDeviceFile(names[1], profile)] as const;
      const schema = await loadSchema(session, options, featuresIn(...files));
      const read = await readConfiguration(session, schema, files[1], {
        role: "observed",
        defaultsMode: options.defaults,
        profile,
      });
      const desired = await readConfiguration(session, schema, files[0], {
        role: "desired",
        defaultsMode: "explicit",
        profile,
        replaced: read,
        isSent: options.as === "cli",
      });
      const { observed, expected, clear, shown, scopeErrors } = compareFiles(desired, read, profile, options);
      if (options.as !== "ops" && scopeErrors.length > 0) {
        throw new CliError({
          code: "refused",
          message: "the request would delete unmanaged nodes",
          diagnostics: scopeErrors,
        });
      }
      const operations = shown.operations.length === 0 ? [] : clear.operations;
      const change = { observed, expected, operations, files: { before: files[1], after: files[0] } };
      const { warnings, hasEffect, report: effects } = await effectsOf(profile, change, options.effects === true);
      const differs = shown.operations.length > 0 || shown.findings.some(isUndecided) || hasEffect;
      if (!differs) session.remark(`no difference${isAllKnown(shown) ? "" : UNKNOWN}`);
      for (const finding of shown.findings) session.warn(findingNote(finding, (path) => path).text);
      for (const warning of warnings) session.warn(warning);
      if (options.as === "ops") printOperations(session, shown, effects);
      else
        printRequests(session, { ...shown, effects }, options.as, {
          observed,
          operations: sendable(clear, shown),
          patchId: "compare",
          written: desired.written,
          insertAttributes: profile?.insertAttributes,
          profile,
        });
      return differs ? ExitCode.drift : ExitCode.ok;
    },
  });
}

async function effectsOf(
  profile: DeviceProfile | undefined,
  change: ComparedChange,
  hasReport: boolean,
): Promise<ComparedEffects> {
  if (change.operations.length === 0 && !hasReport && !linesDiffer(change)) return { warnings: [], hasEffect: false };
  const { comparedEffects } = await import("./compared-effects.ts");
  return comparedEffects(profile, change, hasReport);
}

/** Without an operation, only their order can. */
function linesDiffer({ observed, expected }: ComparedChange): boolean {
  const dialect = dialectOf(observed.schema);
  return dialect !== undefined && differingLines(dialect.root, observed.roots, expected.roots).length > 0;
}

async function readConfiguration(
  session: Session,
  schema: Schema,
  file: TextFile,
  reading: Omit<TypedReading, "format" | "nodes">,
): Promise<TypedTree> {
  const read = await readSaved(
    schema,
    file,
    { ...reading, format: formatOfFile(file, schema), nodes: "config" },
    readDataOrGoal,
  );
  if (read.kind === "ok") reportWarnings(session, read.warnings);
  return fitting(read, file, reading.role === "observed" ? TOLERANT_READ : undefined);
}

const UNKNOWN = ", but some nodes cannot be compared";

function isAllKnown({ findings }: Compared): boolean {
  return findings.every(({ kind }) => kind !== "unverifiable" && kind !== "unmanaged");
}

/**
 * The operations with secrets in clear. Beside the fingerprint of a goal file a clear secret looks like another one, until it has a fingerprint
 * too: then nobody can say. Throws where a fingerprint would be sent: a device would take it for the secret.
 */
function sendable(clear: Compared, shown: Compared): readonly Operation[] {
  const unknown = new Set(shown.findings.flatMap((each) => (each.kind === "unverifiable" ? [each.path] : [])));
  const operations = clear.operations.filter((operation) => !unknown.has(operationPath(operation)));
  for (const { path } of sentSecrets(operations)) {
    const message = `the secret at ${path} is redacted, so no request can be written`;
    const remedy = "supply the secret's value, or omit --as to list the differences";
    throw new CliError({ code: "not-expressible", message, remedy });
  }
  return operations;
}

/** With `effects`, their sentences take the place of the operations in the text. */
function printOperations(
  session: Session,
  { operations, findings }: Compared,
  effects: FilterReport | undefined,
): void {
  const lines = operations.map(operationToLine);
  const text = (): readonly string[] => effects?.lines ?? lines.map((line) => JSON.stringify(line));
  session.result({ operations: lines, findings, ...effects?.members }, () =>
    text()
      .map((line) => `${line}\n`)
      .join(""),
  );
}

function printRequests(
  session: Session,
  shown: Compared & { readonly effects: FilterReport | undefined },
  form: ProtocolForm,
  planned: PlannedOperations,
): void {
  const written = writeInProtocol(form, planned);
  if (written.kind === "error") {
    const message = `${PROTOCOL_NAMES[form]} cannot express this change`;
    throw new CliError({ code: "not-expressible", message, diagnostics: written.diagnostics });
  }
  const { requests, wholeLists, warnings } = written.value;
  const operations = shown.operations.map(operationToLine);
  const result = { operations, findings: shown.findings, requests, wholeLists, warnings, ...shown.effects?.members };
  session.result(result, () => requests.join(""));
  for (const line of shown.effects?.lines ?? []) session.remark(line);
  for (const warning of warnings ?? []) session.remark(`warning: ${warning}`);
  if (JSON.stringify(operations).includes('"keyId":"this-run"'))
    session.remark("warning: the output contains secrets in clear text");
  for (const line of wholeListLines(written.value)) session.remark(line);
}
