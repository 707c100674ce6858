import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { ROLES } from "../../contract/api/protocol.ts";
import type { UserView } from "../../contract/api/identity/views.ts";
import type { UserDirectory, UserRecord } from "../../graph/access/user-directory.ts";
import { compareText } from "../../model/compare-text.ts";
import { conflict } from "../../server/request-error.ts";
import { legacyRoute } from "../http/route.ts";
import { callerOf } from "./caller.ts";
import { changeUsers, findUser, refuseTakenName, userName } from "../../server/identity/users.ts";

const roles = z
  .array(z.enum(ROLES))
  .min(1)
  .transform((given) => ROLES.filter((role) => given.includes(role)));

export function addUserRoutes(app: FastifyInstance, users: UserDirectory): void {
  legacyRoute(app, "GET /v1/users", {
    role: "admin",
    summary: "List users",
    handle: (): readonly UserView[] => users.table.users.map(userView).sort((a, b) => compareText(a.name, b.name)),
  });

  legacyRoute(app, "POST /v1/users", {
    role: "admin",
    summary: "Add a user",
    body: z.strictObject({ name: userName, roles }),
    status: 201,
    handle: async ({ body: user, request }): Promise<UserView> => {
      request.audit = { subject: user.name, detail: user.roles.join(", ") };
      await changeUsers(users, (table) => {
        refuseTakenName(table, user.name);
        return { kind: "put-user", user };
      });
      return userView(user);
    },
  });

  legacyRoute(app, "POST /v1/users/:user/roles", {
    role: "admin",
    summary: "Replace the roles of a user",
    body: z.strictObject({ roles }),
    handle: async ({ params, body, request }): Promise<UserView> => {
      const user = { name: params.user, roles: body.roles };
      request.audit = { detail: user.roles.join(", ") };
      await changeUsers(users, (table) => {
        if (findUser(table, user.name).account !== undefined)
          throw conflict("oidc-user", `the roles of ${user.name} come from the identity provider`);
        return { kind: "put-user", user };
      });
      return userView(user);
    },
  });

  legacyRoute(app, "DELETE /v1/users/:user", {
    role: "admin",
    summary: "Remove a user and revoke their tokens",
    handle: async ({ params, request }): Promise<UserView> => {
      const user = findUser(users.table, params.user);
      await changeUsers(users, (table) => {
        if (table.users.length === 1 && callerOf(request).credential.kind !== "local")
          throw conflict(
            "last-user",
            `${user.name} is the last user; without users, names are not verified`,
            "run this command on the server, without a personal token",
          );
        return { kind: "remove-user", name: user.name };
      });
      return userView(user);
    },
  });
}

function userView({ name, roles, account }: UserRecord): UserView {
  return { name, roles, source: account === undefined ? "local" : "oidc" };
}
