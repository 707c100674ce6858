/** The relation between the API's schemas and TypeScript types. */
import type { z } from "zod";

type Scalar = string | number | boolean | null | undefined;

type DeepReadonly<T> = T extends Scalar
  ? T
  : T extends object
    ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> }
    : T;

/** A reply, or a request after validation. */
export type Output<Schema> = DeepReadonly<z.output<Schema>>;

/** A request as a client sends it. */
export type Input<Schema> = DeepReadonly<z.input<Schema>>;

/** JSON does not distinguish an absent field from an undefined one. */
type AsJson<T> = T extends Scalar
  ? T
  : T extends readonly (infer Element)[]
    ? readonly AsJson<Element>[]
    : T extends object
      ? { readonly [Key in keyof Required<T>]: AsJson<T[Key & keyof T]> }
      : T;

type Matching<A, B> = [A] extends [B]
  ? [B] extends [A]
    ? unknown
    : { readonly schemaAllowsMoreThan: A }
  : { readonly schemaDoesNotCover: A };

/** The schema of a type that is declared outside the API. It does not compile unless both have the same fields. */
export function schemaOf<T>() {
  return <Schema extends z.ZodType>(schema: Schema & Matching<AsJson<T>, AsJson<z.output<Schema>>>): z.ZodType<T, T> =>
    schema as z.ZodType<T, T>;
}
