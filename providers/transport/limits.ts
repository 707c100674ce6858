/** Time and size limits that every protocol applies to a device's replies. */
import { ProviderError, ProviderErrorCode } from "../error.ts";

export const MAX_REPLY_BYTES = 256 * 1024 * 1024;

/** For the TCP connection and the TLS handshake together. */
export const CONNECT_TIMEOUT_MS = 20_000;

export interface SessionLimits {
  readonly signal: AbortSignal;
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
}

/**
 * How long the next request may take. Call it right before sending: it throws Cancelled once the session is aborted
 * or past its deadline.
 */
export function remainingMs(target: string, { signal, deadline }: SessionLimits, timeoutMs: number): number {
  const left = deadline - performance.now();
  if (!signal.aborted && left > 0) return Math.ceil(Math.min(left, timeoutMs));
  throw new ProviderError({
    code: ProviderErrorCode.Cancelled,
    message: `the request to ${target} was not sent: ${signal.aborted ? "cancelled" : "the deadline has passed"}`,
  });
}

export function formatSeconds(milliseconds: number): string {
  return `${String(Math.round(milliseconds / 100) / 10)} s`;
}

/** For a configuration whose parts together exceed the limit. */
export function configTooLarge(target: string, limit: number = MAX_REPLY_BYTES): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.LimitExceeded,
    message: `the configuration of ${target} exceeds ${String(limit / 2 ** 20)} MiB`,
    remedy: "narrow managedModules in the device profile",
  });
}
