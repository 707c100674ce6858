/** Requests and responses of the device routes. */
import type { HostKeyPolicy } from "../device-reference.ts";
import type { StartedRun, ConditionLine } from "../api.ts";

export interface StartedDevice extends StartedRun {
  readonly device: string;
  readonly name: string;
}
export interface DeviceSettings {
  /** `HOST:PORT`, an IPv6 host in brackets; without port the protocol's own. */
  readonly address: string;
  readonly credentials: string;
  readonly provider?: string | undefined;
  readonly profile?: string | undefined;
  readonly hostKey?: HostKeyPolicy | undefined;
  /** Module texts, for a device that cannot give its own. */
  readonly modules?: readonly { readonly name: string; readonly text: string }[] | undefined;
}
export interface AddDeviceRequest extends DeviceSettings {
  readonly name: string;
}
export type SetDeviceRequest = Partial<DeviceSettings>;
export type SyncState =
  /** No import yet: there is no desired state to compare with. */
  | { readonly kind: "not-imported" }
  /** Desired state has changed since the device was last compared, or it never was: not known for `desired`. */
  | {
      readonly kind: "unchecked";
      /** Newest revision that wrote the device. */
      readonly desired: number;
      /** What was found of an earlier one. */
      readonly last:
        | { readonly kind: "in-sync" | "drift"; readonly revision: number; readonly since: string }
        | undefined;
    }
  | { readonly kind: "in-sync"; readonly revision: number; readonly since: string }
  | { readonly kind: "drift"; readonly revision: number; readonly since: string; readonly message: string };

export interface DeviceView {
  readonly id: string;
  readonly name: string;
  readonly provider: string;
  readonly address: string;
  readonly credentials: string;
  readonly hostKey: HostKeyPolicy;
  readonly profile: {
    readonly name: string | undefined;
    readonly chosen: "named" | "announced";
    /** The announced text that it was chosen for; undefined where none fits any profile, or it was named. */
    readonly for?: string | undefined;
  };
  readonly moduleSet: string | undefined;
  readonly state: "managed" | "paused" | "removed";
  readonly sync: SyncState;
}
export interface DeviceDetail extends DeviceView {
  readonly conditions: readonly ConditionLine[];
  readonly services: readonly string[];
  readonly openPlans: readonly string[];
}
