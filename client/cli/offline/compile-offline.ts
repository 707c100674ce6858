/**
 * A submission compiled as the pipeline would, on devices that are nothing but a schema and a configuration: no service
 * stands on them yet, and what they have was imported.
 */
import { createHash } from "node:crypto";
import serialize from "canonicalize";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { byKey } from "../../../model/compare-text.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import type { Diagnostic, Result } from "../../../model/diagnostic.ts";
import type { Item } from "../../../model/item.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { UnmanagedNode } from "../../../model/unmanaged.ts";
import type { ValidationFinding } from "../../../model/validation/finding.ts";
import { type ValidationPolicy, withExemptions } from "../../../model/validation/policy.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { noQuirks } from "../../../plan/device/device-quirks.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { judgeChange } from "../../../plan/validation-findings.ts";
import { CompileBudget } from "../../../services/compile/compile-budget.ts";
import type { InstanceTarget } from "../../../services/compile/prepare-instances.ts";
import { compileSubmission, errorsOf, prepareSubmission } from "../../../services/compile/submission-stages.ts";
import type { DesiredDevice, DesiredState, RevisionBody } from "../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import type { Submission } from "../../../services/documents/documents.ts";
import { type Proposal, type ProposeOptions, type PutInstance, propose } from "../../../services/ownership/propose.ts";
import { DesiredChange } from "../../../services/ownership/unsent-nodes.ts";
import type { Allocator } from "../../../services/pools/allocator.ts";
import { offlineAllocator } from "../../../services/pools/offline-allocator.ts";
import { providerConfigsOf } from "../../../services/resources/resource-documents.ts";
import { CliError } from "../../cli-error.ts";
import { offlineSecrets } from "./marked-secrets.ts";
import { type OfflineRuleCheck, offlineCompliance } from "./services/offline-compliance.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { commandsBetween } from "../../../plan/cli/commands.ts";
import { unsendableLines } from "../../../plan/cli/text-problems.ts";
import { mergedDiagnostics } from "../../../services/compile/device-results.ts";

export interface OfflineDevice {
  /** Its configuration before the services, with secrets concealed. */
  readonly base: DataTree;
  /** What could not be read of it. */
  readonly unmanaged?: readonly UnmanagedNode[] | undefined;
  readonly profile: DeviceProfile | undefined;
  readonly metadata: DeviceMetadata;
}

/** By name, which is also the id. Has every target of the submission. */
export type OfflineDevices = ReadonlyMap<string, OfflineDevice>;

export interface OfflineOptions extends Required<Pick<ProposeOptions, "configuration">> {
  readonly policy: ValidationPolicy | undefined;
}

export interface ChangedDevice extends OfflineDevice {
  readonly name: string;
  readonly writes: RevisionBody["devices"][number] | undefined;
  /** Its configuration with the services; `base` itself if they write nothing. */
  readonly after: DataTree;
  /** Rules of the modules that the base keeps and the result breaks. */
  readonly findings: readonly ValidationFinding[];
}

export interface OfflineCompilation {
  readonly changes: readonly PutInstance[];
  readonly proposal: Proposal;
  /** About the pools, and of compliance rules. */
  readonly warnings: readonly Diagnostic[];
  /** Sorted by name. */
  readonly devices: readonly ChangedDevice[];
  /** The findings for which the validation policy refuses the submission. */
  readonly violations: readonly ValidationFinding[];
  /** One for each compliance rule; none if the configuration is unknown. */
  readonly compliance: readonly OfflineRuleCheck[];
}

/** Throws `refused` with every error of the first stage that found one. */
export async function compileOffline(
  submission: Submission,
  devices: OfflineDevices,
  options: OfflineOptions,
): Promise<OfflineCompilation> {
  const { configuration, policy } = options;
  const state = importedState(devices);
  const schemas = new Map([...devices].map(([name, { base }]) => [name, base.schema]));
  const pools = offlineAllocator(submission.definitions, state, schemas, digestOf);
  const changes = await compileChanges(submission, devices, state, accepted(pools));
  const writes = submission.definitions.map(({ name, version, json }) => ({ name, version, document: digestOf(json) }));
  const proposal = accepted(propose(state, schemas, changes, writes, { configuration }));
  refuseUnsendable(proposal, state, devices, options);
  const changed = [...devices].sort(byKey).map(([name, device]) => changedDevice(name, device, proposal, policy));
  refuseUnwritable(changed, options);
  const errors = changed.flatMap(({ findings }) => findings).filter(({ severity }) => severity === "error");
  const compliance =
    configuration === "known" ? offlineCompliance(submission.definitions, state, changed, Date.now()) : [];
  const findings = compliance.flatMap(({ diagnostics }) => diagnostics);
  const refusals = findings.filter(({ severity }) => severity === "error");
  if (refusals.length > 0) throw refusal(refusals);
  const warnings = [...(pools.kind === "ok" ? pools.warnings : []), ...(proposal.warnings ?? []), ...findings];
  return { changes, proposal, warnings, devices: changed, violations: policy === undefined ? [] : errors, compliance };
}

