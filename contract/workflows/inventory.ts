/** Inputs and results of the workflows that contact a device. */
import type { ContactRequest } from "../activities/inventory.ts";
import type { RunResult } from "../api/devices/run-results.ts";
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
export type AddDeviceResult = RunResult<"device">;

export interface AddDevicesInput extends Pick<AddDeviceInput, "submission" | "actor"> {
  readonly contacts: readonly Omit<AddDeviceInput, "submission" | "actor">[];
}
export type AddDevicesResult = RunResult<"inventory">;
