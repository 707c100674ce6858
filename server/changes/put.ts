/** Compiles the files of `service put` to a proposal. Writes only documents. */
import { setImmediate } from "node:timers/promises";
import type { SubmissionDocument } from "../../contract/documents.ts";
import { FailureType } from "../../contract/failure.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import { acceptsLiteral } from "../../plan/device/secrets/secret-rule.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import { compileDefinition } from "../../services/compile/compile-definition.ts";
import { compileInstances } from "../../services/compile/compile-targets.ts";
import type { DefinitionWrite, DesiredState, DeviceId } from "../../services/desired-state.ts";
import { readSubmission } from "../../services/documents/documents.ts";
import { findDefinition, someOf } from "../../services/documents/find-definition.ts";
import { propose } from "../../services/ownership/propose.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import { type DesiredNow, desiredNow } from "../devices/current-desired.ts";
import { linksElsewhere } from "./links-elsewhere.ts";
import { literalWarnings, secretKeepers } from "../services/service-secrets.ts";
import { storedDefinition } from "../services/definitions.ts";
import { RefusedError } from "../refused-error.ts";
import { resolveTargets } from "../../services/documents/targets.ts";
import { prunedInstances, withOrigins } from "../../services/documents/origins.ts";
import { providerConfigs } from "./resources/provider-configs.ts";
import { includableServices } from "./resources/retry-options.ts";
import { retryWaiting, waitingWarnings } from "./resources/retry-waiting.ts";
import { waitingDevices } from "../../services/resources/conditions.ts";
import { narrowState, proposeNarrowly } from "./narrow-state.ts";
import type { DefinitionDocument, InstanceDocument } from "../../services/documents/document-types.ts";
import {
  type CompileOptions,
  type InstanceTarget,
  type KnownDefinition,
  prepareInstances,
} from "../../services/compile/prepare-instances.ts";
import { type CompileContext, type CompiledSubmission, orRefuse, refusal, schemasFor } from "./compile-context.ts";

/** Reports all errors of the first stage that has any: syntax; definitions, devices and parameters; rule output; conflicts. */
export async function compilePut(context: CompileContext, submission: SubmissionDocument): Promise<CompiledSubmission> {
  const { definitions, instances: written } = orRefuse(readSubmission(submission.files));
  const errors: Diagnostic[] = [];
  for (const definition of definitions) collect(compileDefinition(definition), errors);
  const store = await desiredNow(context.store);
  const records = await store.devices();
  const instances = written.flatMap((instance) => collect(resolveTargets(instance, records), errors) ?? []);
  const known = await definitionsOf(store, definitions, instances, errors);
  const devices = await targetDevices(store, instances, errors);
  const prepared = collect(prepareInstances(known), errors) ?? [];
  if (errors.length > 0) throw refusal(unique(errors));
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
    orRefuse(await compileInstances(prepared, { ...options, alongside: pruned })),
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
      return orRefuse(propose(read, await schemasFor(context, read), [...changes, ...pruned], writes, elsewhere));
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
  readonly isImported: boolean;
}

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
    } else devices.set(name, { record, isImported: (await store.desiredDevice(record.id)) !== undefined });
  }
  return devices;
}

function refuseNotImported(devices: ReadonlyMap<string, TargetDevice>): void {
  const names = [...devices].flatMap(([name, { isImported }]) => (isImported ? [] : [name]));
  if (names.length === 0) return;
  throw new RefusedError(
    `not imported yet: ${names.join(", ")}. Run: tenure import ${names.join(" ")}`,
    [],
    FailureType.notImported,
  );
}

function collect<T>(result: Result<T>, errors: Diagnostic[]): T | undefined {
  if (result.kind === "ok") return result.value;
  errors.push(...result.diagnostics);
  return undefined;
}

/** An invalid definition is reported again by each of its instances. */
function unique(errors: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...new Map(errors.map((each) => [JSON.stringify(each), each])).values()];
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
