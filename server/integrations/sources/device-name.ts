/** The setting `deviceName`, such as `{site}-{name}`. */
import { z } from "zod";

const FIELDS = ["name", "id", "site", "location", "tenant", "role"] as const;
const FIELD = new RegExp(`\\{(${FIELDS.join("|")})\\}`, "gu");
const FORM = `expected a quoted template such as "{site}-{name}", with {name} or {id}. It may also have {site}, {location}, {tenant}, {role}, letters, digits, dots, underscores and hyphens`;

type NameFields = Readonly<Record<(typeof FIELDS)[number], string | undefined>>;

export const DEVICE_NAME = /^[A-Za-z0-9][\w.-]{0,62}$/u;

export const nameTemplate = z
  .string(FORM)
  .refine((text) => /\{(?:name|id)\}/u.test(text) && DEVICE_NAME.test(text.replace(FIELD, "x")), FORM);

/** A field without a value stays in braces, which makes the name invalid and shows why. */
export function filledName(template: string, fields: NameFields): string {
  return template.replace(FIELD, (whole, field: keyof NameFields) => fields[field] ?? whole);
}
