/** Requests and responses of the device routes. */
import type { ScopeReport } from "../../../plan/device/scope/scope-report.ts";
import type { Discovery, ModuleSelection, ModuleSetDocument } from "../../module-documents.ts";
import type { DeviceReference, HostKeyPolicy, TlsReference } from "../../device-reference.ts";
import type { StartedRun, ConditionLine } from "../common.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";

export interface StartedDevice extends StartedRun {
  readonly device: string;
  readonly name: string;
}
export interface SshRequest {
  /** In connection order; empty: connect directly. */
  readonly jumpHosts?: readonly JumpHostRequest[] | undefined;
  readonly legacyAlgorithms?: boolean | undefined;
  readonly useConfig?: boolean | undefined;
}
export interface JumpHostRequest {
  /** `[USER@]HOST[:PORT]`. The user applies to the default credentials, the SSH agent. */
  readonly address: string;
  readonly credentials?: string | undefined;
  readonly hostKey?: HostKeyPolicy | undefined;
}
export interface TlsRequest extends Pick<TlsReference, "mode" | "serverName" | "pin"> {
  /** Drops the recorded TLS settings first. */
  readonly reset?: boolean | undefined;
  /** PEM. */
  readonly ca?: string | undefined;
  readonly certificate?: string | undefined;
}
export interface DeviceSettings extends Pick<DeviceReference, "providerOptions" | "timeouts" | "save"> {
  /** The site whose workers connect to the device; null removes the pin. */
  readonly site?: string | null | undefined;
  /** `HOST:PORT`, an IPv6 host in brackets; without port the protocol's own. */
  readonly address: string;
  readonly credentials: string;
  readonly provider?: string | undefined;
  readonly profile?: string | undefined;
  readonly hostKey?: HostKeyPolicy | undefined;
  readonly ssh?: SshRequest | undefined;
  readonly tls?: TlsRequest | undefined;
  readonly moduleSelection?: ModuleSelection | undefined;
  /** Module texts, for a device that cannot give its own. */
  readonly modules?: readonly { readonly name: string; readonly text: string }[] | undefined;
}
export interface AddDeviceRequest extends DeviceSettings, DeviceMetadata {
  readonly name: string;
}
export type SetDeviceRequest = { readonly [Name in keyof DeviceSettings]?: DeviceSettings[Name] | undefined } & {
  readonly removeProviderOptions?: readonly string[] | undefined;
  /** Removed from `implement` and `features` of the recorded selection. */
  readonly removeModules?: readonly string[] | undefined;
};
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

export interface DeviceView extends DeviceMetadata {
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
/** What a contact finds. */
export interface ContactView
  extends Pick<DeviceView, "address" | "provider" | "hostKey" | "profile">,
    Pick<DeviceReference, "ssh" | "tls" | "commitClass"> {
  readonly discovery?: Discovery | undefined;
}
export interface ProbeReport extends ContactView {
  readonly discovery: Discovery;
  readonly capabilities: readonly string[];
  readonly modules: readonly (Omit<ModuleSetDocument["modules"][number], "text"> & { readonly source: string })[];
  /** Undefined if there is a problem. */
  readonly scope: ScopeReport | undefined;
  /** Why the configuration cannot be imported. */
  readonly problem: string | undefined;
}
export interface DeviceDetail
  extends DeviceView,
    ContactView,
    Pick<DeviceReference, "providerOptions" | "timeouts" | "save" | "site"> {
  /** What the last read left unmanaged. */
  readonly scope?: ScopeReport | undefined;
  /** The device has not been imported with its present module set. */
  readonly needsImport?: boolean | undefined;
  readonly conditions: readonly ConditionLine[];
  readonly services: readonly string[];
  readonly openPlans: readonly string[];
}
