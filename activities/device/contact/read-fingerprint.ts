/** Reads a device's host key or TLS certificate. No credential is sent, even if known_hosts or a CA trusts the device. */
import type { ContactRequest } from "../../../contract/activities/inventory.ts";
import type { Fingerprint } from "../../../contract/api/devices/views.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import { FailureType } from "../../../contract/failure.ts";
import { type GivenProfiles, readProfiles } from "../../../graph/documents/device-knowledge.ts";
import { ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import { profileOf } from "../../../server/base/profile-of.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { type SessionServices, withDevice } from "../device-session.ts";
import { endpointCandidates, firstAnswering } from "./select-provider.ts";

/** No key has these digests, so each transport stops before the login and reports the key that it got. */
const NO_HOST_KEY = `SHA256:${"A".repeat(43)}`;
const NO_CERTIFICATE = `sha256:${"0".repeat(64)}`;

export async function readFingerprint(services: SessionServices, request: ContactRequest): Promise<Fingerprint> {
  const profiles = await readProfiles((digest) => services.documents.get(digest), request.profiles);
  const candidates = endpointCandidates(services.registry, profiles, request);
  return firstAnswering(candidates, (device) => presentedBy(services, profiles, device)).catch(withoutRetry);
}

async function presentedBy(
  services: SessionServices,
  profiles: GivenProfiles,
  candidate: DeviceReference,
): Promise<Fingerprint> {
  const provider = services.registry.get(candidate.provider);
  const profile = profileOf(provider, profiles[provider.name] ?? [], candidate.profile);
  const device: DeviceReference = {
    ...candidate,
    hostKey: { kind: "pinned", sha256: NO_HOST_KEY },
    tls: candidate.tls && { pin: NO_CERTIFICATE },
  };
  try {
    return await withDevice({ ...services, device, profile }, () => {
      throw new RangeError(`provider ${provider.name} ignored a pinned key`);
    });
  } catch (error) {
    if (!isProviderError(error) || error.presented === undefined) throw error;
    return { transport: device.tls === undefined ? "ssh" : "tls", fingerprint: error.presented };
  }
}

/** A person waits at the form, and can try again. */
function withoutRetry(error: unknown): never {
  if (isProviderError(error) && error.code === ProviderErrorCode.Unreachable)
    throw new RefusedError(error.message, [], FailureType.unreachable);
  throw error;
}
