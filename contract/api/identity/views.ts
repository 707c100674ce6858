/** Users, tokens, browser sessions and the audit log. */
import { z } from "zod";
import { SCOPABLE_ROLES } from "../../../model/scoped-roles.ts";
import { ROLES } from "../protocol.ts";
import type { Output } from "../schema.ts";
import { CREDENTIAL_KINDS } from "../../decision-source.ts";
import { commitLink } from "../ci/commits.ts";
import { originSummary } from "../system/origins.ts";
import { runningVersion } from "../running/views.ts";

const roles = z.array(z.enum(ROLES).meta({ id: "Role" }));

const scopedRoles = z
  .array(z.object({ role: z.enum(SCOPABLE_ROLES), selector: z.string() }).meta({ id: "ScopedRole" }))
  .optional()
  .describe("Roles that hold only on the devices of a selector. They are not in `roles`. Absent if there are none.");

const issuers = z
  .array(z.string())
  .readonly()
  .optional()
  .describe(
    "Who issued it, then who issued that person's credential, and so on. `(local)` is the local token and `(oidc)` single sign-on. Absent if not recorded.",
  );

export const decisionSource = {
  credential: z
    .object({
      kind: z.enum(CREDENTIAL_KINDS),
      id: z.string().optional().describe("A session that was started with a token has the token's id."),
      issuers,
    })
    .meta({ id: "DecisionCredential", description: "The token, session or review that a decision was made with." })
    .optional(),
  address: z.string().optional().describe("The caller's IP address."),
};

export const sessionView = z
  .object({
    user: z
      .object({
        name: z.string(),
        roles: roles.describe("Includes implied roles: an admin has all four."),
        scopedRoles,
      })
      .optional()
      .describe("Absent if the caller is not signed in."),
    mode: z.enum(["local", "users"]).describe("`local`: no users are configured, and names are not verified."),
    methods: z.array(z.enum(["code", "token", "oidc"])).describe("For `oidc`, send the browser to `/v1/oidc/login`."),
  })
  .meta({ id: "Session" });
export type SessionView = Output<typeof sessionView>;

export const signInLink = z
  .object({ url: z.string().describe("It works once."), expires: z.string() })
  .meta({ id: "SignInLink" });
export type SignInLink = Output<typeof signInLink>;

export const userView = z
  .object({
    name: z.string(),
    roles,
    scopedRoles,
    source: z.enum(["local", "oidc"]),
    lastSignIn: z.string().optional().describe("The last sign-in at the identity provider."),
  })
  .meta({ id: "User" });
export type UserView = Output<typeof userView>;

export const tokenView = z
  .object({
    id: z.string(),
    user: z.string(),
    label: z.string(),
    created: z.string(),
    expires: z.string(),
    state: z.enum(["active", "expired", "revoked"]),
    issuers,
  })
  .meta({ id: "Token" });
export type TokenView = Output<typeof tokenView>;

export const revokedToken = tokenView
  .extend({
    alsoRevoked: z.array(z.string()).optional().describe("The ids of the active tokens that were created with it."),
  })
  .meta({ id: "RevokedToken" });
export type RevokedToken = Output<typeof revokedToken>;

export const issuedToken = tokenView
  .extend({
    token: z.string().describe("Returned once. The server keeps only its hash."),
    endsWith: z
      .string()
      .optional()
      .describe("The id of the token that created it, if both expire and are revoked together."),
  })
  .meta({ id: "IssuedToken" });
export type IssuedToken = Output<typeof issuedToken>;

export const auditEntry = z
  .object({
    id: z.int().describe("Counts from 1. A `started` entry is left out once its request has a result."),
    time: z.string(),
    action: z.string().describe("Such as `plan.approve` for a request, or `plan.applied` for a change of state."),
    result: z.enum(["ok", "refused", "failed", "started"]).describe("`started`: the request has not ended."),
    actor: z.string().optional().describe("Absent if Tenure acted, or the caller is unknown."),
    agent: z.string().optional().describe("The agent that sent the request or proposed the plan."),
    subject: z.string().optional().describe("A plan id, or the name of a device, service or user."),
    run: z.string().optional().describe("The run that the request started."),
    change: z.string().optional().describe("The id of the change that the request asked for."),
    title: z.string().optional(),
    ticket: z.string().optional().describe("The comment of that change."),
    code: z.string().optional(),
    detail: z.string().optional(),
    digest: z.string().optional(),
    commit: commitLink.optional(),
    ...decisionSource,
    record: z.int().optional().describe("The journal record that the entry was copied from."),
    device: z.string().optional().describe("The device's id, in entries about drift."),
    devices: z.string().optional().describe("The first 20 names, separated by spaces."),
    services: z.string().optional().describe("The first 20 names, separated by spaces."),
    version: runningVersion.optional().describe("In `device.changed`: the new version of the running configuration."),
    origin: originSummary.optional().describe("In `origin.changed`: the new state of the origin in `subject`."),
    violations: z
      .object({ severity: z.string(), count: z.int(), devices: z.string(), revision: z.int() })
      .optional()
      .describe("In `compliance.violation`: the new violations of the rule in `subject`."),
  })
  .meta({ id: "AuditEntry" });
export type AuditEntry = Output<typeof auditEntry>;
export type AuditEvent = Omit<AuditEntry, "id" | "time" | "record" | "device">;
