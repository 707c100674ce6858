import { randomBytes } from "node:crypto";
import type { FastifyInstance } from "fastify";
import type { OidcLoginQuery } from "../../contract/api/identity/requests.ts";
import type { UserDirectory } from "../../graph/access/user-directory.ts";
import { recordOidcUser } from "../../server/base/identity/oidc-user.ts";
import { issueToken } from "../../server/base/identity/tokens.ts";
import { RequestError, notFound } from "../../server/base/request-error.ts";
import { route } from "../http/route.ts";
import { publicOrigin } from "./browser-origin.ts";
import { CookieStore } from "./cookie-store.ts";
import type { IdentityContext } from "./guard.ts";
import { type LoginAttempt, OidcClient } from "./oidc-client.ts";
import { OIDC_ISSUER } from "../../contract/decision-source.ts";
import { timestampText } from "../../plan/text/time-text.ts";

type PendingLogin = OidcLoginQuery & { readonly attempt: LoginAttempt };

export function addOidcRoutes(
  app: FastifyInstance,
  users: UserDirectory,
  { settings, sessions }: IdentityContext,
  zone: string,
): void {
  const client = settings.oidc && new OidcClient(settings.oidc);
  // Lax, because the callback is a navigation from the provider's site.
  const logins = new CookieStore<PendingLogin>({
    name: "tenure-login",
    sameSite: "lax",
    lifetimeMs: 600_000,
    settings,
  });

  route(app, "GET /v1/oidc/login", async ({ query, request, reply }) => {
    const callback = `${publicOrigin(request, settings)}/v1/oidc/callback`;
    const { url, attempt } = await configured(client).begin(callback);
    logins.set(reply, { ...query, attempt });
    return reply.redirect(url.href);
  });

  route(app, "GET /v1/oidc/callback", async ({ request, reply }) => {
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
    const issuers = [OIDC_ISSUER];
    if (login.for === "cli") {
      const { id, token, expires } = await issueToken(users, {
        user: name,
        label: "tenure login",
        lifetimeMs,
        issuers,
      });
      request.audit = { ...request.audit, credential: { kind: "token", id, issuers } };
      const until = timestampText(Date.parse(expires), zone);
      return `Signed in as ${name} until ${until}. Paste this token into tenure login:\n\n${token}\n`;
    }
    const id = `c-${randomBytes(6).toString("hex")}`;
    request.audit = { ...request.audit, credential: { kind: "session", id, issuers } };
    sessions.set(reply, { kind: "oidc", id, account, expires: Date.now() + lifetimeMs });
    return reply.redirect(`/console${login.page}`, 302) as never;
  });
}

function configured(client: OidcClient | undefined): OidcClient {
  if (client === undefined) throw notFound("no-oidc", "OIDC is not configured", "set auth.oidc in config.yaml");
  return client;
}
