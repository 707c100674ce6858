/** User, SNMP, LLDP and Banner. */
import { z } from "zod";
import { integer, listOf, name, secret, text } from "./fields.ts";
import { type Kind, named } from "./kind.ts";
import { withoutUnitZero } from "./routing.ts";

const user = z.strictObject({
  name,
  role: name.optional().describe("admin, read-only, or a role of the device. A new user needs one."),
  passwordHash: secret.optional().describe("A hash in the device's format, as { secretRef: REF }."),
  sshKeys: listOf(z.string().regex(/^(?:ssh|ecdsa)-\S+ [\w+/=]+(?: \P{Cc}+)?$/u, "expected an OpenSSH public key"))
    .optional()
    .describe("List of OpenSSH public keys."),
});

const snmp = z.strictObject({
  contact: text.optional(),
  location: text.optional(),
  communities: listOf(z.strictObject({ name, secret }), (each) => each.name)
    .optional()
    .describe("Read-only. List of { name, secret: { secretRef: REF } }; the name is a label."),
});

const lldp = z.strictObject({
  enabled: z.boolean().describe("For the whole device."),
  interval: integer(5, 32_768).optional().describe("Seconds between advertisements."),
  disabledInterfaces: listOf(name).optional().describe("List of ports that neither send nor receive."),
});

const lines = z
  .string()
  .regex(/^[\n\P{Cc}]{1,2000}$/u, "expected up to 2,000 characters without control characters")
  .transform((given) => given.trimEnd())
  .optional();

const banner = z.strictObject({
  login: lines.describe("Shown before the login."),
  motd: lines.describe("Shown after the login."),
});

export type UserSpec = z.output<typeof user>;
export type SnmpSpec = z.output<typeof snmp>;
export type LldpSpec = z.output<typeof lldp>;
export type BannerSpec = z.output<typeof banner>;

const hasField = (spec: object): boolean => Object.values(spec).some((value) => value !== undefined);
const EMPTY = "expected at least one field";

export const userKind: Kind<UserSpec> = {
  schema: user,
  lists: { name: { isWatched: true }, sshKeys: { isWatched: true, carries: true } },
  identify: (spec) => named(spec.name),
};
export const snmpKind: Kind<SnmpSpec> = {
  schema: snmp.refine(hasField, EMPTY),
  lists: { communities: { key: ["name"], isWatched: true, carries: true } },
  identify: () => named(""),
};
export const lldpKind: Kind<LldpSpec> = {
  schema: lldp,
  lists: { disabledInterfaces: {} },
  normal: (spec) => ({ ...spec, disabledInterfaces: spec.disabledInterfaces?.map(withoutUnitZero) }),
  identify: () => named(""),
};
export const bannerKind: Kind<BannerSpec> = { schema: banner.refine(hasField, EMPTY), identify: () => named("") };
