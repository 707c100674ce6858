/** The `auth` section of `config.yaml`. */
import { isAbsolute } from "node:path";
import { NOT_SCOPABLE, SCOPABLE_ROLES, scopeProblem } from "../../model/scoped-roles.ts";
import { z } from "zod";
import { ROLES } from "../../contract/api/protocol.ts";
import { isPrivateTransport } from "./private-transport.ts";
import { durationSetting, secretReferenceSetting } from "../setting-schemas.ts";

const secureUrl = z
  .url({ protocol: /^https?$/u, abort: true })
  .refine((url) => isPrivateTransport(new URL(url)), "must use https, except on loopback");

const referencePatterns = z.array(
  z.string().regex(/^(env:.|file:.|command:.|agent:)/u, "expected a pattern such as env:SNMP_* or file:/run/secrets/*"),
);

const scopedRole = z.strictObject({
  role: z.enum(SCOPABLE_ROLES, NOT_SCOPABLE),
  selector: z
    .string()
    .refine((text) => scopeProblem(text) === undefined, { error: ({ input }) => scopeProblem(String(input)) }),
  groups: z.array(z.string().min(1)).min(1),
});

const oidcSchema = z
  .strictObject({
    issuer: secureUrl,
    clientId: z.string().min(1),
    clientSecret: secretReferenceSetting.optional(),
    /** Absent: chosen from the provider's discovery document. */
    clientAuthMethod: z.enum(["client_secret_basic", "client_secret_post"]).optional(),
    scopes: z.array(z.string().min(1)).default(["openid", "profile", "email"]),
    nameClaim: z.string().min(1).default("preferred_username"),
    groupsClaim: z.string().min(1).default("groups"),
    /** The provider's groups that have each role. */
    roles: z.partialRecord(z.enum(ROLES), z.array(z.string().min(1))),
    scopedRoles: z.array(scopedRole).optional(),
    /** How long after a sign-in the reviews of a user count. Absent: `sessionLifetime`. */
    rolesLifetime: durationSetting.optional(),
  })
  .refine(({ clientAuthMethod, clientSecret }) => clientAuthMethod === undefined || clientSecret !== undefined, {
    path: ["clientAuthMethod"],
    error: "needs clientSecret",
  });

export const authSchema = z
  .strictObject({
    publicUrl: secureUrl
      .refine((url) => new URL(url).pathname === "/", "must not have a path")
      .transform((url) => new URL(url).origin)
      .optional(),
    sessionLifetime: durationSetting.prefault("12h"),
    oidc: oidcSchema.optional(),
    recordRole: z.enum(["admin", "operator"]).default("admin"),
    secretRefs: referencePatterns.default([]),
    credentialRefs: referencePatterns.default(["env:*", "agent:*"]),
    backupDirectory: z.string().refine(isAbsolute, "must be an absolute path").optional(),
  })
  .prefault({});

export type AuthSettings = z.infer<typeof authSchema>;
export type OidcSettings = z.infer<typeof oidcSchema>;

export const DEFAULT_AUTH: AuthSettings = authSchema.parse({});
