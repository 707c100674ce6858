/** `service compile`: every target is the same device, described by the options. */
import type { Diagnostic, DiagnosticSeverity } from "../../../../model/diagnostic.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { type MetadataOptions, metadataOf } from "../../devices/metadata.ts";
import { ExitCode } from "../../exit-code.ts";
import { readServiceFiles } from "../../services/service-files.ts";
import type { Session } from "../../session.ts";
import { accepted, compileOffline } from "../compile-offline.ts";
import { type ProfileOptions, chosenProfile } from "../device-profile.ts";
import { reportWarnings } from "../findings.ts";
import { readPolicyFile, requireUsablePolicy } from "../policy-file.ts";
import type { SchemaOptions } from "../schema-options.ts";
import { loadSchema } from "../schema.ts";
import { compiledServices, serviceWarnings } from "./compiled-services.ts";
import { compiledLines } from "./compiled-text.ts";
import { type BaseOptions, readBase } from "./read-base.ts";

export interface ServiceCompileOptions extends SchemaOptions, ProfileOptions, MetadataOptions, BaseOptions {
  readonly policy?: string;
  readonly failOn: DiagnosticSeverity;
}

const NO_BASE = "no --base: compiled on an empty configuration, so nothing was checked against a device's own";
const NO_COMPLIANCE = "compliance rules were read but not applied; that needs --base and a service on their devices";

/** Throws `refused` with every error of the first stage that found one, and what reading files throws. */
export async function compileFiles(
  session: Session,
  names: readonly string[],
  options: ServiceCompileOptions,
): Promise<ExitCode> {
  const warnings: Diagnostic[] = [];
  const warn = (found: readonly Diagnostic[]): void => {
    warnings.push(...found);
    reportWarnings(session, found);
  };
  const documents = readSubmission((await readServiceFiles(names, {}, session)).files);
  if (documents.kind === "ok") warn(documents.warnings);
  const submission = accepted(documents);
  const policy = options.policy === undefined ? undefined : await readPolicyFile(options.policy);
  const profile = await chosenProfile(options);
  const read = await readBase((features) => loadSchema(session, options, features), options, profile);
  requireUsablePolicy(policy, [read.base.schema]);
  warn(read.warnings);
  const device = { base: read.base, unmanaged: read.unmanaged, profile, metadata: (await metadataOf(options)) ?? {} };
  const devices = new Map(submission.instances.flatMap(({ targets }) => targets.map(({ name }) => [name, device])));
  const configuration = options.base === undefined ? "unknown" : "known";
  const compilation = await compileOffline(submission, devices, { policy, configuration });
  warn([...compilation.warnings, ...serviceWarnings(compilation)]);
  const result = compiledServices(compilation);
  const count = warnings.length + result.devices.flatMap(({ findings }) => findings).length;
  const failures = [
    ...(policy !== undefined && compilation.violations.length > 0
      ? [`refused by validation policy ${policy.name}`]
      : []),
    ...(options.failOn === "warning" && count > 0 ? [`failed by --fail-on warning: ${counted(count, "finding")}`] : []),
  ];
  const hasRules = submission.definitions.some(({ compliance }) => compliance !== undefined);
  const notes = [
    ...(configuration === "unknown" && devices.size > 0 ? [NO_BASE] : []),
    ...(hasRules && compilation.compliance.every(({ results }) => results.length === 0) ? [NO_COMPLIANCE] : []),
    ...failures,
  ];
  session.result({ ...result, configuration, warnings }, () => [
    ...compiledLines(result),
    ...(notes.length > 0 ? ["", ...notes] : []),
  ]);
  return failures.length > 0 ? ExitCode.failed : ExitCode.ok;
}
