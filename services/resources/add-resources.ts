/** The second pass of a compile: adds what resources yield to instances whose rules are compiled. */
import { compareText } from "../../model/compare-text.ts";
import { type Diagnostic, type Result, allOk, failure, mapOk } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { GENERIC_FAMILY } from "../../resources/families.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { type DeviceResult, byDevice, mergedDiagnostics } from "../compile/device-results.ts";
import { sealYields } from "../compile/secret-values.ts";
import type { Yield } from "../compile/yield.ts";
import type { DeviceId } from "../desired-state.ts";
import type { DeviceResources } from "../instance-details.ts";
import type { Change, PutInstance } from "../ownership/propose.ts";
import { waitingDevices } from "./conditions.ts";
import { familyFor } from "./device-family.ts";
import { distinctYields, mapDevice } from "./device-resources.ts";
import { expandResources } from "./expand-resources.ts";
import { mappingVersions } from "./mapping-versions.ts";
import type { ExpandedResource, ResourceEdit } from "./resource-edit.ts";
import { replacedCommunities } from "./restricted-communities.ts";
import { storedBridges } from "./stated-bridges.ts";
import { withTargetWarnings } from "./target-differences.ts";
import { fieldError } from "./resource-spec.ts";
import { type MappedResource, resourceError } from "./resource-yields.ts";
import {
  type CompileOptions,
  type InstanceTarget,
  type PreparedInstance,
  type ResourceOptions,
  targetFor,
  withKeeperOf,
} from "../compile/prepare-instances.ts";
import { providerConfigNames } from "./provider-config.ts";
import { inChain } from "../nested/chain.ts";
import { hasAny } from "../nested/parts.ts";
import { withPauses } from "../../model/steps.ts";
import { workingOn } from "../../model/error-subject.ts";

interface InstanceOnDevice {
  readonly service: string;
  readonly yields: readonly Yield[];
  readonly edits: readonly ResourceEdit[];
  readonly record: DeviceResources;
  /** By the name of the device. */
  readonly unaskedWaits: readonly [string, readonly Diagnostic[]];
}

export async function addResources(
  puts: readonly PutInstance[],
  prepared: readonly PreparedInstance[],
  options: CompileOptions,
): Promise<Result<readonly PutInstance[]>> {
  const results: DeviceResult<readonly InstanceOnDevice[]>[] = [];
  const placed = await expandInOrder(prepared, options);
  const changes = [...(options.alongside ?? []), ...puts];
  for (const [name, instances] of grouped(placed, (each) => each.name)) {
    await options.breathe();
    const target = options.targetOf(name);
    if (target === undefined) continue;
    const expanded = allOk(instances.map(({ resources }) => resources));
    const subject = { services: instances.map(({ service }) => service), devices: [name] };
    const compiled = await workingOn(subject, () =>
      expanded.kind === "ok" ? compileDevice(expanded.value.flat(), changes, target, options) : expanded,
    );
    results.push({ id: target.id, device: name, result: compiled });
  }
  return mapOk(byDevice(results), (devices) => {
    const byService = grouped([...devices.values()].flat(), ({ service }) => service);
    const warned = grouped(
      placed.filter(({ warnings }) => warnings.length > 0),
      ({ service }) => service,
    );
    return puts.map((put) => withWarnings(withResources(put, byService.get(put.name) ?? []), warned.get(put.name)));
  });
}

interface PlacedResources {
  /** The device's name. */
  readonly name: string;
  readonly service: string;
  readonly resources: Result<readonly ExpandedResource[]>;
  readonly warnings: readonly Diagnostic[];
}

function withWarnings(put: PutInstance, placed: readonly PlacedResources[] | undefined): PutInstance {
  if (placed === undefined) return put;
  const merged = mergedDiagnostics(placed.map(({ name, warnings }) => [name, warnings]));
  return { ...put, warnings: [...(put.warnings ?? []), ...merged] };
}

/** Instance by instance, because that is the order in which they allocate. */
async function expandInOrder(
  prepared: readonly PreparedInstance[],
  options: CompileOptions,
): Promise<readonly PlacedResources[]> {
  const { targetOf, breathe } = options;
  const placed: PlacedResources[] = [];
  for (const each of prepared.filter((one) => hasAny(one, "resources"))) {
    const service = each.instance.name;
    for (const target of each.instance.targets.flatMap(({ name }) => targetOf(name) ?? [])) {
      const warnings: Diagnostic[] = [];
      const steps = expandResources(each, targetFor(service, target, options), warnings);
      const subject = { services: [service], devices: [target.device] };
      const resources = await workingOn(subject, () => withPauses(steps, breathe));
      placed.push({ name: target.device, service, resources, warnings });
    }
  }
  return placed;
}

