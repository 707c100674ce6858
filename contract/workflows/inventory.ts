/** Inputs and results of the workflows that contact a device. */
import type { ContactRequest } from "../activities/inventory.ts";
import type { DeviceReference } from "../device-reference.ts";
import type { DeviceMetadata } from "../../model/device-metadata.ts";

export interface AddDeviceInput extends ContactRequest {
  /** Business id of the request; a second delivery is the same request. */
  readonly submission: string;
  readonly actor: string;
  /** Of a new device. */
  readonly metadata?: DeviceMetadata | undefined;
}
export interface AddDeviceResult {
  readonly device: DeviceReference;
  readonly modules: number;
  readonly profile: string;
}
