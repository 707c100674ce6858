import { childrenNamed } from "../../../codec/path/short-path.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import type { SecretTest } from "../../../plan/device/secrets/secret-walk.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import type { CacheKind } from "../../base/caches.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";

interface FleetTest {
  /** The store returns the same array until a device changes. */
  readonly devices: readonly DeviceRecord[];
  readonly test: SecretTest;
}

const FLEET_TEST: CacheKind<FleetTest> = { name: "fleet-secret-test", bytes: ({ devices }) => 8 * devices.length };

/** For all present and former devices. */
export async function fleetSecretTest(context: ServerContext): Promise<SecretTest> {
  const { store, caches } = context;
  const devices = await store.devices();
  const known = caches.get(FLEET_TEST, "");
  if (known?.devices === devices) return known.test;
  const tests = [await secretTest(context, devices), await formerSecretTest(context)];
  return caches.set(FLEET_TEST, "", { devices, test: (steps) => tests.some((test) => test(steps)) }).test;
}

/** Devices with the same key have the same secrets. */
export function secretsKey({ moduleSet, provider, chosenProfile, profile }: DeviceRecord): string {
  return JSON.stringify([moduleSet, provider, chosenProfile ?? profile]);
}

/** A node is a secret if it is one on any of the devices. */
export async function secretTest(
  context: Pick<ServerContext, "schemaOf" | "isSecret">,
  devices: readonly DeviceRecord[],
): Promise<SecretTest> {
  const tests: SecretTest[] = [];
  for (const device of new Map(devices.map((each) => [secretsKey(each), each])).values()) {
    if (device.moduleSet === undefined) continue;
    const schema = await context.schemaOf(device.moduleSet);
    tests.push((steps) => nodesAt(schema, steps).some((node) => node !== undefined && context.isSecret(device, node)));
  }
  return (steps) => tests.some((test) => test(steps));
}

/** The secrets of decommissioned devices, which services and history may still hold, if their profile and modules are known. */
export async function formerSecretTest(context: ServerContext): Promise<SecretTest> {
  const former = (await context.store.everyDevice()).filter(
    ({ state, moduleSet }) => state === "removed" && moduleSet !== undefined,
  );
  const tests: (SecretTest | undefined)[] = [];
  for (const device of new Map(former.map((each) => [secretsKey(each), each])).values()) {
    try {
      // Throws here, and not in each later test.
      context.quirksOf(device);
      tests.push(await unlessPruned(secretTest(context, [device])));
    } catch (error) {
      if (!(error instanceof UnknownProfileError)) throw error;
    }
  }
  return (steps) => tests.some((test) => test?.(steps));
}

function nodesAt(schema: Schema, steps: readonly string[]): readonly (DataSchemaNode | undefined)[] {
  return steps.reduce<readonly (DataSchemaNode | undefined)[]>(
    (parents, step) => {
      const colon = step.indexOf(":");
      const name = { qualifier: colon < 0 ? undefined : step.slice(0, colon), name: step.slice(colon + 1) };
      return parents.flatMap((parent) => childrenNamed(schema, parent, name));
    },
    [undefined],
  );
}
