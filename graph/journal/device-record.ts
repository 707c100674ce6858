/** Journal records of devices. These types are a stored format, so they do not extend workflow payload types. */
import type { ModuleDownloads, ModuleSelection } from "../../contract/module-documents.ts";
import type { Digest } from "../canonical-json.ts";
import type { Labels, Variables } from "../../model/device-metadata.ts";

/** What a person set for a device and what the first contact found. Observed facts are conditions, not part of this. */
export interface DeviceRecord {
  readonly id: string;
  readonly name: string;
  /** Names that it had before, oldest first: old revisions are still asked for by them. Absent: none. */
  readonly formerNames?: readonly string[] | undefined;
  readonly labels?: Labels | undefined;
  readonly variables?: Variables | undefined;
  readonly providerConfigRef?: string | undefined;
  readonly provider: string;
  readonly host: string;
  readonly port: number;
  /** A reference, never a secret. */
  readonly credentials: string;
  readonly hostKey: HostKeySetting;
  readonly ssh?: SshSettings | undefined;
  /** Present: the endpoint is TLS. */
  readonly tls: TlsSettings | undefined;
  /** The profile that the user named. */
  readonly profile: string | undefined;
  /** Profile in use: the one that was named, else the one chosen by what the device announced. */
  readonly chosenProfile: string | undefined;
  /** The text in its announcement for which that was chosen. Absent: a person named it, or nothing announced fits any. */
  readonly profileFor?: string | undefined;
  /** Never set; see `providerConfigRef`. */
  readonly providerConfig: Digest | undefined;
  /** Overrides for the `options` of the profile. */
  readonly providerOptions?: Readonly<Record<string, string>> | undefined;
  /** Overrides for the time-outs of the profile, in seconds. */
  readonly timeouts?: { readonly request?: number; readonly read?: number; readonly commit?: number } | undefined;
  /** The site whose device workers connect to it. */
  readonly site?: string | undefined;
  /** Whether to save after a confirm. Absent: `startup` of the profile decides. */
  readonly save?: boolean | undefined;
  /** Every session is traced. */
  readonly tracing?: boolean | undefined;
  readonly commitClass?: "two-phase" | "self-guarded" | "direct" | "read-only" | undefined;
  readonly moduleSet: Digest | undefined;
  /** Of a CLI device whose dialect has changed: the module set that it had before the first change. */
  readonly firstModuleSet?: Digest | undefined;
  /** Digest of the capabilities that the device advertised with that module set. */
  readonly announcement: Digest | undefined;
  /** Digest of the modules that the user gave with `--yang`. */
  readonly givenModules: Digest | undefined;
  readonly moduleSelection?: ModuleSelection | undefined;
  readonly downloads?: ModuleDownloads | undefined;
  /** Digest of the report of the last discovery. */
  readonly discovery?: Digest | undefined;
  /** `paused` stops writes, not imports or drift checks; `removed` keeps history only and frees the name. */
  readonly state: "managed" | "paused" | "removed";
  /** The revision that took it out of its services and removed it. */
  readonly decommissionedAt?: number | undefined;
  /** The newest revision when it was removed without one. */
  readonly removedAfter?: number | undefined;
}

type HostKeySetting =
  { readonly kind: "pinned"; readonly sha256: string } | { readonly kind: "accept-new" } | { readonly kind: "unknown" };

interface JumpHostSettings {
  readonly host: string;
  readonly port?: number | undefined;
  readonly credentials: string;
  readonly hostKey: HostKeySetting;
  readonly hostKeyType?: string | undefined;
}

interface SshSettings {
  readonly hostKeyType?: string | undefined;
  readonly jumpHosts?: readonly JumpHostSettings[] | undefined;
  readonly legacyAlgorithms?: boolean | undefined;
  readonly useConfig?: boolean | undefined;
}

export interface TlsSettings {
  /** Default: verify. */
  readonly mode?: "verify" | "insecure" | "plaintext" | undefined;
  /** Digests of PEM documents. */
  readonly authority?: Digest | undefined;
  readonly certificate?: Digest | undefined;
  readonly serverName?: string | undefined;
  /** `sha256:` and hex of the peer's certificate. */
  readonly pin?: string | undefined;
}

export interface DeviceEntry {
  /** The labels and variables that this record changes, for the audit log. */
  readonly changes?: string | undefined;
  readonly device: DeviceRecord;
  readonly actor: string;
  readonly key: string;
}
