/** Compares one device of an inventory with its record. Contacts nothing. */
import { isIPv4 } from "node:net";
import type { ContactRequest } from "../../../../contract/activities/inventory.ts";
import {
  type InventoryRequest,
  type SetDeviceRequest,
  inventoryDevice,
} from "../../../../contract/api/devices/requests.ts";
import type { InventoryRow } from "../../../../contract/api/devices/views.ts";
import { formatAddress } from "../../../../contract/device-reference.ts";
import { addressIdentity } from "../../../../graph/catalog/device-at.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import { type DeviceMetadata, type MetadataChange, changedMetadata } from "../../../../model/device-metadata.ts";
import { badRequest, conflict } from "../../../base/request-error.ts";
import { type ContactContext, changedDeviceRequest, newDeviceRequest } from "../contact/contact-request.ts";
import { refuseIdAsName, refuseTakenAddress } from "../contact/contact-device.ts";
import { withCanonicalTls } from "../contact/parse-settings.ts";
import { readInput } from "../../../base/read-input.ts";
import {
  differs,
  forTransport,
  keepingRecorded,
  metadataChanges,
  settingChanges,
  withRemovals,
} from "./device-changes.ts";

export interface RowContext extends ContactContext, Pick<InventoryRequest, "replace" | "moduleFolder"> {
  /** The names and addresses of earlier rows, each with its device. */
  readonly taken: Map<string, string>;
  /** In place of the labels and variables of a row, and of `replace`. The caller has validated them. */
  readonly metadataOf?: ((name: string) => MetadataChange | undefined) | undefined;
}

interface Connection {
  readonly changes: readonly string[];
  readonly contact: ContactRequest;
}

export interface PlannedRow {
  readonly row: InventoryRow;
  readonly record: DeviceRecord | undefined;
  readonly metadata: MetadataChange;
  /** Undefined if no connection setting changes. */
  readonly contact: ContactRequest | undefined;
}

/** Throws RequestError. */
export async function planRow(context: RowContext, given: unknown): Promise<PlannedRow> {
  const { name, labels, variables, providerConfigRef, cliAddress, cliProfile, ...all } = withCanonicalTls(
    readInput(inventoryDevice, given, "body"),
  );
  refuseIdAsName(name);
  const found = await context.store.device(name);
  const record = found?.state === "removed" ? undefined : found;
  const settings = forTransport(withCli(all, { address: cliAddress, profile: cliProfile }, record), record);
  const connection = await (record === undefined ? added(context, name, settings) : updated(context, record, settings));
  await claim(context, connection.contact);
  const metadata =
    context.metadataOf?.(name) ??
    withRemovals({ labels, variables, providerConfigRef } as DeviceMetadata, record ?? {}, context.replace);
  const changes = [...connection.changes, ...metadataChanges(record ?? {}, changedMetadata(record ?? {}, metadata))];
  const contact = connection.changes.length === 0 ? undefined : connection.contact;
  const action = record === undefined ? "add" : changes.length === 0 ? "unchanged" : "update";
  return { row: { action, changes, contact: contact?.device.id }, record, metadata, contact };
}

/** An inventory's CLI connection never moves a device away from its provider or profile. */
function withCli(
  settings: SetDeviceRequest,
  { address, profile }: Pick<SetDeviceRequest, "address" | "profile">,
  record: DeviceRecord | undefined,
): SetDeviceRequest {
  const provider =
    settings.provider ??
    record?.provider ??
    (/^(?:|frr|.*\bcli\b.*)$/u.test(settings.profile ?? "") ? "cli" : undefined);
  if (address === undefined || provider !== "cli") return settings;
  const takesProfile = profile !== undefined && record === undefined && settings.profile === undefined;
  return { ...settings, provider, address, ...(takesProfile && { profile }) };
}

async function added(context: RowContext, name: string, given: SetDeviceRequest): Promise<Connection> {
  const { address = isIPv4(name) ? name : undefined, credentials } = given;
  if (address === undefined)
    throw badRequest("a new device needs an address; to use the names of a CSV file, add --column NAME_HEADER=address");
  const settings = { ...given, address };
  if (credentials === undefined)
    throw badRequest("a new device needs a credentials reference, such as --credentials env:NET");
  const contact = { ...(await newDeviceRequest(context, name, settings)), modules: context.moduleFolder };
  const profile = settings.profile === undefined ? [] : [`profile ${settings.profile}`];
  return { contact, changes: [`address ${address}`, `credentials ${credentials}`, ...profile] };
}

async function updated(context: RowContext, record: DeviceRecord, settings: SetDeviceRequest): Promise<Connection> {
  const contact = await changedDeviceRequest(context, record, keepingRecorded(settings, record));
  const changes = settingChanges(record, contact.device);
  const { moduleFolder: modules = record.givenModules } = context;
  const isSelected = settings.moduleSelection !== undefined && differs(contact.selection, record.moduleSelection);
  if (modules === record.givenModules && !isSelected) return { contact, changes };
  const previous = contact.previous && ({ ...contact.previous, change: isSelected ? "selection" : "folder" } as const);
  return { contact: { ...contact, modules, previous }, changes: [...changes, "YANG modules"] };
}

async function claim({ store, taken }: RowContext, contact: ContactRequest): Promise<void> {
  const { device } = contact;
  if (taken.has(device.name)) throw conflict("name-taken", `${device.name} is listed twice`);
  await refuseTakenAddress(store, contact);
  const other = taken.get(addressIdentity(device));
  if (other !== undefined) throw conflict("address-taken", `${other} has the same address, ${formatAddress(device)}`);
  taken.set(device.name, device.name).set(addressIdentity(device), device.name);
}
