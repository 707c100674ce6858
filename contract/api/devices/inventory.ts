/** `POST /v1/inventory`: adds and updates devices by name. */
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import type { SetDeviceRequest } from "./requests.ts";

/** Devices of one request that is not a preview. */
export const INVENTORY_BATCH = 100;
/** Membership of an Ansible or Nornir group is the label `group/NAME=true`. */
export const GROUP_LABEL = "group/";

export interface InventoryDevice extends Omit<SetDeviceRequest, "modules">, DeviceMetadata {
  readonly name: string;
}

export interface InventoryRequest extends Pick<SetDeviceRequest, "modules"> {
  readonly devices: readonly InventoryDevice[];
  readonly preview?: boolean | undefined;
  /** Which recorded labels and variables are removed if a device lacks them here. Default: none. */
  readonly replace?: "groups" | "all" | undefined;
  /** From an earlier answer, in place of `modules`. */
  readonly moduleFolder?: string | undefined;
}

export interface InventoryRow {
  readonly action: "add" | "update" | "unchanged" | "failed";
  readonly changes: readonly string[];
  /** Id of the device, if it has to be contacted. */
  readonly contact?: string | undefined;
  readonly error?: { readonly code: string; readonly message: string } | undefined;
}

export interface InventoryAnswer {
  /** In the order of the request. */
  readonly rows: readonly InventoryRow[];
  readonly moduleFolder?: string | undefined;
  /** Contacts the devices; its result is an AddDevicesResult. */
  readonly run?: string | undefined;
}
