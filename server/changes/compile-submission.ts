/**
 * From the files of a submission to a proposal: documents read, definitions found, instances compiled on every target,
 * ownership rules applied. Reads the graph; writes only documents.
 */
import { setImmediate } from "node:timers/promises";
import type { ProposalFinding, SubmissionDocument } from "../../contract/documents.ts";
import { FailureType } from "../../contract/failure.ts";
import type { GraphStore } from "../../graph/store.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { DeviceQuirks } from "../../plan/device/device-quirks.ts";
import { acceptsLiteral } from "../../plan/device/secrets/secret-rule.ts";
import type { SecretBox } from "../../runtime/secrets/secrets.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import { compileDefinition } from "../../services/compile/compile-definition.ts";
import { compileInstances } from "../../services/compile/compile-targets.ts";
import type { DefinitionWrite, DesiredState, DeviceId } from "../../services/desired-state.ts";
import { readSubmission } from "../../services/documents/documents.ts";
import { findDefinition, someOf } from "../../services/documents/find-definition.ts";
import { type Change, type Proposal, propose } from "../../services/ownership/propose.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import { type DesiredNow, desiredNow } from "../devices/current-desired.ts";
import { linksElsewhere } from "./links-elsewhere.ts";
import { literalWarnings, secretKeepers } from "../services/service-secrets.ts";
import { storedDefinition } from "../services/stored-definition.ts";
import { RefusedError } from "../refused-error.ts";
import { resolveTargets } from "../../services/documents/targets.ts";
import { prunedInstances, withOrigins } from "../../services/documents/origins.ts";
import { removeDefinition } from "../../services/ownership/remove-definition.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { providerConfigs } from "./resources/provider-configs.ts";
import { includableServices } from "./resources/retry-options.ts";
import { retryWaiting, waitingWarnings } from "./resources/retry-waiting.ts";
import type { AccessControl } from "../identity/access-control.ts";
import { waitingDevices } from "../../services/resources/conditions.ts";
import { narrowState, proposeNarrowly } from "./narrow-state.ts";
import type { DefinitionDocument, InstanceDocument } from "../../services/documents/document-types.ts";
import {
  type CompileOptions,
  type InstanceTarget,
  type KnownDefinition,
  prepareInstances,
} from "../../services/compile/prepare-instances.ts";

export interface CompileContext {
  readonly store: GraphStore;
  readonly schemaOf: (moduleSet: string) => Promise<Schema>;
  readonly isSecret: (device: DeviceRecord, node: DataSchemaNode) => boolean;
  readonly quirksOf?: (device: DeviceRecord) => DeviceQuirks;
  readonly profileOf?: (device: DeviceRecord) => DeviceProfile;
  readonly access?: AccessControl | undefined;
  readonly openSecrets?: (() => Promise<SecretBox>) | undefined;
}

export interface CompiledSubmission {
  /** What it was compiled from. */
  readonly state: DesiredState;
  readonly proposal: Proposal;
  readonly warnings?: readonly ProposalFinding[];
}

/**
 * Compiles a submission. Errors are gathered by stage, and a stage runs on what the one before found nothing in: the
 * texts; definitions, devices and parameters; what the rules yield on each device; conflicts between them.
 */
