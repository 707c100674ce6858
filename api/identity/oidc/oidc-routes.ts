import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { RequestError, notFound } from "../../../server/request-error.ts";
import { legacyRoute } from "../../http/route.ts";
import { requestOrigin } from "../browser-origin.ts";
import { CookieStore } from "../cookie-store.ts";
import type { IdentityContext } from "../identity-context.ts";
import { type LoginAttempt, OidcClient } from "./oidc-client.ts";
import { recordOidcUser } from "./oidc-user.ts";
import { issueToken } from "../../../server/identity/tokens.ts";

const loginSchema = z.object({
  for: z.enum(["console", "cli"]).default("console"),
  page: z
    .string()
    .regex(/^\/[!-~]{0,500}$/u, "a console page, such as /plans")
    .default("/"),
});

type PendingLogin = z.infer<typeof loginSchema> & { readonly attempt: LoginAttempt };

export function addOidcRoutes(app: FastifyInstance, { settings, users, sessions }: IdentityContext): void {
  const client = settings.oidc && new OidcClient(settings.oidc);
  // Lax, because the callback is a navigation from the provider's site.
  const logins = new CookieStore<PendingLogin>({
    name: "tenure-login",
    sameSite: "lax",
    lifetimeMs: 600_000,
    settings,
  });

  legacyRoute(app, "GET /v1/oidc/login", {
    role: "public",
    summary: "Redirect the browser to the identity provider",
    query: loginSchema,
    status: 302,
    handle: async ({ query, request, reply }) => {
      const origin = settings.publicUrl ?? requestOrigin(request, settings).origin;
      const { url, attempt } = await configured(client).begin(`${origin}/v1/oidc/callback`);
      logins.set(reply, { ...query, attempt });
      return reply.redirect(url.href);
    },
  });

  legacyRoute(app, "GET /v1/oidc/callback", {
    role: "public",
    summary: "Finish signing in, then open the console or show a token for the CLI",
    status: 302,
    handle: async ({ request, reply }) => {
      const oidc = configured(client);
      const login = logins.take(reply);
      if (login === undefined)
        throw new RequestError(401, {
          code: "oidc-failed",
          message: "the sign-in has expired, or began in another browser or at another address",
        });
      request.audit = { action: "session.create" };
      const claims = await oidc.finish(login.attempt, new URL(request.url, login.attempt.redirectUri).search);
      const { name, account } = await recordOidcUser(users, oidc.settings, claims);
      request.audit = { ...request.audit, actor: name, detail: `OIDC sign-in (${login.for})` };
      const lifetimeMs = settings.sessionLifetime;
      if (login.for === "cli") {
        const { token, expires } = await issueToken(users, { user: name, label: "tenure login", lifetimeMs });
        return reply
          .code(200)
          .send(`Signed in as ${name} until ${expires}. Paste this token into tenure login:\n\n${token}\n`);
      }
      sessions.set(reply, { kind: "oidc", account, expires: Date.now() + lifetimeMs });
      return reply.redirect(`/console${login.page}`);
    },
  });
}

function configured(client: OidcClient | undefined): OidcClient {
  if (client === undefined) throw notFound("no-oidc", "OIDC is not configured", "set auth.oidc in config.yaml");
  return client;
}
