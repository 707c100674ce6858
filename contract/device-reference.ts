/** What an activity needs to reach a device. Credentials travel as a reference; the worker resolves it. */
import type { CommitClass, WriteRules } from "../plan/device/profile/write-rules.ts";

export type HostKeyPolicy =
  | { readonly kind: "pinned"; readonly sha256: string }
  | { readonly kind: "accept-new" }
  | { readonly kind: "unknown" };

export interface JumpHostReference {
  readonly host: string;
  readonly port?: number | undefined;
  readonly credentials: string;
  readonly hostKey: HostKeyPolicy;
  readonly hostKeyType?: string | undefined;
}

export interface SshReference {
  /** Type of the pinned host key, such as `ssh-ed25519`. */
  readonly hostKeyType?: string | undefined;
  /** Absent: ProxyJump of the worker's SSH configuration applies. */
  readonly jumpHosts?: readonly JumpHostReference[] | undefined;
  readonly legacyAlgorithms?: boolean | undefined;
  /** Whether the worker's SSH configuration and known_hosts apply. */
  readonly useConfig?: boolean | undefined;
  /** During a first contact: the user gave no port. */
  readonly portIsDefault?: boolean | undefined;
}

export interface TlsReference {
  /** Default: verify. */
  readonly mode?: "verify" | "insecure" | "plaintext" | undefined;
  /** Digest of the PEM document with the trusted certificates. */
  readonly authority?: string | undefined;
  /** Digest of the PEM document with the client certificate. Its key is part of the credentials. */
  readonly certificate?: string | undefined;
  readonly serverName?: string | undefined;
  /** `sha256:` and the hex digest of the server's certificate. */
  readonly pin?: string | undefined;
}

export interface DeviceReference {
  /** Immutable id. */
  readonly id: string;
  readonly name: string;
  readonly provider: string;
  readonly host: string;
  readonly port: number;
  /** `env:PREFIX`, `file:PATH`, `command:PATH` or `agent:[USER]`. */
  readonly credentials: string;
  readonly hostKey: HostKeyPolicy;
  readonly ssh?: SshReference | undefined;
  /** Present: the endpoint is TLS, and `hostKey` and `ssh` are unused. */
  readonly tls?: TlsReference | undefined;
  /** Name of a profile, or undefined: chosen by what the device announces. */
  readonly profile: string | undefined;
  /** Overrides for the `options` of the profile. */
  readonly providerOptions?: Readonly<Record<string, string>> | undefined;
  /** In seconds: the device's own time-outs over those of its profile. */
  readonly timeouts?: WriteRules["timeouts"] | undefined;
  /** Only the device workers of this site connect to it. Absent: those without a site. */
  readonly site?: string | undefined;
  /** Whether to save after a confirm. Absent: `startup` of the profile decides. */
  readonly save?: boolean | undefined;
  /** Found by the last `device add` or `device set`. Absent: not recorded. */
  readonly commitClass?: CommitClass | "read-only" | undefined;
  /** Digest of the module set document; undefined before the first contact. */
  readonly moduleSet: string | undefined;
  /** Digest of what the device announced when the module set was fetched. */
  readonly announcement: string | undefined;
  /** Digest of what is known of it: its profile in full, and what it taught. Absent before the first contact. */
  readonly knowledge?: string | undefined;
}

export function formatAddress({ host, port }: Pick<JumpHostReference, "host" | "port">): string {
  return `${host.includes(":") ? `[${host}]` : host}${port === undefined ? "" : `:${String(port)}`}`;
}
