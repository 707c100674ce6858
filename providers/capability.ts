/**
 * What a device can do, as small interfaces found at run time. A connection carries exactly the capabilities that the
 * device at its other end offers; nobody asks for a vendor or a protocol. A missing one is a condition with its name.
 */
import type { ZodType } from "zod";
import { ProviderError, ProviderErrorCode } from "./error.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";

export interface ChosenProfile {
  readonly profile: DeviceProfile;
  /** The text in the announcement that it was chosen for; undefined where nothing announced fits any profile. */
  readonly announced: string | undefined;
}

/**
 * The profile for a device that announces this: the one with the longest text in it, of equal ones the first. Where none has any, the general
 * one, which is the first of the provider's own.
 */
export function chooseProfile(
  { profiles: builtIn }: Pick<Provider, "profiles">,
  given: readonly DeviceProfile[],
  announcement: readonly string[],
): ChosenProfile {
  let best: ChosenProfile = { profile: builtIn[0], announced: undefined };
  for (const profile of [...given, ...builtIn]) {
    for (const text of profile.announces) {
      if (text.length > (best.announced ?? "").length && announcement.some((line) => line.includes(text)))
        best = { profile, announced: text };
    }
  }
  return best;
}

export type Credentials = {
  readonly username: string;
  readonly proof:
    | { readonly kind: "password"; readonly password: string }
    | { readonly kind: "private-key"; readonly privateKey: string; readonly passphrase?: string };
};

export interface ConnectRequest {
  readonly host: string;
  readonly port: number;
  readonly credentials: Credentials;
  readonly hostKey:
    | { readonly kind: "pinned"; readonly sha256: string }
    | { readonly kind: "accept-new"; readonly onAccept: (sha256: string) => void }
    | { readonly kind: "refuse-unknown" };
  readonly profile: DeviceProfile;
  /** Ends the session at once; nothing is sent afterwards. */
  readonly signal: AbortSignal;
  /** On the clock of `performance.now()`; nothing is sent after it. */
  readonly deadline: number;
}

/** A provider speaks to one kind of device; it is registered once, by name, at the start of the worker. */
export interface Provider {
  readonly name: string;
  /** Built in; the first is the general one, in use until the device's own is known. */
  readonly profiles: readonly [DeviceProfile, ...DeviceProfile[]];
  /** Schema of `options` in its profiles. Absent: it has none. */
  readonly profileOptions?: ZodType;
  readonly connect: (request: ConnectRequest) => Promise<DeviceConnection>;
}

export interface DeviceConnection {
  /** `host:port`. */
  readonly target: string;
  /** The address that the session leads to, whatever name it was asked for by. */
  readonly address: string | undefined;
  readonly hostKeySha256: string;
  /** What the device says of itself, in a stable order: another text means another module set or other capabilities. */
  readonly announcement: readonly string[];
  readonly close: () => Promise<void>;
}

export interface FetchedModule {
  readonly name: string;
  readonly revision: string | undefined;
  readonly text: string;
  /** `import`: only its typedefs, groupings and identities count. `submodule`: belongs to another module. */
  readonly role: "implement" | "import" | "submodule";
  readonly features: readonly string[];
}

export interface FetchSchemas {
  readonly fetchSchemas: () => Promise<readonly FetchedModule[]>;
}

export function canFetchSchemas(connection: DeviceConnection): connection is DeviceConnection & FetchSchemas {
  return "fetchSchemas" in connection;
}
/** The error of a missing capability, with its name. */
export function capabilityMissing(connection: DeviceConnection, capability: string): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.CapabilityMissing,
    message: `${connection.target} does not offer ${capability}`,
    details: [{ fieldPath: "provider", description: capability }],
  });
}
