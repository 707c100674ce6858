import type { FastifyInstance, FastifyRequest } from "fastify";
import { randomUUID } from "node:crypto";
import { z } from "zod";
import type { DeviceDetail, DeviceView } from "../contract/api/devices.ts";
import type { DiscoveryDocument } from "../contract/module-documents.ts";
import { workflowId } from "../contract/workflows.ts";
import { deviceScope } from "../graph/device-scope.ts";
import { readFormat } from "../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../graph/journal/device-record.ts";
import type { GraphStore } from "../graph/store.ts";
import { conflict } from "./api-error.ts";
import type { ApiContext } from "./context.ts";
import { addContactRoutes, nameSchema, refuseIdAsName } from "./devices/contact-routes.ts";
import { findDevice, findDevices, listDevices } from "./find-device.ts";
import { plansOf } from "./plan-document.ts";
import { actorOf, parameter, readInput } from "./request.ts";
import { conditionLine, deviceViews } from "./views.ts";
import { addMetadataRoutes } from "./devices/metadata-routes.ts";
import { isSelector } from "../model/device-selector.ts";

const renameSchema = z.strictObject({ name: nameSchema });

export function addDeviceRoutes(app: FastifyInstance, context: ApiContext): void {
  const { store } = context;

  app.get(
    "/v1/devices",
    async (request): Promise<readonly DeviceView[]> => deviceViews(store, await listDevices(store, request.query)),
  );

  app.get("/v1/devices/:device", async (request): Promise<DeviceDetail> => {
    const device = await findDevice(store, parameter(request, "device"));
    return deviceDetail(store, device);
  });

  addContactRoutes(app, context);
  addMetadataRoutes(app, context);

  app.post("/v1/devices/:device/name", async (request): Promise<DeviceView | undefined> => {
    const actor = actorOf(request);
    const { name } = readInput(renameSchema, request.body, "body");
    return rename(context, await findDevice(store, parameter(request, "device")), { name, actor });
  });

  app.post("/v1/devices/:device/pause", (request) => setSelectedState(store, request, "paused"));
  app.post("/v1/devices/:device/resume", (request) => setSelectedState(store, request, "managed"));

  app.delete("/v1/devices/:device", async (request): Promise<DeviceView | undefined> => {
    const actor = actorOf(request);
    const device = await findDevice(store, parameter(request, "device"));
    await refuseInUse(store, device);
    return (await setState(store, [device], { state: "removed", actor }))[0];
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
    "remove these services and end these plans first",
  );
}

/** Plans and contacts that run carry the name along; they end under the one with which they began. */
async function rename(
  { store, temporal }: ApiContext,
  device: DeviceRecord,
  { name, actor }: { readonly name: string; readonly actor: string },
): Promise<DeviceView | undefined> {
  refuseIdAsName(name);
  const plans = await plansOf(store, device);
  if (plans.length > 0) {
    throw conflict(
      "device-in-use",
      `device ${device.name} is in open plan ${plans.join(", ")}`,
      "end these plans first",
    );
  }
  if ((await temporal.state(workflowId.addDevice(device.id)))?.kind === "running")
    throw conflict("busy", `device ${device.name} is being contacted`, "try again when that has ended");
  if (device.name !== name) {
    await store.updateDevice({ id: device.id, set: { name }, actor, key: `${device.id}/name/${randomUUID()}` });
  }
  const after = await store.device(device.id);
  return after === undefined ? undefined : (await deviceViews(store, [after]))[0];
}

/** Answers a name with one device, and a selector with a list. */
async function setSelectedState(
  store: GraphStore,
  request: FastifyRequest,
  state: DeviceRecord["state"],
): Promise<DeviceView | readonly DeviceView[] | undefined> {
  const actor = actorOf(request);
  const selection = parameter(request, "device");
  const views = await setState(store, await findDevices(store, [selection]), { state, actor });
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
