import type { FastifyInstance } from "fastify";
import type { UserDirectory } from "../../graph/access/user-directory.ts";
import { type AuthSettings, DEFAULT_AUTH } from "../../runtime/api/auth-settings.ts";
import { Authenticator, type ServerTokens } from "./authenticator.ts";
import { CookieStore } from "./cookie-store.ts";
import { guardRequest } from "./guard.ts";
import type { IdentityContext } from "./identity-context.ts";
import { addOidcRoutes } from "./oidc/oidc-routes.ts";
import { checkRestrictedFields } from "./restricted-fields.ts";
import { addSessionRoutes } from "./session-routes.ts";
import { addTokenRoutes } from "./token-routes.ts";
import { addUserRoutes } from "./user-routes.ts";

/** Guards every route of the server, and adds those for sessions, users and tokens. */
export function addIdentity(
  app: FastifyInstance,
  users: UserDirectory,
  options: ServerTokens & { readonly auth?: AuthSettings },
): void {
  const settings = options.auth ?? DEFAULT_AUTH;
  const context: IdentityContext = {
    settings,
    users,
    authenticator: new Authenticator(users, settings, options),
    sessions: new CookieStore({
      name: "tenure-session",
      sameSite: "strict",
      lifetimeMs: settings.sessionLifetime,
      settings,
    }),
  };
  app.addHook("onRequest", (request, _reply, done) => {
    guardRequest(request, context);
    done();
  });
  app.addHook("preHandler", ({ body, caller }, _reply, done) => {
    if (caller !== undefined) checkRestrictedFields(body, caller, settings);
    done();
  });
  addSessionRoutes(app, context);
  addOidcRoutes(app, context);
  addUserRoutes(app, users);
  addTokenRoutes(app, users);
}
