/** The input of a compilation: instances with checked parameters, their targets and the options. */
import type { DeviceMetadata } from "../../model/device-metadata.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import type { CompileTarget } from "./yield.ts";
import type { DesiredState, DeviceId } from "../desired-state.ts";
import { checkParameters } from "../documents/parameters.ts";
import type { SecretKeeper } from "./secret-values.ts";
import type { ReadRules } from "../../plan/device/profile/read-rules.ts";
import type { DefinitionDocument, InstanceDocument, ProviderConfig } from "../documents/document-types.ts";
import type { Repairs } from "../ownership/apply-changes.ts";
import type { Change } from "../ownership/propose.ts";
import type { PreviousResource } from "../instance-details.ts";
import type { Allocator } from "../pools/allocator.ts";
import { type InputLog, watchedBy } from "../inputs/input-log.ts";
import { type Steps, withoutPauses } from "../../model/steps.ts";
import type { KnownReadings } from "../resources/native/known-readings.ts";
import type { ServiceBridge } from "../resources/stated-bridges.ts";
import { WorkBudget } from "../cost/work-budget.ts";

/** A definition, and the digest of its canonical document. */
export interface KnownDefinition {
  readonly definition: DefinitionDocument;
  readonly document: string;
  /** One for each entry of `definition.nested`. */
  readonly nested?: readonly KnownDefinition[];
}

export interface PreparedInstance extends KnownDefinition {
  readonly instance: InstanceDocument;
  /** As the definition's JSON Schema completes them. */
  readonly parameters: unknown;
  /** Of the parameters. */
  readonly warnings?: readonly Diagnostic[];
  /** The names of all its targets, if `instance` lists only those to compile. */
  readonly allTargets?: readonly string[];
}

/** Instances with their definitions and checked parameters. Errors of all of them, each once. */
export function prepareInstances(
  known: Iterable<readonly [InstanceDocument, KnownDefinition]>,
): Result<readonly PreparedInstance[]> {
  return withoutPauses(prepareInSteps(known));
}

export function* prepareInSteps(
  known: Iterable<readonly [InstanceDocument, KnownDefinition]>,
): Steps<Result<readonly PreparedInstance[]>> {
  const work = new WorkBudget();
  const prepared: PreparedInstance[] = [];
  const errors = new Map<string, Diagnostic>();
  for (const [instance, found] of known) {
    if (work.spent) break;
    yield;
    work.startStretch();
    const parameters = checkParameters(found.definition, instance, work);
    if (parameters.kind === "ok")
      prepared.push({ instance, ...found, parameters: parameters.value, warnings: parameters.warnings });
    // A definition that is wrong is met again at each of its instances.
    else for (const each of parameters.diagnostics) errors.set(JSON.stringify(each), each);
  }
  return errors.size > 0 ? failure([...errors.values()]) : ok(prepared);
}

export interface CompileOptions extends ResourceOptions {
  /** Devices by name; one that is not known yields nothing. */
  readonly targetOf: (name: string) => InstanceTarget | undefined;
  /** Canonical JSON text. */
  readonly canonicalText: (json: unknown) => string;
  /** Called between devices and rounds: a long submission must not keep a process from everything else. */
  readonly breathe: () => Promise<void>;
}

export interface InstanceTarget extends CompileTarget {
  readonly id: DeviceId;
  /** Required if the device has secret leafs. */
  readonly secrets?: SecretKeeper;
  /** They select the model family. Default: every module is managed. */
  readonly readRules?: ReadRules | undefined;
  /** The bridges that its services name. Default: those of `ResourceOptions.services`. */
  readonly bridges?: readonly ServiceBridge[];
  /** Shared by several compilations for this device. */
  readonly readings?: KnownReadings | undefined;
}

export interface ResourceOptions {
  readonly inputLog?: InputLog;
  /** Without it, `allocate()` is an error. */
  readonly allocator?: Allocator;
  readonly providerConfigs?: ReadonlyMap<string, ProviderConfig>;
  /** By service, for those that keep the earlier text of a vendor document. */
  readonly keptConfigs?: ReadonlyMap<string, ReadonlyMap<string, ProviderConfig>> | undefined;
  /** The stored services of the targets. */
  readonly services?: DesiredState["services"];
  /** Changes of the same proposal that are already compiled. */
  readonly alongside?: readonly Change[];
  /** By device id, the resources of each instance's last put. Without them, no item counts as deleted from a list. */
  readonly previous?: ReadonlyMap<string, ReadonlyMap<DeviceId, readonly PreviousResource[]>>;
  /** By service, in place of the target's own test. */
  readonly literalTests?: ReadonlyMap<string, (text: string) => boolean>;
  /** Whether a service gets the `limited` keeper of its targets. Default: none does. */
  readonly limitsSecretRefs?: (service: string) => boolean;
  /** Default: every put repairs. */
  readonly repairs?: Repairs;
  /** Default: the target's present labels and variables. */
  readonly metadataOf?: (target: InstanceTarget) => DeviceMetadata;
}

/** The target as the expressions of one instance see it. */
export function targetFor(service: string, target: InstanceTarget, options: ResourceOptions): InstanceTarget {
  const { inputLog, allocator, metadataOf } = options;
  const own = metadataOf ? { ...target, metadata: metadataOf(target) } : target;
  const acceptsLiteral = options.literalTests?.get(service) ?? target.acceptsLiteral;
  const watched = watchedBy(inputLog, service, withKeeperOf(service, own, options));
  return { ...watched, allocate: allocator?.of(service), acceptsLiteral };
}

export function withKeeperOf(service: string, target: InstanceTarget, options: ResourceOptions): InstanceTarget {
  const secrets = options.limitsSecretRefs?.(service) === true ? target.secrets?.limited?.() : undefined;
  return secrets === undefined ? target : { ...target, secrets };
}
