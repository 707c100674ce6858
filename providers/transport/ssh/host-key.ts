/** Decides whether a host key is trusted. */
import type { PresentedHostKey } from "../../capability.ts";
import { isProviderError, ProviderError, ProviderErrorCode } from "../../error.ts";
import { messageOf } from "./errors.ts";
import { hostKeyFingerprint } from "./known-hosts.ts";
import type { Hop } from "./route.ts";

export function describeHostKey(key: Buffer): PresentedHostKey {
  return { sha256: hostKeyFingerprint(key), type: key.toString("latin1", 4, 4 + key.readUInt32BE(0)) };
}

/** Key types to request first. */
export function expectedKeyTypes({ hostKey, knownKeys }: Hop): readonly string[] {
  if (hostKey.kind === "pinned") return hostKey.type === undefined ? [] : [hostKey.type];
  const exact = knownKeys.filter(({ match }) => match === "exact");
  return (exact.length > 0 ? exact : knownKeys.filter(({ match }) => match === "host")).map(({ type }) => type);
}

/** Undefined: trusted. A pin outranks known_hosts, except for a revocation. */
export function hostKeyRefusal(hop: Hop, presented: string): ProviderError | undefined {
  const { hostKey, knownKeys, target } = hop;
  const listed = knownKeys.filter(({ sha256 }) => sha256 === presented);
  const revoked = listed.find(({ match }) => match === "revoked");
  if (revoked !== undefined) {
    return new ProviderError({
      code: ProviderErrorCode.HostKeyMismatch,
      message: `the host key ${presented} of ${target} is revoked in ${revoked.location}`,
      remedy: "generate a new host key on the device",
    });
  }
  if (hostKey.kind === "pinned")
    return hostKey.sha256 === presented ? undefined : mismatch(hop, presented, hostKey.sha256, "pinned");
  if (listed.length > 0) return undefined;
  const other = knownKeys.find(({ match }) => match === "exact");
  if (other !== undefined) return mismatch(hop, presented, other.sha256, `listed in ${other.location}`);
  if (hostKey.kind === "refuse-unknown")
    return unknown(hop, presented, `the host key of ${target} is not known; it presents ${presented}`);
  try {
    hostKey.onAccept?.(presented);
    return undefined;
  } catch (error) {
    if (isProviderError(error)) return error;
    return unknown(hop, presented, `the host key ${presented} of ${target} could not be accepted: ${messageOf(error)}`);
  }
}

const JUMP_REMEDY = "verify the fingerprint, then add it to known_hosts or pin it with --jump-host and --jump-host-key";

function mismatch(hop: Hop, presented: string, expected: string, source: string): ProviderError {
  const details = [
    { fieldPath: "hostKey.expected", description: expected },
    { fieldPath: "hostKey.presented", description: presented },
  ];
  return new ProviderError({
    code: ProviderErrorCode.HostKeyMismatch,
    message: `the host key of ${hop.target} is ${presented}, but ${expected} is ${source}`,
    ...(hop.isJumpHost ? { remedy: JUMP_REMEDY } : { details, presented }),
  });
}

function unknown(hop: Hop, presented: string, message: string): ProviderError {
  const details = [{ fieldPath: "hostKey.presented", description: presented }];
  return new ProviderError({
    code: ProviderErrorCode.HostKeyUnknown,
    message,
    ...(hop.isJumpHost ? { remedy: JUMP_REMEDY } : { details }),
  });
}
