import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { SignInRequest } from "../../contract/api/identity/requests.ts";
import type { SessionView, SignInLink } from "../../contract/api/identity/views.ts";
import { RequestError } from "../../server/request-error.ts";
import { legacyRoute } from "../http/route.ts";
import { requestOrigin } from "./browser-origin.ts";
import { type Caller, type Credential, LOCAL_NAME, callerOf, forbidden } from "./caller.ts";
import { ExpiringSecrets } from "./expiring-secrets.ts";
import type { IdentityContext } from "./identity-context.ts";

const CODE_LIFETIME_MS = 15 * 60_000;

const signInSchema = z.union([z.strictObject({ code: z.string() }), z.strictObject({ token: z.string().trim() })], {
  error: "expected either code or token",
});

export function addSessionRoutes(app: FastifyInstance, context: IdentityContext): void {
  const { sessions, settings } = context;
  const codes = new ExpiringSecrets<Credential>(CODE_LIFETIME_MS);

  legacyRoute(app, "GET /v1/session", {
    role: "public",
    summary: "Get the caller's name and roles, and the sign-in methods",
    handle: ({ request }): SessionView => sessionView(context, request.caller),
  });

  legacyRoute(app, "POST /v1/session", {
    role: "public",
    summary: "Start a browser session with a sign-in code or a personal token",
    body: signInSchema,
    options: { bodyLimit: 4096 },
    handle: ({ body, request, reply }): SessionView => {
      request.caller = signIn(context, codes, body);
      sessions.set(reply, request.caller.credential);
      return sessionView(context, request.caller);
    },
  });

  legacyRoute(app, "DELETE /v1/session", {
    role: "public",
    summary: "End the browser session",
    options: { bodyLimit: 4096 },
    handle: ({ reply }): SessionView => {
      sessions.take(reply);
      return sessionView(context, undefined);
    },
  });

  legacyRoute(app, "POST /v1/session/codes", {
    role: "viewer",
    summary: "Create a one-time sign-in link for the console",
    status: 201,
    handle: ({ request, actor }): SignInLink => {
      // A session could otherwise renew itself for ever.
      if (sessions.get(request) !== undefined)
        throw forbidden("a browser session cannot create sign-in links", "tenure console");
      const { credential } = callerOf(request);
      const code = codes.add(credential.kind === "local" ? { kind: "local-link", name: actor } : credential);
      const origin = settings.publicUrl ?? requestOrigin(request, settings).origin;
      return { url: `${origin}/console/#code=${code}`, expires: new Date(Date.now() + codes.lifetimeMs).toISOString() };
    },
  });
}

function signIn(
  { authenticator }: IdentityContext,
  codes: ExpiringSecrets<Credential>,
  request: SignInRequest,
): Caller {
  if ("token" in request) {
    const caller = authenticator.byToken(request.token);
    if (caller.credential.kind !== "token")
      throw forbidden("only a personal token can start a session", "tenure console");
    return caller;
  }
  const credential = codes.take(request.code);
  if (credential !== undefined) return authenticator.byCredential(credential);
  throw new RequestError(401, {
    code: "bad-code",
    message: "the sign-in link has expired or was already used",
    remedy: "tenure console",
  });
}

function sessionView({ authenticator, settings }: IdentityContext, caller: Caller | undefined): SessionView {
  const user = caller && { name: caller.name ?? LOCAL_NAME, roles: caller.roles.filter((role) => role !== "worker") };
  if (!authenticator.hasUsers) return { user, mode: "local", methods: ["code"] };
  return { user, mode: "users", methods: settings.oidc === undefined ? ["code", "token"] : ["code", "token", "oidc"] };
}