async function compileDevice(
  resources: readonly ExpandedResource[],
  changes: readonly Change[],
  target: InstanceTarget,
  options: ResourceOptions,
): Promise<Result<readonly InstanceOnDevice[]>> {
  const { providerConfigs = new Map(), keptConfigs, inputLog, previous: lastPuts, repairs, services } = options;
  const { id: device, schema, readRules, desired = { items: new Map(), links: [] } } = target;
  const family = familyFor(schema, readRules) ?? GENERIC_FAMILY;
  const unmappable = family === GENERIC_FAMILY ? resources.find(({ rule }) => rule.kind !== NATIVE) : undefined;
  if (unmappable !== undefined) return noFamily(unmappable);
  const replaced = replacedOn(device, changes);
  const previous = new Map([...replaced.keys()].map((service) => [service, lastPuts?.get(service)?.get(device) ?? []]));
  const isRepaired = (service: string): boolean => repairs === undefined || repairs(service, device) !== undefined;
  const bridges = target.bridges ?? (services === undefined ? [] : storedBridges(services, device));
  const mapped = mapDevice(
    { resources, replaced, previous, isRepaired, desired, bridges },
    { target, family, providerConfigs, keptConfigs, readings: target.readings },
  );
  if (mapped.kind === "error") return mapped;
  const byService = grouped(mapped.value, ({ service }) => service);
  const summaries = new Map(mapped.value.map(({ resource, summary }) => [resource, summary]));
  const results: Result<InstanceOnDevice>[] = [];
  for (const [service, own] of grouped(resources, (each) => each.service)) {
    const choice = { family: family.name, providerConfigRef: target.metadata?.providerConfigRef };
    for (const name of own.flatMap(({ rule }) => providerConfigNames(rule, choice)))
      inputLog?.on(service, target).vendorDocuments.add(name);
    const parts = byService.get(service) ?? [];
    const preconditions = parts.flatMap((each) => each.preconditions);
    const waits = preconditions.length > 0;
    const held = waits ? (previous.get(service) ?? []) : [];
    const kinds = own.map(({ summary }) => summary.kind);
    const record = {
      device,
      family: family.name,
      ...mappingVersions(family, kinds),
      resources: own.map((each) => summaries.get(each) ?? each.summary),
      ...(waits && { preconditions }),
      ...(held.length > 0 && { previous: held }),
    };
    const ready = waits ? [] : parts;
    const edits = ready.flatMap(({ edit, yields }) => (edit ? { ...edit, yields } : []));
    const sealed = await sealYields(
      distinctYields(ready.flatMap(({ yields }) => yields)),
      withKeeperOf(service, target, options),
    );
    const refusals = sealed.kind === "ok" ? replacedCommunities(ready, sealed.value, desired, isRepaired(service)) : [];
    if (refusals.length > 0) return failure(refusals);
    const unaskedWaits = [target.device, parts.flatMap(waitErrors)] as const;
    results.push(mapOk(sealed, (yields) => ({ service, yields, edits, record, unaskedWaits })));
  }
  return allOk(results);
}

function waitErrors({ resource, preconditions }: MappedResource): readonly Diagnostic[] {
  const remedy =
    "correct the name, or put the missing configuration too. To send it with a later put, add wait: true beside spec";
  return (resource.rule.wait === true ? [] : preconditions).map(({ field, position, message }) => ({
    ...fieldError("FailedPrecondition", field, position, message),
    remedy,
  }));
}

function noFamily(resource: ExpandedResource): Result<never> {
  const message = "the device's managed modules are of no model family; use a Native resource or a template";
  return inChain(
    failure([resourceError(resource, { reason: "CapabilityMissing", field: "", message })]),
    resource.chain,
  );
}

function replacedOn(device: DeviceId, changes: readonly Change[]): ReadonlyMap<string, readonly Yield[]> {
  const replaced = new Map<string, readonly Yield[]>();
  for (const change of changes) {
    if (change.kind === "remove") replaced.set(change.name, []);
    else if (change.waitingOn?.has(device) !== true) replaced.set(change.name, change.yields.get(device) ?? []);
  }
  return replaced;
}

function withResources(put: PutInstance, devices: readonly InstanceOnDevice[]): PutInstance {
  if (devices.length === 0) return put;
  const resources = devices.map(({ record }) => record).sort((a, b) => compareText(a.device, b.device));
  const waitingOn = new Set(waitingDevices({ details: { resources } }));
  const yields = new Map(put.yields);
  for (const {
    record: { device },
    yields: own,
  } of devices)
    yields.set(device, waitingOn.has(device) ? [] : [...(yields.get(device) ?? []), ...own]);
  const edits = withTargetWarnings(new Map(devices.map((each) => [each.record.device, each.edits])));
  const unaskedWaits = mergedDiagnostics(devices.map((each) => each.unaskedWaits));
  return { ...put, yields, edits, waitingOn, unaskedWaits, details: { ...put.details, resources } };
}
