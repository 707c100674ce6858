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
import { type CompileOptions, type InstanceTarget, type PreparedInstance, targetFor } from "./prepare-instances.ts";
import { withAllocations } from "../pools/with-allocations.ts";
import type { InstanceDetails } from "../instance-details.ts";
import { hasAny, overParts } from "../nested/parts.ts";
import { usedDefinitions } from "../nested/used-definitions.ts";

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
  for (const each of prepared) {
    const { instance, definition, document } = each;
    const targets = instance.targets
      .flatMap(({ name }) => targetOf(name) ?? [])
      .map((target) => targetFor(instance.name, target, options));
    const yields = await compileOnTargets(each, targets, breathe);
    if (yields.kind === "error") {
      errors.push(...yields.diagnostics);
      continue;
    }
    const details = detailsOf(each);
    const change: PutInstance = {
      kind: "put",
      name: instance.name,
      definition: { name: definition.name, version: definition.version, document },
      parameters: canonicalText(instance.parametersJson),
      yields: yields.value,
      position: instance.position,
      ...(Object.keys(details).length > 0 && { details }),
    };
    const checked = withChecks(change, each, targets);
    if (checked.kind === "ok") changes.push(checked.value);
    else errors.push(...checked.diagnostics);
  }
  return errors.length > 0 ? failure(errors) : addResources(changes, prepared, options);
}

function detailsOf(prepared: PreparedInstance): InstanceDetails {
  const { parametersSource } = prepared.instance;
  const spellings = parametersSource && hasAny(prepared, "resources") ? spellingEntries(parametersSource) : [];
  const documents = usedDefinitions(prepared);
  return {
    ...(spellings.length > 0 && { spellings: Object.fromEntries(spellings) }),
    ...(documents.length > 0 && { documents }),
  };
}

/** What the instance yields by device; errors name their devices. */
async function compileOnTargets(
  prepared: PreparedInstance,
  targets: readonly InstanceTarget[],
  breathe: () => Promise<void>,
): Promise<Result<ReadonlyMap<DeviceId, readonly Yield[]>>> {
  const results: DeviceResult<readonly Yield[]>[] = [];
  for (const target of targets) {
    await breathe();
    const clear = overParts(prepared, target, ({ definition, parameters }) =>
      compileInstance(definition, prepared.instance, parameters, target),
    );
    results.push({
      id: target.id,
      device: target.device,
      result: clear.kind === "ok" ? await sealYields(clear.value, target) : clear,
    });
  }
  return byDevice(results);
}
