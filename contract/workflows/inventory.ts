/** Inputs and results of the workflows that contact a device. */
import type { DeviceReference } from "../device-reference.ts";

export interface AddDeviceInput {
  /** Business id of the request; a second delivery is the same request. */
  readonly submission: string;
  readonly device: DeviceReference;
  readonly actor: string;
  /** Digest of a document with module texts by name, for a device that cannot give its schemas. */
  readonly modules: string | undefined;
  /** Digest of the profiles that the owner was given as files. Absent: none. */
  readonly profiles?: string | undefined;
}
export interface AddDeviceResult {
  readonly device: DeviceReference;
  readonly modules: number;
  readonly profile: string;
}
