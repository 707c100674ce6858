/**
 * What a device can do, as small interfaces found at run time. A connection carries exactly the capabilities that the
 * device at its other end offers; nobody asks for a vendor or a protocol. A missing one is a condition with its name.
 */
import type { ZodType } from "zod";
import { ProviderError, ProviderErrorCode } from "./error.ts";
import type { Port, SessionRoute } from "../plan/cli/access/session-route.ts";
import type { AccessRules } from "../plan/device/profile/cli-access.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";
import type { TraceListener } from "../model/trace.ts";

export interface ChosenProfile {
  readonly profile: DeviceProfile;
  /** The text in the announcement that it was chosen for; undefined where nothing announced fits any profile. */
  readonly announced: string | undefined;
}

/**
 * The profile with the longest text in the announcement, the first of equal ones. A user's profile outranks every built-in one. If none
 * matches, the provider's general profile.
 */
export function chooseProfile(
  { profiles: builtIn }: Pick<Provider, "profiles">,
  given: readonly DeviceProfile[],
  announcement: readonly string[],
): ChosenProfile {
  const own = given.filter((profile) => profile.builtIn !== true);
  return (
    longestMatch(own, announcement) ??
    longestMatch([...given, ...builtIn], announcement) ?? { profile: builtIn[0], announced: undefined }
  );
}

function longestMatch(profiles: readonly DeviceProfile[], announcement: readonly string[]): ChosenProfile | undefined {
  let best: ChosenProfile | undefined;
  for (const profile of profiles) {
    for (const text of profile.announces) {
      if (text.length > (best?.announced ?? "").length && announcement.some((line) => line.includes(text)))
        best = { profile, announced: text };
    }
  }
  return best;
}

/** Keeps a rejected secret from being sent to many devices. The caller learns of a rejection from the session's error. */
export interface LoginGate {
  /** Awaited before connecting to a peer that many sessions share. It may `enter` early. */
  approach(): Promise<void>;
  /** Awaited once the peer has answered, so that a dead one delays no other. If it rejects, the secret is not sent. */
  enter(): Promise<void>;
  /** Called as early as a reply proves it, because other logins wait. */
  accepted(): void;
  /** The request that will prove it is being sent, and may take long. */
  proving(): void;
}

/** Resolved credentials. They live in memory only and never enter a message, an error or a log. */
export interface Credentials {
  /** Empty if the reference names none, as for a token or a client certificate. */
  readonly username: string;
  /** The password of a CLI's privileged mode. */
  readonly enable?: string;
  readonly gate?: LoginGate;
  readonly enableGate?: LoginGate;
  readonly proof:
    | { readonly kind: "password"; readonly password: string }
    /** An SSH key in PEM or OpenSSH format. */
    | { readonly kind: "private-key"; readonly privateKey: string; readonly passphrase?: string }
    /** The identity files of the SSH configuration, then the keys of the SSH agent on this socket. */
    | { readonly kind: "agent"; readonly socket: string | undefined }
    /** A bearer token. */
    | { readonly kind: "token"; readonly token: string }
    /** The client certificate of the TLS endpoint is the only proof. */
    | { readonly kind: "certificate" };
}

/** Fingerprints have OpenSSH's form: `SHA256:` and unpadded base64. */
export type HostKeyCheck =
  /** `type`, such as `ssh-ed25519`, is requested first. */
  | { readonly kind: "pinned"; readonly sha256: string; readonly type?: string | undefined }
  /** Trust on first use. `onAccept` runs before any credential is sent; if it throws, the key is refused. */
  | { readonly kind: "accept-new"; readonly onAccept?: (sha256: string) => void }
  /** Accepts only a key from known_hosts. */
  | { readonly kind: "refuse-unknown" };

export interface JumpHost {
  readonly host: string;
  readonly port?: number | undefined;
  readonly credentials: Credentials;
  readonly hostKey: HostKeyCheck;
}

export interface SshEndpoint {
  readonly kind: "ssh";
  readonly host: string;
  readonly port: number;
  /** The user gave no port, so Port of the SSH configuration applies. */
  readonly portIsDefault?: boolean | undefined;
  readonly hostKey: HostKeyCheck;
  /** In connection order. Absent: ProxyJump of the SSH configuration applies. */
  readonly jumpHosts?: readonly JumpHost[] | undefined;
  /** Also offer SHA-1 key exchanges, CBC ciphers and DSA host keys. */
  readonly legacyAlgorithms?: boolean | undefined;
  /** Where OpenSSH's client files are. Absent: none is read. */
  readonly openSsh?: OpenSshFiles | undefined;
}

export interface OpenSshFiles {
  readonly home: string;
  /** Default: `.ssh/config` in `home`. */
  readonly configFile?: string | undefined;
  readonly agentSocket?: string | undefined;
}

export interface TlsEndpoint {
  readonly kind: "tls";
  readonly host: string;
  readonly port: number;
  /** `insecure` encrypts without verifying the server; `plaintext` uses no TLS at all. */
  readonly mode: "verify" | "insecure" | "plaintext";
  /** PEM certificates that replace the system's trust store. */
  readonly ca?: string | undefined;
  /** The name to send and verify, instead of `host`. */
  readonly serverName?: string | undefined;
  /**
   * `sha256:` and the lower-case hex digest of the server's DER certificate. Without `ca` it replaces the checks of
   * chain and name; with `ca` all apply.
   */
  readonly pin?: string | undefined;
  /** PEM. Can be combined with a password or a token. */
  readonly client?: { readonly certificate: string; readonly key: string; readonly passphrase?: string } | undefined;
}

