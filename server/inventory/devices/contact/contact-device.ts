/** Adds, changes and probes a device. Nothing is recorded unless the device replies. */
import type { ContactRequest, ProbeResult } from "../../../../contract/activities/inventory.ts";
import type { AddDeviceRequest, ProbeRequest, SetDeviceRequest } from "../../../../contract/api/devices/requests.ts";
import type { Fingerprint, ProbeReport, StartedDevice, StartedProbe } from "../../../../contract/api/devices/views.ts";
import { formatAddress } from "../../../../contract/device-reference.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import type { AddDeviceInput } from "../../../../contract/workflows/inventory.ts";
import { deviceAt } from "../../../../graph/catalog/device-at.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { DeviceMetadata } from "../../../../model/device-metadata.ts";
import { isDeviceId, newRunId } from "../../../base/new-id.ts";
import type { RequestContext } from "../../request-context.ts";
import { type RequestError, badRequest, conflict, notFound } from "../../../base/request-error.ts";
import { findDevice } from "../find-device.ts";
import { changedDeviceRequest, newDeviceRequest } from "./contact-request.ts";
import { withCanonicalTls } from "./parse-settings.ts";

export async function addDevice(
  context: RequestContext,
  request: AddDeviceRequest,
  actor: string,
): Promise<StartedDevice> {
  return startContact(context, actor, await firstContact(context, request));
}

/** The step before `addDevice`, for a person who confirms the key. It refuses what that would refuse. */
export async function startFingerprint(
  context: RequestContext,
  request: AddDeviceRequest,
  actor: string,
): Promise<StartedProbe> {
  return startProbe(context, actor, { ...(await firstContact(context, request)), onlyFingerprint: true });
}

async function firstContact(
  context: RequestContext,
  request: AddDeviceRequest,
): Promise<Omit<AddDeviceInput, "submission" | "actor">> {
  const { name, labels, variables, providerConfigRef, ...settings } = withCanonicalTls(request);
  refuseIdAsName(name);
  if (await isRecorded(context.store, name))
    throw conflict("name-taken", `device ${name} already exists`, `change it with: tenure device set ${name}`);
  const contact = await newDeviceRequest(context, name, settings);
  await refuseTakenAddress(context.store, contact);
  return { ...contact, metadata: { labels, variables, providerConfigRef } as DeviceMetadata };
}

export async function setDevice(
  context: RequestContext,
  device: string,
  request: SetDeviceRequest,
  actor: string,
): Promise<StartedDevice> {
  const settings = withCanonicalTls(request);
  const record = await findDevice(context.store, device);
  const contact = await changedDeviceRequest(context, record, settings);
  if (formatAddress(contact.device) !== formatAddress(record)) await refuseTakenAddress(context.store, contact);
  return startContact(context, actor, contact);
}

export async function probeDevice(
  context: RequestContext,
  request: ProbeRequest,
  actor: string,
): Promise<StartedProbe> {
  return startProbe(context, actor, await probeContact(context, withCanonicalTls(request)));
}

async function startProbe(context: RequestContext, actor: string, contact: ContactRequest): Promise<StartedProbe> {
  const probe = newRunId("contact");
  const input = { ...contact, submission: probe, actor };
  const run = workflowId.probeDevice(probe);
  await context.temporal.start({ workflow: "probeDevice", id: run, input, reuse: "once" });
  return { run, probe };
}

export async function probeReport(context: RequestContext, probe: string): Promise<ProbeReport> {
  const report = await storedReport(context, probe);
  if ("fingerprint" in report) throw notFound("unknown-run", `probe ${probe} read only a fingerprint`);
  return report;
}

export async function probedFingerprint(context: RequestContext, probe: string): Promise<Fingerprint> {
  const report = await storedReport(context, probe);
  if ("fingerprint" in report) return report;
  throw notFound("unknown-run", `probe ${probe} was not started for a fingerprint`);
}

async function storedReport({ store, temporal }: RequestContext, probe: string): Promise<ProbeReport | Fingerprint> {
  const run = workflowId.probeDevice(probe);
  const state = await temporal.state(run);
  if (state?.kind !== "completed") throw notFound("unknown-run", `there is no completed run ${run}`);
  return JSON.parse(await store.documents.getText((state.result as ProbeResult).report)) as ProbeReport | Fingerprint;
}

/** A recorded device is probed with its settings, changed by those of the request. */
async function probeContact(context: RequestContext, { name, ...settings }: ProbeRequest): Promise<ContactRequest> {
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

/** Checked before the contact. The store checks again, for two devices that are added at once. */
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
  const { kind } = await temporal.start({ workflow: "addDevice", id: run, input, reuse: "after-close" });
  if (kind === "already-started") throw contactRunning(name);
  return { run, device, name };
}

export function contactRunning(name: string): RequestError {
  return conflict(
    "busy",
    `device ${name} is busy with device add or device set`,
    "try again when that command has finished",
  );
}