export function accepted<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw refusal(result.diagnostics);
}

export function refusal(diagnostics: readonly Diagnostic[]): CliError {
  return new CliError({
    code: "refused",
    message: `the submission is refused: ${counted(diagnostics.length, "error")}`,
    diagnostics,
  });
}

async function compileChanges(
  { definitions, instances }: Submission,
  devices: OfflineDevices,
  state: DesiredState,
  allocator: Allocator,
): Promise<readonly PutInstance[]> {
  const library = {
    given: definitions,
    stored: [],
    services: [],
    digestOf: ({ json }: DefinitionDocument) => digestOf(json),
  };
  const prepared = accepted(await prepareSubmission(instances, library));
  const budget = new CompileBudget();
  const targetOf = (name: string): InstanceTarget | undefined => {
    const device = devices.get(name);
    return (
      device && {
        id: name,
        device: name,
        schema: device.base.schema,
        readRules: device.profile,
        desired: state.devices.get(name),
        metadata: device.metadata,
        budget,
        ...offlineSecrets(device.profile),
      }
    );
  };
  const breathe = (): Promise<void> => Promise.resolve();
  const options = { targetOf, allocator, canonicalText, breathe, providerConfigs: providerConfigsOf(definitions) };
  return accepted(await compileSubmission(prepared, options, { written: instances, definitions: [] }));
}

function importedState(devices: OfflineDevices): DesiredState {
  const bases = new Set([...devices.values()].map(({ base }) => base));
  const items = new Map([...bases].map((base) => [base, importedItems(base)]));
  const imported = [...devices]
    .sort(byKey)
    .map(([name, { base }]): [string, DesiredDevice] => [
      name,
      { device: name, name, moduleSet: "", items: items.get(base) ?? new Map(), links: [] },
    ]);
  return { revision: 1, devices: new Map(imported), services: new Map(), definitions: new Map() };
}

export function importedItems(base: DataTree): DesiredDevice["items"] {
  return new Map(
    itemsOf(base).map((item) => [item.path, { item, setBy: { kind: "import" }, since: 1, retained: false } as const]),
  );
}

function refuseUnsendable(
  { wishes, body }: Proposal,
  state: DesiredState,
  devices: OfflineDevices,
  { policy, configuration }: OfflineOptions,
): void {
  const unsendable = wishes.flatMap(({ device: name, put }) => {
    const device = devices.get(name);
    const before = state.devices.get(name);
    const writes = body.devices.find((each) => each.device === name);
    if (device === undefined || before === undefined || writes === undefined) return [];
    const quirks = device.profile?.quirks ?? noQuirks;
    const exempting = withExemptions(policy, device.profile?.quirks.exemptions);
    const change = new DesiredChange({ before, writes, schema: device.base.schema, policy: exempting, quirks });
    return change.refusals(put, configuration);
  });
  if (unsendable.length > 0) throw refusal(unsendable);
}

/** Without a device's configuration, only the characters of a CLI line can be judged. */
function refuseUnwritable(devices: readonly ChangedDevice[], { configuration }: OfflineOptions): void {
  const problems = devices.map(({ name, base, after }): [string, readonly Diagnostic[]] => {
    const dialect = dialectOf(base.schema);
    if (dialect === undefined) return [name, []];
    return [
      name,
      configuration === "known" ? errorsOf(commandsBetween(dialect, base, after)) : unsendableLines(dialect, after),
    ];
  });
  const errors = mergedDiagnostics(problems);
  if (errors.length > 0) throw refusal(errors);
}

function changedDevice(
  name: string,
  device: OfflineDevice,
  { body }: Proposal,
  policy: ValidationPolicy | undefined,
): ChangedDevice {
  const { base, profile } = device;
  const writes = body.devices.find((each) => each.device === name);
  if (writes === undefined) return { ...device, name, writes, after: base, findings: [] };
  const items = new Map<string, Item>(itemsOf(base).map((item) => [item.path, item]));
  for (const path of writes.remove) items.delete(path);
  for (const { item } of writes.put) items.set(item.path, item);
  const after = accepted(treeFromItems(base.schema, [...items.values()]));
  const { introduced } = judgeChange(base, after, withExemptions(policy, profile?.quirks.exemptions));
  return { ...device, name, writes, after, findings: introduced };
}

function canonicalText(json: unknown): string {
  return serialize(json) ?? "{}";
}

function digestOf(json: unknown): string {
  return createHash("sha256").update(canonicalText(json)).digest("hex");
}
