/** The devices that the instances of a put target. */
import { hasSecretRule } from "../../../plan/device/secrets/secret-rule.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { selects } from "../../../model/device-selector.ts";
import { type Diagnostic, type SourcePosition, sourceError } from "../../../model/diagnostic.ts";
import type { Target } from "../../../services/documents/targets.ts";
import { Inventory } from "../../../services/inputs/inventory.ts";
import type { Schema } from "../../../model/schema.ts";
import { CompileBudget } from "../../../services/compile/compile-budget.ts";
import type { DesiredState, DeviceId } from "../../../services/desired-state.ts";
import { someOf } from "../../../services/documents/find-definition.ts";
import { type DesiredNow } from "../../inventory/devices/current-desired.ts";
import { secretKeepers } from "../services/service-secrets.ts";
import { refusedUntil } from "../../base/refused-error.ts";
import type { InstanceDocument } from "../../../services/documents/document-types.ts";
import { type InstanceTarget } from "../../../services/compile/prepare-instances.ts";
import { type CompileContext } from "../../inventory/compile-context.ts";

export async function unknownTargets(
  store: DesiredNow,
  instances: readonly InstanceDocument[],
): Promise<readonly Diagnostic[]> {
  const names = new Set((await store.devices()).map(({ name }) => name));
  const unknown = instances.flatMap(({ targets }) => targets).filter(({ name }) => !names.has(name));
  const former = unknown.length === 0 ? [] : await decommissioned(store);
  return unknown.map(({ name, position }): Diagnostic => {
    const device = former.find((each) => each.name === name);
    if (device !== undefined) return decommissionedTarget(device, position);
    const expected = someOf(name, [...names].sort()) ?? "a device from tenure device list";
    return { ...sourceError("unknown-device", `no device ${name}`, position), expected };
  });
}

/** The latest first. */
async function decommissioned(store: Pick<DesiredNow, "everyDevice">): Promise<readonly DeviceRecord[]> {
  return (await store.everyDevice())
    .filter(({ decommissionedAt }) => decommissionedAt !== undefined)
    .sort((a, b) => (b.decommissionedAt ?? 0) - (a.decommissionedAt ?? 0));
}

function decommissionedTarget({ name, decommissionedAt = 0 }: DeviceRecord, position: SourcePosition): Diagnostic {
  return {
    ...sourceError("unknown-device", `device ${name} was decommissioned in revision ${decommissionedAt}`, position),
    remedy: "remove it from the targets, or delete the document if it has no other target",
  };
}

/**
 * Leaves out the targets that mean only devices from which the instance was taken by decommissioning them, and the
 * instances that ended so. A document that newly names such a device, or leaves a stored service no other, stays an error.
 */
export async function withoutDecommissioned(
  history: GraphStore,
  instances: readonly InstanceDocument[],
  stored: ReadonlyMap<string, unknown>,
): Promise<{ readonly instances: readonly InstanceDocument[]; readonly warnings: readonly Diagnostic[] }> {
  const former = await decommissioned(history);
  if (former.length === 0) return { instances, warnings: [] };
  const inventory = new Inventory(await history.devices());
  const warnings: Diagnostic[] = [];
  const remaining: InstanceDocument[] = [];
  for (const instance of instances) {
    const targets: Target[] = [];
    const names = [instance.name, instance.renamedFrom?.name ?? instance.name];
    for (const target of instance.targets) {
      const gone =
        inventory.resolve(target.name, []).length > 0 ? [] : former.filter((each) => selects(target.name, each));
      const device = await firstTargeted(history, gone, names);
      if (device === undefined) targets.push(target);
      else warnings.push({ ...decommissionedTarget(device, target.position), severity: "warning" });
    }
    if (targets.length > 0) remaining.push({ ...instance, targets });
    else if (names.some((name) => stored.has(name))) remaining.push(instance);
  }
  return { instances: remaining, warnings };
}

/** The first of the devices that one of the services targeted until it was decommissioned, or may have. */
async function firstTargeted(
  history: GraphStore,
  devices: readonly DeviceRecord[],
  names: readonly string[],
): Promise<DeviceRecord | undefined> {
  for (const device of devices) {
    const revision = (device.decommissionedAt ?? 1) - 1;
    if (revision < ((await history.prunedAt())?.revision ?? 0)) return device;
    for (const name of new Set(names)) {
      const then = await history.service(name, { revision });
      // It may have been renamed since.
      const known = then ?? (await history.service(name));
      if (then ? then.targets.includes(device.id) : known !== undefined) return device;
    }
  }
  return undefined;
}

export function refuseNotImported(instances: readonly InstanceDocument[], isImported: (name: string) => boolean): void {
  const all = new Set(instances.flatMap(({ targets }) => targets.map(({ name }) => name)));
  const names = [...all].filter((name) => !isImported(name));
  if (names.length === 0) return;
  throw refusedUntil(
    `tenure import ${names.join(" ")}`,
    `not imported yet: ${names.join(", ")}`,
    FailureType.notImported,
  );
}

export function targetFinder(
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
      isSecret: (node, text) => context.isSecret(record, node, text),
      // Stored services keep their literals. A put narrows this for the documents that it submits.
      acceptsLiteral: () => true,
      isGuessed: (node) => !hasSecretRule(context.profileOf?.(record).quirks.secrets ?? [], node),
      secrets: keeperOf(record.id),
      readRules: context.profileOf?.(record),
      desired: state.devices.get(record.id),
    };
  };
}
