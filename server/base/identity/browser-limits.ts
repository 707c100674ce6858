/**
 * A browser is not the server's shell, even if there are no users. It may use only the files, programs and variables
 * that the settings under `auth` allow.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { NOT_A_REFERENCE, hasReferenceForm } from "../../../model/credential-reference.ts";
import { isAllowedReference } from "../../../runtime/secrets/allowed-reference.ts";
import { RequestError } from "../request-error.ts";

/** Error 403. It does not quote the reference, which may be a mistyped password and would reach the audit log. */
export function requireAllowedCredentials(patterns: readonly string[], reference: string): void {
  if (!hasReferenceForm(reference) && !patterns.includes(reference))
    throw new RequestError(403, { code: "forbidden", message: NOT_A_REFERENCE });
  if (isAllowedReference(patterns, reference)) return;
  throw new RequestError(403, {
    code: "forbidden",
    message: "the console may not use these credentials",
    remedy: "add their reference to auth.credentialRefs in config.yaml, and restart Tenure",
  });
}

const requests = new AsyncLocalStorage<{ isOpen: boolean }>();

/**
 * Runs the handler of a sign-in link's request. A `secretRef` may be computed, so it is known only when a change is
 * compiled, and any route may start a change. A timer that the handler leaves behind is no part of the request.
 */
export async function asLinkRequest<T>(handle: () => T | Promise<T>): Promise<T> {
  const request = { isOpen: true };
  try {
    return await requests.run(request, handle);
  } finally {
    request.isOpen = false;
  }
}

export function isLinkRequest(): boolean {
  return requests.getStore()?.isOpen === true;
}