export async function compilePut(context: CompileContext, submission: SubmissionDocument): Promise<CompiledSubmission> {
  const { definitions, instances: written } = must(readSubmission(submission.files));
  const errors: Diagnostic[] = [];
  for (const definition of definitions) collect(compileDefinition(definition), errors);
  const store = await desiredNow(context.store);
  const records = await store.devices();
  const instances = written.flatMap((instance) => collect(resolveTargets(instance, records), errors) ?? []);
  const known = await definitionsOf(store, definitions, instances, errors);
  const devices = await targetDevices(store, instances, errors);
  const prepared = collect(prepareInstances(known), errors) ?? [];
  refuseOn(unique(errors));
  refuseNotImported(devices);
  const pruned = prunedInstances(submission, instances, await store.services());
  const ids = new Set([...devices.values()].map(({ record }) => record.id));
  const waiting = (await store.services()).filter((each) => waitingDevices(each).some((id) => ids.has(id)));
  const names = [...instances, ...pruned, ...waiting].map(({ name }) => name).concat(submission.retry ?? []);
  const state = await narrowState(store, [...ids], names);
  const schemas = await schemasFor(context, state);
  const options: CompileOptions = {
    targetOf: targetFinder(context, records, state, schemas),
    canonicalText: (json) => canonicalText(json as object),
    breathe: () => setImmediate(),
    providerConfigs: await providerConfigs(store, definitions),
  };
  const puts = withOrigins(
    submission,
    must(await compileInstances(prepared, { ...options, alongside: pruned })),
    state.services,
  );
  const retried = await retryWaiting({
    ...options,
    store,
    state,
    devices: submission.retry === undefined ? ids : new Set(state.devices.keys()),
    only: submission.retry ?? (await includableServices(context.store, waiting)),
    alongside: [...puts, ...pruned],
  });
  const changes = [...puts, ...retried];
  const writes = await definitionWrites(store, definitions);
  return {
    ...(await proposeNarrowly(store, state, async (read) => {
      const elsewhere = { linksElsewhere: await linksElsewhere(store, read, changes) };
      return must(propose(read, await schemasFor(context, read), [...changes, ...pruned], writes, elsewhere));
    })),
    warnings: [...literalWarnings(state, changes), ...waitingWarnings(state, changes)],
  };
}

function targetFinder(
  context: CompileContext,
  records: readonly DeviceRecord[],
  state: DesiredState,
  schemas: ReadonlyMap<DeviceId, Schema>,
): (name: string) => InstanceTarget | undefined {
  const byName = new Map(records.map((record) => [record.name, record]));
  const budget = new CompileBudget();
  const keeperOf = secretKeepers(context);
  return (name) => {
    const record = byName.get(name);
    const schema = record === undefined ? undefined : schemas.get(record.id);
    if (record === undefined || schema === undefined) return undefined;
    return {
      id: record.id,
      device: name,
      metadata: record,
      schema,
      budget,
      isSecret: (node) => context.isSecret(record, node),
      acceptsLiteral: (node) => acceptsLiteral(context.quirksOf?.(record).secrets ?? [], node),
      secrets: keeperOf(record.id),
      readRules: context.profileOf?.(record),
      desired: state.devices.get(record.id),
    };
  };
}

export async function compileRemove(context: CompileContext, service: string): Promise<CompiledSubmission> {
  const store = await desiredNow(context.store);
  const changes: readonly Change[] = [{ kind: "remove", name: service }];
  return proposeNarrowly(store, await narrowState(store, [], [service]), async (state) =>
    must(propose(state, await schemasFor(context, state), changes, [])),
  );
}

export async function compileRemoveDefinition({ store }: CompileContext, name: string): Promise<CompiledSubmission> {
  const state = await store.desiredState({ devices: [], services: "all" });
  return { state, proposal: must(removeDefinition(state, name)) };
}

async function definitionsOf(
  store: DesiredNow,
  given: readonly DefinitionDocument[],
  instances: readonly InstanceDocument[],
  errors: Diagnostic[],
): Promise<ReadonlyMap<InstanceDocument, KnownDefinition>> {
  const sources = { given, stored: await store.definitions(), services: await store.services() };
  const read = new Map<string, DefinitionDocument>();
  const known = new Map<InstanceDocument, KnownDefinition>();
  for (const instance of instances) {
    const found = collect(findDefinition(instance, sources), errors);
    switch (found?.kind) {
      case undefined:
        break;
      case "given":
        known.set(instance, {
          definition: found.definition,
          document: await digestOfGiven(store, found.definition, instance),
        });
        break;
      case "stored": {
        const { document } = found;
        const definition =
          read.get(document) ?? storedDefinition(await store.documents.getText(document), instance.definition.name);
        read.set(document, definition);
        known.set(instance, { definition, document });
      }
    }
  }
  return known;
}

