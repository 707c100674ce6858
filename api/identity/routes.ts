import type { FastifyInstance } from "fastify";
import { rolesText } from "../../model/scoped-roles.ts";
import type { UserDirectory } from "../../graph/access/user-directory.ts";
import type { GraphStore } from "../../graph/store.ts";
import { type AuthSettings, DEFAULT_AUTH } from "../../runtime/api/auth-settings.ts";
import { queryAudit } from "../../server/base/identity/audit-query.ts";
import { Authenticator, type ServerTokens } from "../../server/base/identity/authenticator.ts";
import { forbidden } from "../../server/base/identity/caller.ts";
import { createToken, findToken, listTokens, revokeToken } from "../../server/base/identity/tokens.ts";
import { addUser, listUsers, removeUser, setRoles } from "../../server/base/identity/users.ts";
import { route } from "../http/route.ts";
import { publicOrigin } from "./browser-origin.ts";
import { callerOf } from "./caller.ts";
import { CookieStore } from "./cookie-store.ts";
import { type IdentityContext, guardRequests } from "./guard.ts";
import { addOidcRoutes } from "./oidc-routes.ts";

/** For routes that need no credential. */
const SMALL_BODY = { bodyLimit: 4096 };

/** Guards every route of the server, and adds those for sessions, users, tokens and the audit log. */
export function addIdentity(
  app: FastifyInstance,
  { users, audit }: GraphStore,
  options: ServerTokens & { readonly auth?: AuthSettings },
  zone: string,
): void {
  const settings = options.auth ?? DEFAULT_AUTH;
  const lifetimeMs = settings.sessionLifetime;
  const context: IdentityContext = {
    settings,
    authenticator: new Authenticator(users, settings, options),
    sessions: new CookieStore({ name: "tenure-session", sameSite: "strict", lifetimeMs, settings }),
  };
  guardRequests(app, context);
  addSessionRoutes(app, context);
  addOidcRoutes(app, users, context, zone);
  addUserRoutes(app, users);
  route(app, "GET /v1/audit", ({ query }) => queryAudit(audit, query, zone));
}

function addSessionRoutes(app: FastifyInstance, { authenticator, sessions, settings }: IdentityContext): void {
  route(app, "GET /v1/session", ({ request }) => authenticator.sessionView(request.caller));
  route(
    app,
    "POST /v1/session",
    ({ body, request, reply }) => {
      request.caller = authenticator.signIn(body);
      sessions.set(reply, request.caller.credential);
      return authenticator.sessionView(request.caller);
    },
    SMALL_BODY,
  );
  route(
    app,
    "DELETE /v1/session",
    ({ reply }) => {
      sessions.take(reply);
      return authenticator.sessionView(undefined);
    },
    SMALL_BODY,
  );
  route(app, "POST /v1/session/codes", ({ request, actor }) => {
    // A session could otherwise renew itself for ever.
    if (sessions.get(request) !== undefined)
      throw forbidden("a browser session cannot create sign-in links", "tenure console");
    const { code, expires } = authenticator.createCode(callerOf(request), actor);
    return { url: `${publicOrigin(request, settings)}/console/#code=${code}`, expires };
  });
}

function addUserRoutes(app: FastifyInstance, users: UserDirectory): void {
  route(app, "GET /v1/users", () => listUsers(users));
  route(app, "POST /v1/users", ({ body, request }) => {
    request.audit = { subject: body.name, detail: rolesText(body) };
    return addUser(users, body);
  });
  route(app, "POST /v1/users/:user/roles", ({ params, body, request }) => {
    request.audit = { detail: rolesText(body) };
    return setRoles(users, { name: params.user, ...body });
  });
  route(app, "DELETE /v1/users/:user", ({ params, request }) => removeUser(users, callerOf(request), params.user));

  route(app, "GET /v1/tokens", ({ request }) => listTokens(users, callerOf(request)));
  route(app, "POST /v1/tokens", async ({ body, request }) => {
    const issued = await createToken(users, callerOf(request), body);
    request.audit = { subject: issued.user, detail: `${issued.id}, expires ${issued.expires}` };
    return issued;
  });
  route(app, "DELETE /v1/tokens/:id", ({ params, request }) => {
    // An unknown id may be a token, so it must not become the subject.
    request.audit = { subject: undefined, detail: undefined };
    const token = findToken(users, callerOf(request), params.id);
    request.audit = { ...request.audit, subject: token.user, detail: token.id };
    return revokeToken(users, token);
  });
}
