import { z } from "zod";
import { NOT_SCOPABLE, SCOPABLE_ROLES, scopeProblem } from "../../../model/scoped-roles.ts";
import { durationField } from "../common.ts";
import { ROLES } from "../protocol.ts";
import type { Output } from "../schema.ts";
import { auditEntry } from "./views.ts";

export const signInRequest = z.union(
  [z.strictObject({ code: z.string() }), z.strictObject({ token: z.string().trim() })],
  { error: "expected either code or token" },
);
export type SignInRequest = Output<typeof signInRequest>;

export const oidcLoginQuery = z.object({
  for: z.enum(["console", "cli"]).default("console"),
  page: z
    .string()
    .regex(/^\/[!-~]{0,500}$/u, "expected a console page, such as /plans")
    .default("/"),
});
export type OidcLoginQuery = Output<typeof oidcLoginQuery>;

export const userName = z
  .string()
  .regex(
    /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._@+'#\\-]{0,127}$/u,
    "expected a login name or e-mail address of at most 128 characters",
  );

export const userRoles = z
  .array(z.enum(ROLES))
  .min(1)
  .transform((given) => ROLES.filter((role) => given.includes(role)));

export const scopedRoles = z
  .array(
    z.strictObject({
      role: z.enum(SCOPABLE_ROLES, NOT_SCOPABLE),
      selector: z
        .string()
        .trim()
        .refine((text) => scopeProblem(text) === undefined, { error: ({ input }) => scopeProblem(String(input)) })
        .describe("A selector or a device name."),
    }),
  )
  .max(100)
  .optional()
  .describe("Roles that hold only on some devices. For a user who has no others, give `viewer` in `roles`.");

export const tokenRequest = z.strictObject({
  user: userName.optional(),
  label: z
    .string()
    .regex(/^\P{C}{0,100}$/u, "expected at most 100 printable characters")
    .default(""),
  expires: durationField.prefault("90d"),
});
export type TokenRequest = Output<typeof tokenRequest>;

const time = z.string().describe("A time with an offset, or a duration before now such as 24h").optional();

export const auditQuery = z.object({
  actor: z.string().optional(),
  subject: z.string().optional(),
  action: z.string().describe("The start of an action, such as plan or plan.approve").optional(),
  search: z.string().describe("A part of a title, ticket, name or reason, in any case").optional(),
  result: auditEntry.shape.result.optional(),
  since: time,
  until: time,
  before: z.coerce.number<number>().int().min(1).describe("For the next page: the last id of this one").optional(),
  limit: z.coerce.number<number>().int().min(1).max(1000).default(100),
});
export type AuditQuery = Output<typeof auditQuery>;
