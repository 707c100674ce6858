/** Activities that contact a device and keep its record. */
import type { DeviceReference } from "../device-reference.ts";
import type { ModuleDownloads, ModuleSelection } from "../module-documents.ts";
import type { DeviceMetadata } from "../../model/device-metadata.ts";

export interface InventoryControl {
  recordDevice(request: {
    readonly submission: string;
    readonly modules: string | undefined;
    readonly selection?: ModuleSelection | undefined;
    readonly device: DeviceReference;
    readonly actor: string;
    readonly metadata?: DeviceMetadata | undefined;
    readonly metadataChange?: string | undefined;
    /** Profile that a person named; undefined: none was. */
    readonly named: string | undefined;
    /** Profile in use, and the announced text that it was chosen for. */
    readonly profile: string;
    readonly profileFor?: string | undefined;
    readonly discovery?: string | undefined;
    readonly downloads?: ModuleDownloads | undefined;
  }): Promise<void>;
  deviceReference(request: { readonly device: string }): Promise<DeviceReference>;
}

/** The parts of the endpoint that the user left open. The values in the device reference are then placeholders. */
export interface EndpointChoice {
  readonly detectProvider: boolean;
  readonly defaultPort: boolean;
  /** Implied by the SSH or TLS options that were given. */
  readonly transport?: "ssh" | "tls" | undefined;
}

/** A recorded device, as it was before `device set`. */
export interface PreviousContact {
  readonly provider: string;
  readonly profile: string | undefined;
  readonly downloads: ModuleDownloads | undefined;
  readonly announcement?: string | undefined;
  readonly discovery?: string | undefined;
  /** What the command asks for: new downloads, another selection, another folder, or none of them. */
  readonly change: "refresh" | "selection" | "folder" | "none";
}

export interface ContactRequest {
  readonly device: DeviceReference;
  readonly choice?: EndpointChoice | undefined;
  /** Digest of the `--yang` folder. */
  readonly modules: string | undefined;
  readonly selection?: ModuleSelection | undefined;
  /** Digest of the built-in profiles and the user's. */
  readonly profiles?: string | undefined;
  /** Digest of a DownloadIndexDocument. */
  readonly downloadIndex?: string | undefined;
  readonly previous?: PreviousContact | undefined;
  /** The probe ends before the login, and its report is a Fingerprint. */
  readonly onlyFingerprint?: true | undefined;
}

export interface ContactResult {
  readonly device: DeviceReference;
  readonly profile: string;
  /** The announced text that the profile was chosen for. Absent: it was named, or nothing announced fits any. */
  readonly profileFor?: string | undefined;
  readonly modules: number;
  /** Digest of a DiscoveryDocument. */
  readonly discovery?: string;
  readonly downloads?: ModuleDownloads;
}

export interface ProbeResult {
  /** Digest of a ProbeReport. */
  readonly report: string;
}

export interface DeviceContact {
  /** First contact: host key, capabilities, modules. */
  contactDevice(request: ContactRequest): Promise<ContactResult>;
  /** The same, followed by one read. Stores only its report. */
  probeDevice(request: ContactRequest): Promise<ProbeResult>;
}
