/** Instances on all of their targets. What is wrong on many devices is said once. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { compileInstance } from "./compile-instance.ts";
import type { CompileTarget, Yield } from "./yield.ts";
import type { DesiredDevice, DeviceId } from "../desired-state.ts";
import type { DefinitionDocument, InstanceDocument } from "../documents/documents.ts";
import { spellingEntries } from "../documents/parameter-spellings.ts";
import { checkParameters } from "../documents/parameters.ts";
import { withChecks } from "../health/compile-checks.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { type SecretKeeper, sealYields } from "./secret-values.ts";
import type { ReadRules } from "../../plan/device/profile/read-rules.ts";
import { type ResourceOptions, addResources } from "../resources/add-resources.ts";
import { type DeviceResult, byDevice } from "./device-results.ts";

/** A definition, and the digest of its canonical document. */
export interface KnownDefinition {
  readonly definition: DefinitionDocument;
  readonly document: string;
}

export interface PreparedInstance extends KnownDefinition {
  readonly instance: InstanceDocument;
  /** As the definition's JSON Schema completes them. */
  readonly parameters: unknown;
}

/** Instances with their definitions and checked parameters. Errors of all of them, each once. */
export function prepareInstances(
  known: Iterable<readonly [InstanceDocument, KnownDefinition]>,
): Result<readonly PreparedInstance[]> {
  const prepared: PreparedInstance[] = [];
  const errors = new Map<string, Diagnostic>();
  for (const [instance, found] of known) {
    const parameters = checkParameters(found.definition, instance);
    if (parameters.kind === "ok") prepared.push({ instance, ...found, parameters: parameters.value });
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
  /** Called between devices: a long submission must not keep a process from everything else. */
  readonly breathe: () => Promise<void>;
}

/** What the instances of a submission put, compiled on each target. Errors of all of them. */
export async function compileInstances(
  prepared: readonly PreparedInstance[],
  options: CompileOptions,
): Promise<Result<readonly PutInstance[]>> {
  const { targetOf, canonicalText, breathe } = options;
  const changes: PutInstance[] = [];
  const errors: Diagnostic[] = [];
  for (const { instance, definition, document, parameters } of prepared) {
    const targets = instance.targets.flatMap(({ name }) => targetOf(name) ?? []);
    const yields = await compileOnTargets({ definition, instance, parameters }, targets, breathe);
    if (yields.kind === "error") {
      errors.push(...yields.diagnostics);
      continue;
    }
    const spellings =
      (definition.resources && instance.parametersSource && spellingEntries(instance.parametersSource)) ?? [];
    const change: PutInstance = {
      kind: "put",
      name: instance.name,
      definition: { name: definition.name, version: definition.version, document },
      parameters: canonicalText(instance.parametersJson),
      yields: yields.value,
      position: instance.position,
      ...(spellings.length > 0 && { details: { spellings: Object.fromEntries(spellings) } }),
    };
    const checked = withChecks(change, { definition, parameters }, targets);
    if (checked.kind === "ok") changes.push(checked.value);
    else errors.push(...checked.diagnostics);
  }
  return errors.length > 0 ? failure(errors) : addResources(changes, prepared, options);
}

export interface InstanceTarget extends CompileTarget {
  readonly id: DeviceId;
  /** Required if the device has secret leafs. */
  readonly secrets?: SecretKeeper;
  /** They select the model family. Default: every module is managed. */
  readonly readRules?: ReadRules | undefined;
  /** The configuration that resources may refer to. Default: none. */
  readonly desired?: Pick<DesiredDevice, "items" | "links"> | undefined;
}

/** What the instance yields by device; errors name their devices. */
async function compileOnTargets(
  { definition, instance, parameters }: Pick<PreparedInstance, "definition" | "instance" | "parameters">,
  targets: readonly InstanceTarget[],
  breathe: () => Promise<void>,
): Promise<Result<ReadonlyMap<DeviceId, readonly Yield[]>>> {
  const results: DeviceResult<readonly Yield[]>[] = [];
  for (const target of targets) {
    await breathe();
    const clear = compileInstance(definition, instance, parameters, target);
    results.push({
      id: target.id,
      device: target.device,
      result: clear.kind === "ok" ? await sealYields(clear.value, target) : clear,
    });
  }
  return byDevice(results);
}
