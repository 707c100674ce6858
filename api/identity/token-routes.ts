import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { IssuedToken, TokenView } from "../../contract/api/identity/views.ts";
import type { TokenRecord, UserDirectory } from "../../graph/access/user-directory.ts";
import { badRequest, conflict, notFound } from "../../server/request-error.ts";
import { legacyRoute } from "../http/route.ts";
import { durationField } from "../../contract/api/common.ts";
import { type Caller, LOCAL_NAME, callerOf, requireRole } from "./caller.ts";
import { issueToken, tokenView } from "../../server/identity/tokens.ts";
import { findUser, userName } from "../../server/identity/users.ts";

const createSchema = z.strictObject({
  user: userName.optional(),
  label: z
    .string()
    .regex(/^\P{C}{0,100}$/u, "at most 100 printable characters")
    .default(""),
  expires: durationField.prefault("90d"),
});

export function addTokenRoutes(app: FastifyInstance, users: UserDirectory): void {
  const visibleTo = ({ name, roles }: Caller): readonly TokenRecord[] =>
    users.table.tokens.filter(({ user }) => user === name || roles.includes("admin"));

  legacyRoute(app, "GET /v1/tokens", {
    role: "viewer",
    summary: "List your tokens; for an admin, all tokens",
    handle: ({ request }): readonly TokenView[] => visibleTo(callerOf(request)).map(tokenView),
  });

  legacyRoute(app, "POST /v1/tokens", {
    role: "viewer",
    summary: "Create a token for yourself; as an admin, for any user",
    body: createSchema,
    status: 201,
    handle: async ({ body, request }): Promise<IssuedToken> => {
      const caller = callerOf(request);
      const user = body.user ?? caller.name ?? LOCAL_NAME;
      if (user === LOCAL_NAME) throw badRequest("you are not signed in as a user; name one with --user");
      if (user !== caller.name) requireRole(caller, ["admin"], "a token for another user");
      // It would outlive their account at the provider.
      if (findUser(users.table, user).account !== undefined)
        throw conflict("oidc-user", `${user} gets tokens by signing in at the identity provider`, "tenure login");
      const { credential, roles } = caller;
      const parent = credential.kind === "token" && !roles.includes("admin") ? credential.id : undefined;
      const issued = await issueToken(users, { user, label: body.label, lifetimeMs: body.expires, parent });
      request.audit = { subject: user, detail: `${issued.id}, expires ${issued.expires}` };
      return issued;
    },
  });

  legacyRoute(app, "DELETE /v1/tokens/:id", {
    role: "viewer",
    summary: "Revoke one of your tokens; as an admin, any token",
    handle: async ({ params: { id }, request }): Promise<TokenView> => {
      const token = visibleTo(callerOf(request)).find((each) => each.id === id);
      // The id is not repeated: a common mistake is to give the token itself.
      request.audit = { action: "token.revoke", subject: token?.user, detail: token?.id };
      if (token === undefined) throw notFound("unknown-token", "there is no token with that id", "tenure token list");
      await users.record(() => ({ kind: "revoke-token", id }));
      return tokenView({ ...token, revoked: true });
    },
  });
}
