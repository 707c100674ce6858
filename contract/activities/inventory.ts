/** Activities that contact a device and keep its record. */
import type { DeviceReference } from "../device-reference.ts";

export interface InventoryControl {
  recordDevice(request: {
    readonly submission: string;
    readonly modules: string | undefined;
    readonly device: DeviceReference;
    readonly actor: string;
    /** Profile that a person named; undefined: none was. */
    readonly named: string | undefined;
    /** Profile in use, and the announced text that it was chosen for. */
    readonly profile: string;
    readonly profileFor?: string | undefined;
  }): Promise<void>;
  deviceReference(request: { readonly device: string }): Promise<DeviceReference>;
}

export interface ContactResult {
  readonly device: DeviceReference;
  readonly profile: string;
  /** The announced text that the profile was chosen for. Absent: it was named, or nothing announced fits any. */
  readonly profileFor?: string;
  readonly modules: number;
}

export interface DeviceContact {
  /** First contact: host key, capabilities, modules. */
  contactDevice(request: {
    readonly device: DeviceReference;
    readonly modules: string | undefined;
    /** Digest of the profiles that the owner was given as files. */
    readonly profiles?: string | undefined;
  }): Promise<ContactResult>;
}
