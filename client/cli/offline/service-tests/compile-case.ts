/** Compiles the submission of one test case on its devices, after that of `before`. */
import { type Diagnostic, type Result, type SourcePosition, allOk, failure, ok } from "../../../../model/diagnostic.ts";
import {
  type Submission,
  readFileInSteps,
  readSubmissionInSteps,
  serviceDocumentsOf,
} from "../../../../services/documents/documents.ts";
import { resolveTargets } from "../../../../services/documents/targets.ts";
import { CliError } from "../../../cli-error.ts";
import type { TextFile } from "../../../text-file.ts";
import { readServiceFiles } from "../../services/service-files.ts";
import { type OfflineCompilation, type OfflineOptions, accepted, compileOffline, refusal } from "../compile-offline.ts";
import { readPolicyFile, requireUsablePolicy } from "../policy-file.ts";
import { serviceWarnings } from "../services/compiled-services.ts";
import type { DeviceLoader, LoadedDevice } from "./case-devices.ts";
import type { TestCase, TestPut } from "./test-file.ts";
import { withoutPauses } from "../../../../model/steps.ts";

/** An error is a refusal of the submission. A fault of the test itself, such as a missing file, is thrown. */
export async function compileCase(test: TestCase, load: DeviceLoader): Promise<Result<OfflineCompilation>> {
  const policy = test.policy === undefined ? undefined : await readPolicyFile(test.policy);
  const devices = new Map<string, LoadedDevice>();
  for (const device of test.devices) devices.set(device.name, await load(device));
  const schemas = [...devices.values()].map(({ base }) => base.schema);
  requireUsablePolicy(policy, schemas);
  const options = { policy, configuration: "known" } as const;
  const before = test.before && (await compilePut(test.before, test.position, devices, options));
  if (before?.kind === "error") {
    const message = `the documents under before of case ${test.name} are refused`;
    throw new CliError({ code: "refused", message, diagnostics: before.diagnostics });
  }
  return compilePut(test, test.position, devices, { ...options, previous: before?.value });
}

async function compilePut(
  { services, documents }: TestPut,
  position: SourcePosition,
  devices: ReadonlyMap<string, LoadedDevice>,
  options: OfflineOptions,
): Promise<Result<OfflineCompilation>> {
  const files = services.length === 0 ? [] : (await readServiceFiles(services)).files;
  const read = submissionOf(files, documents, position);
  if (read.kind === "error") return read;
  try {
    const compilation = await compileOffline(onDevices(read.value, devices), devices, options);
    if (compilation.violations.length > 0) return failure(compilation.violations);
    return ok(compilation, [
      ...read.warnings,
      ...[...devices.values()].flatMap(({ name, warnings }) => onDevice(name, warnings)),
      ...compilation.warnings,
      ...serviceWarnings(compilation),
      ...compilation.devices.flatMap(({ name, findings }) => onDevice(name, findings)),
    ]);
  } catch (error) {
    if (error instanceof CliError && error.body.code === "refused" && error.body.diagnostics !== undefined)
      return failure(error.body.diagnostics);
    throw error;
  }
}

/** A file that both the test file and the case name is read once. */
function submissionOf(
  files: readonly TextFile[],
  documents: TestPut["documents"],
  position: SourcePosition,
): Result<Submission> {
  const distinct = new Map(files.map((file) => [file.name, file]));
  const steps = readSubmissionInSteps([...distinct.values(), { name: position.source, text: "" }], (name, text) =>
    name === position.source && text === "" ? serviceDocumentsOf(documents) : readFileInSteps(name, text),
  );
  return withoutPauses(steps);
}

/** Expands selectors, and refuses a target that the case does not have. */
function onDevices(submission: Submission, devices: ReadonlyMap<string, LoadedDevice>): Submission {
  const selectable = [...devices.values()].map(({ name, metadata }) => ({ name, labels: metadata.labels }));
  const instances = accepted(allOk(submission.instances.map((each) => resolveTargets(each, selectable))));
  const unknown = instances
    .flatMap(({ targets }) => targets.filter(({ name }) => !devices.has(name)))
    .map(
      ({ name, position }): Diagnostic => ({
        code: "unknown-device",
        severity: "error",
        message: `no device ${name}`,
        places: [{ kind: "source", position }],
        expected: "a device that the test file lists under devices",
      }),
    );
  if (unknown.length > 0) throw refusal(unknown);
  return { ...submission, instances };
}

function onDevice(name: string, warnings: readonly Diagnostic[]): readonly Diagnostic[] {
  return warnings.map((each) => ({ ...each, severity: "warning", message: `on ${name}: ${each.message}` }));
}
