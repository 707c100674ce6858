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
  /** Digest of a MetadataChange. The variables of a whole batch would exceed a payload. */
  readonly metadataChange?: string | undefined;
}
export interface AddDeviceResult {
  readonly device: DeviceReference;
  readonly modules: number;
  readonly profile: string;
}

export interface AddDevicesInput extends Pick<AddDeviceInput, "submission" | "actor"> {
  readonly contacts: readonly Omit<AddDeviceInput, "submission" | "actor">[];
}
export interface AddDevicesResult {
  readonly failures: readonly { readonly device: string; readonly code: string; readonly message: string }[];
}