async function definitionWrites(
  store: DesiredNow,
  given: readonly DefinitionDocument[],
): Promise<readonly DefinitionWrite[]> {
  const stored = new Map((await store.definitions()).map((definition) => [definition.name, definition]));
  const writes: DefinitionWrite[] = [];
  for (const definition of given) {
    const document = await store.documents.put(canonicalText(definition.json as object));
    if (stored.get(definition.name)?.document !== document)
      writes.push({ name: definition.name, version: definition.version, document });
  }
  return writes;
}

interface TargetDevice {
  readonly record: DeviceRecord;
  readonly imported: "yes" | "no";
}

/** The devices that instances name, by name. */
async function targetDevices(
  store: DesiredNow,
  instances: readonly InstanceDocument[],
  errors: Diagnostic[],
): Promise<ReadonlyMap<string, TargetDevice>> {
  const all = new Map((await store.devices()).map((device) => [device.name, device]));
  const devices = new Map<string, TargetDevice>();
  for (const { name, position } of instances.flatMap((instance) => instance.targets)) {
    if (devices.has(name)) continue;
    const record = all.get(name);
    if (record === undefined) {
      errors.push({
        code: "unknown-device",
        severity: "error",
        message: `no device ${name}`,
        places: [{ kind: "source", position }],
        expected: someOf(name, [...all.keys()].sort()) ?? "a device from tenure device list",
      });
    } else devices.set(name, { record, imported: (await store.desiredDevice(record.id)) === undefined ? "no" : "yes" });
  }
  return devices;
}

function refuseNotImported(devices: ReadonlyMap<string, TargetDevice>): void {
  const names = [...devices].flatMap(([name, { imported }]) => (imported === "no" ? [name] : []));
  if (names.length === 0) return;
  throw new RefusedError(
    `not imported yet: ${names.join(", ")}. Run: tenure import ${names.join(" ")}`,
    [],
    FailureType.notImported,
  );
}

/**
 * The part of desired state that the rules need: the devices named, those that the instances target now, and every
 * other device of a service that has a link on one of them, since its status is judged whole.
 */
export async function stateFor(
  store: DesiredNow,
  devices: readonly DeviceId[],
  instances: readonly string[],
): Promise<DesiredState> {
  const { services } = await narrowState(store, devices, instances);
  return narrowState(store, devices, [...instances, ...services.keys()]);
}

export async function schemasFor(
  context: Pick<CompileContext, "schemaOf">,
  state: DesiredState,
): Promise<ReadonlyMap<DeviceId, Schema>> {
  const entries = await Promise.all(
    [...state.devices.values()].map(
      async (device) => [device.device, await context.schemaOf(device.moduleSet)] as const,
    ),
  );
  return new Map(entries);
}

/** The value, or the errors beside those there are. */
function collect<T>(result: Result<T>, errors: Diagnostic[]): T | undefined {
  if (result.kind === "ok") return result.value;
  errors.push(...result.diagnostics);
  return undefined;
}

/** A definition that is wrong is met at itself and at its instances. */
function unique(errors: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...new Map(errors.map((each) => [JSON.stringify(each), each])).values()];
}

export function must<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  refuseOn(result.diagnostics);
  throw new RefusedError("refused", result.diagnostics);
}

function refuseOn(errors: readonly Diagnostic[]): void {
  if (errors.length === 0) return;
  const head = errors.length === 1 ? (errors[0]?.message ?? "refused") : `${String(errors.length)} errors`;
  throw new RefusedError(head, errors);
}

/** A resource's own definition is not among the definition writes, so it is stored here. */
async function digestOfGiven(
  store: DesiredNow,
  definition: DefinitionDocument,
  instance: InstanceDocument,
): Promise<string> {
  const text = canonicalText(definition.json as object);
  return instance.ownDefinition === undefined ? digestOf(text) : store.documents.put(text);
}