export type Endpoint = SshEndpoint | TlsEndpoint;

export interface ConnectRequest {
  readonly endpoint: Endpoint;
  readonly credentials: Credentials;
  /** Those that a write of this session makes valid, for a protocol that authenticates each request. */
  readonly nextCredentials?: Credentials | undefined;
  readonly profile: DeviceProfile;
  /** Ends the session at once; nothing is sent afterwards. */
  readonly signal: AbortSignal;
  /** On the clock of `performance.now()`; nothing is sent after it. */
  readonly deadline: number;
  /** A larger message from the device fails with LimitExceeded before it is parsed. Default: the provider's own limit. */
  readonly maxMessageBytes?: number | undefined;
  /** Gets each message of the session, with its secrets. The proof of the login is not reported. */
  readonly trace?: TraceListener | undefined;
}

/** A provider speaks to one kind of device; it is registered once, by name, at the start of the worker. */
export interface Provider {
  readonly name: string;
  /** The endpoint kinds that `connect` accepts, each with its default port. */
  readonly defaultPorts: Readonly<Partial<Record<Endpoint["kind"], number>>>;
  /** Built in; the first is the general one, in use until the device's own is known. */
  readonly profiles: readonly [DeviceProfile, ...DeviceProfile[]];
  /** Schema of `options` in its profiles. Absent: it has none. */
  readonly profileOptions?: ZodType;
  /** It is tried only if the user names it, or one of its profiles. */
  readonly isOnlyByName?: boolean;
  /** Resolves only after the device has answered in this protocol. */
  readonly connect: (request: ConnectRequest) => Promise<DeviceConnection>;
}

export interface PresentedHostKey {
  readonly sha256: string;
  readonly type: string;
}

/** What an SSH login used, after the SSH configuration was applied. */
export interface SshFacts {
  readonly user: string;
  readonly port: number;
  readonly hostKey: PresentedHostKey;
  /** In connection order. */
  readonly jumpHostKeys: readonly PresentedHostKey[];
}

export interface DeviceConnection {
  /** `host:port`. */
  readonly target: string;
  /** The address that the session leads to, whatever name it was asked for by. */
  readonly address: string | undefined;
  /** The address of the worker's end. Unknown through a jump host. */
  readonly localAddress?: string | undefined;
  readonly ssh?: SshFacts | undefined;
  /** What the device says of itself, in a stable order: another text means another module set or other capabilities. */
  readonly announcement: readonly string[];
  readonly close: () => Promise<void>;
}

export interface ModuleName {
  readonly name: string;
  /** YYYY-MM-DD. */
  readonly revision?: string | undefined;
}

export interface AdvertisedModule extends ModuleName {
  /** A semantic version (`openconfig-version`), which gNMI devices give instead of a revision. */
  readonly version?: string | undefined;
  /** `import`: only its typedefs, groupings and identities count. The text decides what is a submodule. */
  readonly role: "implement" | "import" | "submodule";
  /** Absent: the device does not say, and all apply unless the user names them. */
  readonly features?: readonly string[] | undefined;
  /** Names of the modules that deviate this one. */
  readonly deviations?: readonly string[] | undefined;
}

export interface ModuleList {
  readonly modules: readonly AdvertisedModule[];
  /** Further texts that select a profile. Unlike the announcement, they may differ in each session. */
  readonly identity?: readonly string[];
  /** Anything else that tells releases apart. Devices share downloaded texts only if it is equal. */
  readonly release?: string | undefined;
  /** `content-id` or `module-set-id` of the YANG library. */
  readonly contentId?: string | undefined;
  readonly warnings?: readonly string[];
}

export interface ListModules {
  readonly listModules: () => Promise<ModuleList>;
}

export interface FetchModule {
  /** The YANG text, or undefined if the device does not serve it. Also called for imports that the list omits. */
  readonly fetchModule: (module: ModuleName) => Promise<string | undefined>;
}

export interface TraceSession {
  /** Asks the device how this session reaches it. */
  readonly traceSession: (rules: AccessRules) => Promise<SessionRoute>;
  /** None if the device does not show them. */
  readonly readPorts: (rules: AccessRules) => Promise<readonly Port[]>;
}

export function canTraceSession(connection: DeviceConnection): connection is DeviceConnection & TraceSession {
  return "traceSession" in connection;
}

export interface ReadOutput {
  /** The output of an operational command from the device's profile. One that does not end is stopped with Ctrl-C. */
  readonly readOutput: (command: string, stopAfterSeconds?: number) => Promise<string>;
}

export function canReadOutput(connection: DeviceConnection): connection is DeviceConnection & ReadOutput {
  return "readOutput" in connection;
}

export function canListModules(connection: DeviceConnection): connection is DeviceConnection & ListModules {
  return "listModules" in connection;
}

export function canFetchModule(connection: DeviceConnection): connection is DeviceConnection & FetchModule {
  return "fetchModule" in connection;
}

/** The error of a missing capability, with its name. */
export function capabilityMissing(connection: DeviceConnection, capability: string): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.CapabilityMissing,
    message: `${connection.target} does not support ${capability}`,
    details: [{ fieldPath: "provider", description: capability }],
  });
}
