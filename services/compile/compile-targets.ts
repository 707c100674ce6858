/** Instances on all of their targets. What is wrong on many devices is said once. */
import { type Diagnostic, type Result, failure } from "../../model/diagnostic.ts";
import { compileInstance } from "./compile-instance.ts";
import type { Yield } from "./yield.ts";
import type { DeviceId } from "../desired-state.ts";
import { spellingEntries } from "../documents/parameter-spellings.ts";
import { withChecks } from "../health/compile-checks.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { sealYields } from "./secret-values.ts";
import { addResources } from "../resources/add-resources.ts";
import { type DeviceResult, byDevice } from "./device-results.ts";
import type { CompileOptions, InstanceTarget, PreparedInstance } from "./prepare-instances.ts";
import { withAllocations } from "../pools/with-allocations.ts";
import { watchedBy } from "../inputs/input-log.ts";

/** What the instances of a submission put, compiled on each target. Errors of all of them. */
export function compileInstances(
  prepared: readonly PreparedInstance[],
  options: CompileOptions,
): Promise<Result<readonly PutInstance[]>> {
  return withAllocations(prepared, options.allocator, (ordered) => compileInOrder(ordered, options));
}

async function compileInOrder(
  prepared: readonly PreparedInstance[],
  options: CompileOptions,
): Promise<Result<readonly PutInstance[]>> {
  const { targetOf, canonicalText, breathe } = options;
  const changes: PutInstance[] = [];
  const errors: Diagnostic[] = [];
  for (const { instance, definition, document, parameters } of prepared) {
    const targets = instance.targets
      .flatMap(({ name }) => targetOf(name) ?? [])
      .map((target) => ({
        ...watchedBy(options.inputLog, instance.name, target),
        allocate: options.allocator?.of(instance.name),
      }));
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
