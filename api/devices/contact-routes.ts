/** The routes that contact a device: add, set and probe. Nothing is recorded unless the device answers. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { ContactRequest, ProbeResult } from "../../contract/activities/inventory.ts";
import type { StartedRun } from "../../contract/api/common.ts";
import type { ProbeReport, StartedDevice } from "../../contract/api/devices/views.ts";
import { formatAddress } from "../../contract/device-reference.ts";
import { workflowId } from "../../contract/workflows.ts";
import { deviceAt } from "../../graph/catalog/device-at.ts";
import type { GraphStore } from "../../graph/store.ts";
import { badRequest, conflict, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevice } from "../../server/devices/find-device.ts";
import { isDeviceId, newRunId } from "../../server/new-id.ts";
import { legacyRoute } from "../http/route.ts";
import { changedDeviceRequest, newDeviceRequest } from "../../server/devices/contact/contact-request.ts";
import { uploadOptions } from "./module-upload.ts";
import { settingsSchema } from "../../server/devices/contact/settings-schema.ts";
import { metadataShape } from "./metadata-routes.ts";
import type { AddDeviceInput } from "../../contract/workflows/inventory.ts";

export const nameSchema = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/, "letters, digits, dot, underscore and hyphen, at most 63");
const namedSchema = settingsSchema.extend({ name: nameSchema });
const addSchema = namedSchema.extend(metadataShape);
const setSchema = settingsSchema
  .partial()
  .extend({ removeProviderOptions: z.array(z.string()).optional(), removeModules: z.array(z.string()).optional() });
const probeSchema = namedSchema.partial();

export function addContactRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store, temporal } = context;
  const upload = uploadOptions();

  legacyRoute(app, "POST /v1/devices", {
    role: "admin",
    summary: "Add a device",
    body: addSchema,
    status: 202,
    options: upload,
    handle: async ({ body, actor }): Promise<StartedDevice> => {
      const { name, labels, variables, providerConfigRef, ...settings } = body;
      refuseIdAsName(name);
      if (await isRecorded(store, name))
        throw conflict("name-taken", `device ${name} already exists`, `change it with: tenure device set ${name}`);
      const contact = await newDeviceRequest(context, name, settings);
      await refuseTakenAddress(store, contact);
      return startContact(context, actor, { ...contact, metadata: { labels, variables, providerConfigRef } });
    },
  });

  legacyRoute(app, "POST /v1/devices/:device/settings", {
    role: "admin",
    summary: "Change the connection settings of a device",
    body: setSchema,
    status: 202,
    options: upload,
    handle: async ({ params, body: settings, actor }): Promise<StartedDevice> => {
      const record = await findDevice(store, params.device);
      const contact = await changedDeviceRequest(context, record, settings);
      if (formatAddress(contact.device) !== formatAddress(record)) await refuseTakenAddress(store, contact);
      return startContact(context, actor, contact);
    },
  });

  legacyRoute(app, "POST /v1/probes", {
    role: "admin",
    summary: "Test the connection to a device",
    body: probeSchema,
    status: 202,
    options: upload,
    handle: async ({ body, actor }): Promise<StartedRun & { readonly probe: string }> => {
      const probe = newRunId("contact");
      const input = { ...(await probeRequest(context, body)), submission: probe, actor };
      const run = workflowId.probeDevice(probe);
      await temporal.start({ workflow: "probeDevice", id: run, input, reuse: "once" });
      return { run, probe };
    },
  });

  legacyRoute(app, "GET /v1/probes/:probe", {
    role: "viewer",
    summary: "Get the report of a probe",
    handle: async ({ params }): Promise<ProbeReport> => {
      const run = workflowId.probeDevice(params.probe);
      const state = await temporal.state(run);
      if (state?.kind !== "completed") throw notFound("unknown-run", `there is no completed run ${run}`);
      return JSON.parse(await store.documents.getText((state.result as ProbeResult).report)) as ProbeReport;
    },
  });
}

/** A recorded device is probed with its settings, changed by those of the request. */
async function probeRequest(
  context: RequestContext,
  { name, ...settings }: z.infer<typeof probeSchema>,
): Promise<ContactRequest> {
  if (name !== undefined && (settings.address === undefined || (await isRecorded(context.store, name)))) {
    const record = await findDevice(context.store, name);
    // Empty settings would download all modules again.
    return changedDeviceRequest(context, record, { provider: record.provider, ...settings });
  }
  if (settings.address === undefined || settings.credentials === undefined)
    throw badRequest("give --address and --credentials, or the name of a device");
  return newDeviceRequest(context, name ?? settings.address, settings);
}

async function isRecorded(store: GraphStore, name: string): Promise<boolean> {
  return ((await store.device(name))?.state ?? "removed") !== "removed";
}

export function refuseIdAsName(name: string): void {
  if (isDeviceId(name)) throw badRequest(`${name} looks like a device id; choose another name`);
}

/** Said before the contact; the store refuses it too, for two that are added at once. */
export async function refuseTakenAddress(store: GraphStore, { device }: ContactRequest): Promise<void> {
  const other = deviceAt(await store.devicesAt(device), device, device.id);
  if (other === undefined) return;
  throw conflict(
    "address-taken",
    `device ${other.name} already has the address ${formatAddress(device)}`,
    `use that device, or remove it first: tenure device remove ${other.name}`,
  );
}

async function startContact(
  { temporal }: RequestContext,
  actor: string,
  contact: Omit<AddDeviceInput, "submission" | "actor">,
): Promise<StartedDevice> {
  const { id: device, name } = contact.device;
  const run = workflowId.addDevice(device);
  const input = { ...contact, submission: newRunId("contact"), actor };
  const answer = await temporal.start({ workflow: "addDevice", id: run, input, reuse: "after-close" });
  if (answer.kind === "already-started")
    throw conflict(
      "busy",
      `device ${name} is busy with device add or device set`,
      "try again when that command has finished",
    );
  return { run, device, name };
}
