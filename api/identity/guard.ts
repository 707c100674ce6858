/** Authenticates and authorizes each request. */
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { AuthSettings } from "../../runtime/api/auth-settings.ts";
import type { Authenticator } from "../../server/base/identity/authenticator.ts";
import {
  AuthenticationError,
  type Caller,
  type Credential,
  forbidden,
  hasScopedRole,
  requireRole,
} from "../../server/base/identity/caller.ts";
import { checkBrowserFields, checkRestrictedFields } from "../../server/base/identity/restricted-fields.ts";
import { refuseCrossSite, refuseUnknownHost } from "./browser-origin.ts";
import { bearerToken, callerOf, isFromBrowser } from "./caller.ts";
import type { CookieStore } from "./cookie-store.ts";
import { AGENT_HEADER, AGENT_NAME, AGENT_NAME_FORM } from "../../contract/api/protocol.ts";
import { badRequest } from "../../server/base/request-error.ts";

export interface IdentityContext {
  readonly settings: AuthSettings;
  readonly authenticator: Authenticator;
  readonly sessions: CookieStore<Credential>;
}

export function guardRequests(app: FastifyInstance, context: IdentityContext): void {
  app.addHook("onRequest", (request, _reply, done) => {
    guardRequest(request, context);
    done();
  });
  app.addHook("preHandler", (request, _reply, done) => {
    const { body, caller } = request;
    if (caller !== undefined && isFromBrowser(request)) checkBrowserFields(body, context.settings);
    if (caller !== undefined) checkRestrictedFields(body, caller, context.settings);
    done();
  });
}

/** Sets `request.caller`, before the body is read. Errors: 401, 403. */
function guardRequest(request: FastifyRequest, context: IdentityContext): void {
  const { url = "", config } = request.routeOptions;
  const role = config.declaration?.role;
  // Static files and health probes are the same for every caller.
  if (role === "public" && !url.startsWith("/v1/")) return;
  const token = bearerToken(request);
  if (token === undefined) refuseUnknownHost(request, context.settings);
  // The identity provider redirects here; the `state` parameter protects these routes.
  if (!url.startsWith("/v1/oidc/")) refuseCrossSite(request, context.settings);
  request.caller =
    token === undefined ? sessionCaller(request, context, role === "public") : context.authenticator.byToken(token);
  restrictAgent(request);
  if (role === "public") return;
  const caller = callerOf(request);
  // Only the handler for unknown routes has no role.
  if (role === undefined) return;
  if (config.declaration?.notForLinks && caller.credential.kind === "local-link")
    throw forbidden("the session of a sign-in link cannot send this request", "use the command line, or a token");
  // guard-scopes.ts checks the devices.
  if (config.declaration?.scope !== undefined && hasScopedRole(caller, [role].flat())) return;
  requireRole(caller, [role].flat());
}

/** An agent only reads and proposes, whatever the roles of its credential. */
function restrictAgent(request: FastifyRequest): void {
  const agent = request.headers[AGENT_HEADER]?.toString();
  if (agent === undefined) return;
  if (!AGENT_NAME.test(agent)) throw badRequest(`${AGENT_HEADER} must be ${AGENT_NAME_FORM}`);
  request.caller &&= { ...request.caller, agent };
  if (request.method !== "GET" && request.routeOptions.config.declaration?.forAgents !== true)
    throw forbidden("an agent can only read and propose plans", "ask a person to do this");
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
