/** The devices that the instances of a put target. */
import { FailureType } from "../../contract/failure.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { Diagnostic, SourcePosition } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import { acceptsLiteral } from "../../plan/device/secrets/secret-rule.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import type { DesiredState, DeviceId } from "../../services/desired-state.ts";
import { someOf } from "../../services/documents/find-definition.ts";
import { type DesiredNow } from "../devices/current-desired.ts";
import { secretKeepers } from "../services/service-secrets.ts";
import { RefusedError } from "../refused-error.ts";
import type { InstanceDocument } from "../../services/documents/document-types.ts";
import { type InstanceTarget } from "../../services/compile/prepare-instances.ts";
import { type CompileContext } from "./compile-context.ts";

interface TargetDevice {
  readonly record: DeviceRecord;
  readonly isImported: boolean;
}

export async function targetDevices(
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
      const former = (await store.everyDevice()).find(
        (each) => each.name === name && each.decommissionedAt !== undefined,
      )?.decommissionedAt;
      errors.push(
        former !== undefined
          ? decommissionedTarget(name, former, position)
          : {
              code: "unknown-device",
              severity: "error",
              message: `no device ${name}`,
              places: [{ kind: "source", position }],
              expected: someOf(name, [...all.keys()].sort()) ?? "a device from tenure device list",
            },
      );
    } else devices.set(name, { record, isImported: (await store.desiredDevice(record.id)) !== undefined });
  }
  return devices;
}

function decommissionedTarget(name: string, revision: number, position: SourcePosition): Diagnostic {
  return {
    code: "unknown-device",
    severity: "error",
    message: `device ${name} was decommissioned in revision ${String(revision)}`,
    places: [{ kind: "source", position }],
    remedy: "remove it from the targets, or delete the document if it has no other target",
  };
}

export function refuseNotImported(devices: ReadonlyMap<string, TargetDevice>): void {
  const names = [...devices].flatMap(([name, { isImported }]) => (isImported ? [] : [name]));
  if (names.length === 0) return;
  throw new RefusedError(
    `not imported yet: ${names.join(", ")}. Run: tenure import ${names.join(" ")}`,
    [],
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
      isSecret: (node) => context.isSecret(record, node),
      acceptsLiteral: (node) => acceptsLiteral(context.quirksOf?.(record).secrets ?? [], node),
      secrets: keeperOf(record.id),
      readRules: context.profileOf?.(record),
      desired: state.devices.get(record.id),
    };
  };
}
