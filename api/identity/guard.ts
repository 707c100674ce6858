/** Authenticates and authorizes each request before its body is read. */
import type { FastifyRequest } from "fastify";
import { refuseCrossSite, refuseUnknownHost } from "./browser-origin.ts";
import { AuthenticationError, type Caller, callerOf, requireRole } from "./caller.ts";
import type { IdentityContext } from "./identity-context.ts";

/** Sets `request.caller`. Errors: 401, 403. */
export function guardRequest(request: FastifyRequest, context: IdentityContext): void {
  const { url = "", config } = request.routeOptions;
  const role = config.declaration?.role;
  // Static files and health probes are the same for every caller.
  if (role === "public" && !url.startsWith("/v1/")) return;
  const token = /^Bearer +(\S+)$/iu.exec(request.headers.authorization ?? "")?.[1];
  if (token === undefined) refuseUnknownHost(request, context.settings);
  // The identity provider redirects here; the `state` parameter protects these routes.
  if (!url.startsWith("/v1/oidc/")) refuseCrossSite(request, context.settings);
  request.caller =
    token === undefined ? sessionCaller(request, context, role === "public") : context.authenticator.byToken(token);
  if (role === "public") return;
  const caller = callerOf(request);
  // Only the handler for unknown routes has no role.
  if (role !== undefined) requireRole(caller, [role].flat());
}

function sessionCaller(
  request: FastifyRequest,
  { sessions, authenticator }: IdentityContext,
  isOptional: boolean,
): Caller | undefined {
  const credential = sessions.get(request);
  try {
    return credential && authenticator.byCredential(credential);
  } catch (error) {
    if (isOptional && error instanceof AuthenticationError) return undefined;
    throw error;
  }
}
