import type { FastifyInstance } from "fastify";
import { randomUUID } from "node:crypto";
import { z } from "zod";
import type { DeviceDetail, DeviceView } from "../../contract/api/devices/views.ts";
import type { DiscoveryDocument } from "../../contract/module-documents.ts";
import { workflowId } from "../../contract/workflows.ts";
import { deviceScope } from "../../server/devices/import/device-scope.ts";
import { readFormat } from "../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { conflict } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { addContactRoutes, nameSchema, refuseIdAsName } from "./contact-routes.ts";
import { findDevice, findDevices, listDevices, selectorQuery } from "../../server/devices/find-device.ts";
import { plansOf } from "../../server/plans/plan-document.ts";
import { legacyRoute } from "../http/route.ts";
import { conditionLine } from "../../server/conditions.ts";
import { deviceViews } from "../../server/devices/device-views.ts";
import { addInventoryRoutes } from "./inventory-routes.ts";
import { addMetadataRoutes } from "./metadata-routes.ts";
import { isSelector } from "../../model/device-selector.ts";

const renameSchema = z.strictObject({ name: nameSchema });

export function addDeviceRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "GET /v1/devices", {
    role: "viewer",
    summary: "List devices",
    query: selectorQuery,
    handle: async ({ query }): Promise<readonly DeviceView[]> => deviceViews(store, await listDevices(store, query)),
  });

  legacyRoute(app, "GET /v1/devices/:device", {
    role: "viewer",
    summary: "Get a device",
    handle: async ({ params }): Promise<DeviceDetail> => {
      const device = await findDevice(store, params.device);
      return deviceDetail(store, device);
    },
  });

  addContactRoutes(app, context);
  addInventoryRoutes(app, context);
  addMetadataRoutes(app, context);

  legacyRoute(app, "POST /v1/devices/:device/name", {
    role: "admin",
    summary: "Rename a device",
    body: renameSchema,
    handle: async ({ params, actor, body: { name } }): Promise<DeviceView | undefined> =>
      rename(context, await findDevice(store, params.device), { name, actor }),
  });

  legacyRoute(app, "POST /v1/devices/:device/pause", {
    role: "operator",
    summary: "Pause writes to a device",
    handle: ({ params, actor }) => setSelectedState(store, params.device, { state: "paused", actor }),
  });
  legacyRoute(app, "POST /v1/devices/:device/resume", {
    role: "operator",
    summary: "Resume writes to a device",
    handle: ({ params, actor }) => setSelectedState(store, params.device, { state: "managed", actor }),
  });

  legacyRoute(app, "DELETE /v1/devices/:device", {
    role: "admin",
    summary: "Remove a device from the inventory",
    handle: async ({ params, actor }): Promise<DeviceView | undefined> => {
      const device = await findDevice(store, params.device);
      await refuseInUse(store, device);
      return (await setState(store, [device], { state: "removed", actor }))[0];
    },
  });
}

async function deviceDetail(store: GraphStore, device: DeviceRecord): Promise<DeviceDetail> {
  const [view] = await deviceViews(store, [device]);
  if (view === undefined) throw new RangeError("one device gives one view");
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const imported = (await store.moduleSets(device.id)).at(0)?.moduleSet;
  return {
    ...view,
    ssh: device.ssh,
    tls: device.tls,
    providerOptions: device.providerOptions,
    timeouts: device.timeouts,
    site: device.site,
    save: device.save,
    commitClass: device.commitClass,
    discovery:
      device.discovery === undefined
        ? undefined
        : await readFormat<DiscoveryDocument>(read, device.discovery, "tenure-discovery/1"),
    scope: await deviceScope(store, device.id),
    needsImport: imported !== device.moduleSet,
    conditions: (await store.conditions({ kind: "device", id: device.id })).map(conditionLine),
    services: await servicesOf(store, device.id),
    openPlans: await plansOf(store, device),
  };
}

async function servicesOf(store: GraphStore, device: string): Promise<readonly string[]> {
  return (await store.services()).filter((service) => service.targets.includes(device)).map((service) => service.name);
}

/** Removal writes nothing to the device and keeps its history; it waits until nobody builds on the device. */
async function refuseInUse(store: GraphStore, device: DeviceRecord): Promise<void> {
  const services = await servicesOf(store, device.id);
  const plans = await plansOf(store, device);
  const reasons = [
    ...(services.length === 0 ? [] : [`targeted by ${services.join(", ")}`]),
    ...(plans.length === 0 ? [] : [`in open plan ${plans.join(", ")}`]),
  ];
  if (reasons.length === 0) return;
  throw conflict(
    "device-in-use",
    `device ${device.name} is ${reasons.join(" and ")}`,
    `first ${[...(services.length === 0 ? [] : ["remove it from the targets of these services"]), ...(plans.length === 0 ? [] : ["finish or withdraw these plans"])].join(", and ")}`,
  );
}

/** Plans and contacts that run carry the name along; they end under the one with which they began. */
async function rename(
  { store, temporal }: RequestContext,
  device: DeviceRecord,
  { name, actor }: { readonly name: string; readonly actor: string },
): Promise<DeviceView | undefined> {
  refuseIdAsName(name);
  const plans = await plansOf(store, device);
  if (plans.length > 0) {
    throw conflict(
      "device-in-use",
      `device ${device.name} is in open plan ${plans.join(", ")}`,
      "first finish or withdraw these plans",
    );
  }
  if ((await temporal.state(workflowId.addDevice(device.id)))?.kind === "running")
    throw conflict(
      "busy",
      `device ${device.name} is busy with device add or device set`,
      "try again when that command has finished",
    );
  if (device.name !== name) {
    await store.updateDevice({ id: device.id, set: { name }, actor, key: `${device.id}/name/${randomUUID()}` });
  }
  const after = await store.device(device.id);
  return after === undefined ? undefined : (await deviceViews(store, [after]))[0];
}

/** Answers a name with one device, and a selector with a list. */
async function setSelectedState(
  store: GraphStore,
  selection: string,
  to: Parameters<typeof setState>[2],
): Promise<DeviceView | readonly DeviceView[] | undefined> {
  const views = await setState(store, await findDevices(store, [selection]), to);
  return isSelector(selection) ? views : views[0];
}

async function setState(
  store: GraphStore,
  devices: readonly DeviceRecord[],
  { state, actor }: { readonly state: DeviceRecord["state"]; readonly actor: string },
): Promise<readonly DeviceView[]> {
  // A key of its own for each request: pausing again after a resume is a new fact.
  for (const { id } of devices.filter((device) => device.state !== state))
    await store.updateDevice({ id, set: { state }, actor, key: `${id}/${state}/${randomUUID()}` });
  return deviceViews(
    store,
    devices.map((device) => ({ ...device, state })),
  );
}
