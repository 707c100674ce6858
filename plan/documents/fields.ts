/**
 * Field types for the schemas of plan documents. The schemas use `zod/mini`, which the command line bundles: the whole
 * of zod would double the time that it needs to show a plan. Code that only needs their types uses `import type`.
 */
import * as z from "zod/mini";
import type { PlainJson } from "./plain-json.ts";

type DeepReadonly<T> = [PlainJson] extends [T] ? T : { readonly [Key in keyof T]: DeepReadonly<T[Key]> };

/** The type of the values that a schema accepts. */
export type Stored<Schema extends z.ZodMiniType> = DeepReadonly<z.output<Schema>>;

export const text = z.string();
export const texts = z.array(text);
export const flag = z.boolean();
export const count = z.int("a non-negative integer").check(z.minimum(0, "a non-negative integer"));
export const digest = z.string("a SHA-256 digest in hex").check(z.regex(/^[0-9a-f]{64}$/u, "a SHA-256 digest in hex"));

/** A flag that Tenure writes only as `true`. The published format also allows `false`. */
export const marker = flag as z.ZodMiniType<true>;

/** The meaning of a sentence, as in `model/coded-text.ts`. */
export const codeValues = z.array(z.union([text, texts]));
export const codes = z.array(z.strictObject({ code: text, values: codeValues }));

/** A value that only a YANG schema or a service definition can validate. */
export const anyJson = z.unknown() as z.ZodMiniType<PlainJson>;

/** The description appears in the published JSON Schema. */
export function described<Schema extends z.ZodMiniType>(schema: Schema, description: string): Schema {
  return schema.check(z.describe(description));
}

export function optional<Schema extends z.ZodMiniType>(
  schema: Schema,
  description?: string,
): z.ZodMiniExactOptional<Schema> {
  return z.exactOptional(description === undefined ? schema : described(schema, description));
}

/** Members of any name. `z.record` alone would not check the value of a member named `__proto__`. */
export function byName<Value>(each: z.ZodMiniType<Value>): z.ZodMiniType<Record<string, Value>> {
  const hasValidProto = (value: unknown): boolean => {
    const member = Object.getOwnPropertyDescriptor(value ?? {}, "__proto__");
    return member === undefined || z.safeParse(each, member.value).success;
  };
  const checked = z.unknown().check(z.refine(hasValidProto, { path: ["__proto__"], error: "a value of another form" }));
  return z.pipe(checked, z.record(text, each));
}
