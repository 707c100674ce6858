import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import type { DiscoveryDocument } from "../../../contract/module-documents.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { conditionLine } from "../../base/conditions.ts";
import { planScope } from "../../base/stored/plan-scope.ts";
import { planParts, unlessPruned } from "../../base/stored/stored-plan.ts";
import { OPEN_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { deviceView } from "../../inventory/devices/device-views.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { coverageOf } from "../../inventory/devices/test-coverage.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { lacksTest } from "../../delivery/plans/planning/cli-refusals.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import { runningState } from "../../inventory/running/versions.ts";

export async function deviceDetail(context: ServerContext, idOrName: string): Promise<DeviceDetail> {
  const { store } = context;
  const device = await findDevice(store, idOrName);
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const imported = (await store.moduleSets(device.id)).at(0)?.moduleSet;
  const coverage = await coverageOf(store, device, device.commitClass);
  return {
    ...(await deviceView(store, device)),
    ssh: device.ssh,
    tls: device.tls,
    providerOptions: device.providerOptions,
    timeouts: device.timeouts,
    site: device.site,
    save: device.save,
    tracing: device.tracing,
    commitClass: device.commitClass,
    coveredBy: coverage.kind === "covered" ? coverage.by : undefined,
    needsTest: (await lacksTest(context, device)) || undefined,
    discovery:
      device.discovery === undefined
        ? undefined
        : await readFormat<DiscoveryDocument>(read, device.discovery, "tenure-discovery/1"),
    scope: await deviceScope(store, device.id),
    needsImport: imported !== device.moduleSet,
    conditions: (await store.conditions({ kind: "device", id: device.id })).map(conditionLine),
    services: await servicesOf(store, device.id),
    openPlans: await plansOf(store, device),
    running: await runningState(store, device).catch((error: unknown) => {
      if (isLostDocument(error)) return undefined;
      throw error;
    }),
  };
}

export async function servicesOf(store: GraphStore, device: string): Promise<readonly string[]> {
  return (await store.services()).filter((service) => service.targets.includes(device)).map((service) => service.name);
}

/** Ids of the open plans that have the device in their scope. */
export async function plansOf(store: GraphStore, { id }: DeviceRecord): Promise<readonly string[]> {
  const found: string[] = [];
  for (const { plan } of await store.plans(OPEN_PLAN_STATES)) {
    // Without the secrets key, a body may be unreadable.
    const parts =
      (await unlessPruned(planParts(store, plan))) ?? (await planParts(store, { ...plan, body: undefined }));
    if (parts !== undefined && planScope(parts).some(({ device }) => device === id)) found.push(plan.plan);
  }
  return found;
}
