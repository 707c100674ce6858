/** A put without a server, on devices that are only a schema and an imported configuration. */
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { byKey } from "../../../model/compare-text.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import { type Diagnostic, type Result, ok } from "../../../model/diagnostic.ts";
import type { Item } from "../../../model/item.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { UnmanagedNode } from "../../../model/unmanaged.ts";
import type { ValidationFinding } from "../../../model/validation/finding.ts";
import { type ValidationPolicy, withExemptions } from "../../../model/validation/policy.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { noQuirks } from "../../../plan/device/device-quirks.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { judgeChange } from "../../../plan/validation-findings.ts";
import { errorsOf } from "../../../services/compile/submission-stages.ts";
import type { DesiredDevice, DesiredState, RevisionBody } from "../../../services/desired-state.ts";
import type { Submission } from "../../../services/documents/documents.ts";
import type { Proposal, ProposeOptions, PutInstance } from "../../../services/ownership/propose.ts";
import { DesiredChange } from "../../../services/ownership/unsent-nodes.ts";
import { offlinePools } from "../../../services/pools/offline-pools.ts";
import { type MemoryDevice, canonicalText, presentInMemory } from "../../../services/put/memory/present-in-memory.ts";
import { requestInMemory } from "../../../services/put/memory/request-in-memory.ts";
import { stateAfter } from "../../../services/put/memory/state-after.ts";
import { guardedPut } from "../../../services/put/guarded-put.ts";
import { guardedRequest } from "../../../services/put/put-request.ts";
import type { ProposedPut } from "../../../services/put/put.ts";
import { CliError } from "../../cli-error.ts";
import { offlineSecrets } from "./marked-secrets.ts";
import { actionWarnings } from "./services/action-warnings.ts";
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
  /** A put that was applied before. This one then replaces its documents, as a directory put with `--prune` does. */
  readonly previous?: OfflineCompilation | undefined;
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
  readonly submission: Submission;
  /** Desired state before the put. */
  readonly state: DesiredState;
  /** The services that were compiled. After a previous put, the unchanged ones are not. */
  readonly changes: readonly PutInstance[];
  readonly removed: readonly string[];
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
  imported: OfflineDevices,
  options: OfflineOptions,
): Promise<OfflineCompilation> {
  const { configuration, policy, previous } = options;
  const devices = previous ? devicesAfter(previous) : imported;
  const state = previous ? stateAfter(previous.state, previous.proposal.body) : importedState(devices);
  const proposed = await proposeOffline(submission, state, devices, options);
  const { proposal, compiled } = accepted(proposed);
  refuseUnsendable(proposal, state, devices, options);
  const changed = [...devices].sort(byKey).map(([name, device]) => changedDevice(name, device, proposal, policy));
  refuseUnwritable(changed, options);
  const errors = changed.flatMap(({ findings }) => findings).filter(({ severity }) => severity === "error");
  const compliance =
    configuration === "known" ? offlineCompliance(submission.definitions, state, changed, Date.now()) : [];
  const findings = compliance.flatMap(({ diagnostics }) => diagnostics);
  const refusals = findings.filter(({ severity }) => severity === "error");
  if (refusals.length > 0) throw refusal(refusals);
  const warnings = [
    ...(proposed.kind === "ok" ? proposed.warnings : []),
    ...(proposal.warnings ?? []),
    ...(configuration === "known" ? actionWarnings(changed, proposal.explanations) : []),
    ...findings,
  ];
  return {
    submission,
    state,
    changes: [...compiled.outputs, ...compiled.retried],
    removed: compiled.choice.removed,
    proposal,
    warnings,
    devices: changed,
    violations: policy === undefined ? [] : errors,
    compliance,
  };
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

/** Its warnings are those about the pools. */
async function proposeOffline(
  submission: Submission,
  state: DesiredState,
  devices: OfflineDevices,
  { configuration, previous }: OfflineOptions,
): Promise<Result<ProposedPut>> {
  const schemas = new Map([...devices].map(([name, { base }]) => [name, base.schema]));
  const definitions = [...(previous?.submission.definitions ?? []), ...submission.definitions];
  const pools = offlinePools(definitions, state, schemas, canonicalText);
  if (pools.kind === "error") return pools;
  const targets = [...devices].map(([name, device]) => targetOf(name, device));
  const present = { ...presentInMemory(state, targets), configuration, pools: () => Promise.resolve(pools.value) };
  const request = await requestInMemory(submission, present, previous && { repair: false, prune: true });
  if (request.kind === "error") return request;
  const proposed = await guardedPut(guardedRequest(request.value), present);
  return proposed.kind === "ok" ? ok(proposed.value, pools.warnings) : proposed;
}

function targetOf(name: string, { base, profile, metadata }: OfflineDevice): MemoryDevice {
  return { id: name, device: name, schema: base.schema, readRules: profile, metadata, ...offlineSecrets(profile) };
}

function devicesAfter({ devices }: OfflineCompilation): OfflineDevices {
  return new Map(devices.map((each) => [each.name, { ...each, base: each.after }]));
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
  const unsendable = wishes.flatMap(({ device: name, put: items }) => {
    const device = devices.get(name);
    const before = state.devices.get(name);
    const writes = body.devices.find((each) => each.device === name);
    if (device === undefined || before === undefined || writes === undefined) return [];
    const quirks = device.profile?.quirks ?? noQuirks;
    const exempting = withExemptions(policy, device.profile?.quirks.exemptions);
    const change = new DesiredChange({ before, writes, schema: device.base.schema, policy: exempting, quirks });
    return change.refusals(items, configuration);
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
