import { z } from "zod";
import type { RouteTable } from "../route.ts";
import {
  auditQuery,
  oidcLoginQuery,
  scopedRoles,
  signInRequest,
  tokenRequest,
  userName,
  userRoles,
} from "./requests.ts";
import { auditEntry, issuedToken, revokedToken, sessionView, signInLink, tokenView, userView } from "./views.ts";

export const identityRoutes = {
  "GET /v1/session": {
    role: "public",
    summary: "Get the caller's name and roles, and the sign-in methods",
    reply: sessionView,
  },
  "POST /v1/session": {
    role: "public",
    summary: "Start a browser session with a sign-in code or a personal token",
    body: signInRequest,
    reply: sessionView,
  },
  "DELETE /v1/session": { role: "public", summary: "End the browser session", reply: sessionView },
  "POST /v1/session/codes": {
    role: "viewer",
    summary: "Create a one-time sign-in link for the console",
    status: 201,
    reply: signInLink,
  },
  "GET /v1/oidc/login": {
    role: "public",
    summary: "Redirect the browser to the identity provider",
    query: oidcLoginQuery,
    status: 302,
  },
  "GET /v1/oidc/callback": {
    role: "public",
    summary: "Finish signing in, then open the console or show a token for the CLI",
    description: "A sign-in for the console is redirected there with status 302.",
    media: ["text/plain"],
  },
  "GET /v1/users": { role: "admin", summary: "List users", reply: z.array(userView) },
  "POST /v1/users": {
    role: "admin",
    summary: "Add a user",
    body: z.strictObject({ name: userName, roles: userRoles, scopedRoles }),
    status: 201,
    reply: userView,
  },
  "POST /v1/users/:user/roles": {
    role: "admin",
    summary: "Replace the roles of a user",
    body: z.strictObject({ roles: userRoles, scopedRoles }),
    reply: userView,
  },
  "DELETE /v1/users/:user": { role: "admin", summary: "Remove a user and revoke their tokens", reply: userView },
  "GET /v1/tokens": {
    role: "viewer",
    summary: "List your tokens; for an admin, all tokens",
    reply: z.array(tokenView),
  },
  "POST /v1/tokens": {
    role: "viewer",
    summary: "Create a token for yourself; as an admin, for any user",
    body: tokenRequest,
    status: 201,
    reply: issuedToken,
  },
  "DELETE /v1/tokens/:id": {
    role: "viewer",
    summary: "Revoke one of your tokens; as an admin, any token",
    reply: revokedToken,
  },
  "GET /v1/audit": {
    role: "viewer",
    summary: "List decisions and refusals, newest first",
    query: auditQuery,
    reply: z.array(auditEntry),
  },
} as const satisfies RouteTable;
