import type { ModuleSelection } from "../../module-documents.ts";
import type { DeviceReference, HostKeyPolicy, TlsReference } from "../../device-reference.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import type { DevicesRequest } from "../common.ts";

export interface ImportRequest extends DevicesRequest {
  readonly mode: "record" | "preview";
  readonly empty: "refuse" | "allow";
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
