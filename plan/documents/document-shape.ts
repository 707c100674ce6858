/**
 * The forms of plan documents, once: for reading JSON that comes from outside and for the JSON Schemas that are published
 * of it. A reader names every problem with its place and repairs nothing.
 */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";

export interface Shape {
  readonly check: (value: unknown, path: string, problems: Diagnostic<"document-form">[]) => void;
  /** JSON Schema (2020-12) that takes exactly what `check` finds nothing wrong with. */
  readonly schema: JsonSchema;
}

export type JsonSchema = Readonly<Record<string, unknown>>;

/**
 * The value as `T` where the shape accepts it. The caller vouches that the shape says what the type says: the compiler cannot.
 */
export function readShape<T>(shape: Shape, value: unknown): Result<T> {
  const problems: Diagnostic<"document-form">[] = [];
  shape.check(value, "", problems);
  return problems.length > 0 ? failure(problems) : ok(value as T);
}

function wrong(path: string, expected: string, problems: Diagnostic<"document-form">[]): void {
  const place = { kind: "field", path: path === "" ? "/" : path } as const;
  problems.push({
    code: "document-form",
    severity: "error",
    message: `expected ${expected}`,
    places: [place],
    expected,
  });
}

export const text: Shape = {
  schema: { type: "string" },
  check: (value, path, problems) => {
    if (typeof value !== "string") wrong(path, "a string", problems);
  },
};

export const flag: Shape = {
  schema: { type: "boolean" },
  check: (value, path, problems) => {
    if (typeof value !== "boolean") wrong(path, "true or false", problems);
  },
};

export const count: Shape = {
  schema: { type: "integer", minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
  check: (value, path, problems) => {
    if (typeof value !== "number" || !Number.isSafeInteger(value) || value < 0)
      wrong(path, "a non-negative integer", problems);
  },
};

const DIGEST = /^[0-9a-f]{64}$/u;

/** SHA-256 in lower-case hex. */
export const digest: Shape = {
  schema: { type: "string", pattern: DIGEST.source },
  check: (value, path, problems) => {
    if (typeof value !== "string" || !DIGEST.test(value)) wrong(path, "a SHA-256 digest in hex", problems);
  },
};

/** Anything: what it has to be only a schema knows. */
export const anyJson: Shape = { schema: {}, check: () => undefined };

/** The same form, with words for whoever reads the published schema. */
export function described(shape: Shape, description: string): Shape {
  return { ...shape, schema: { description, ...shape.schema } };
}

export function oneOf(words: readonly string[]): Shape {
  return {
    schema: { enum: words },
    check: (value, path, problems) => {
      if (typeof value !== "string" || !words.includes(value)) wrong(path, `one of ${words.join(", ")}`, problems);
    },
  };
}

export function arrayOf(each: Shape): Shape {
  return {
    schema: { type: "array", items: each.schema },
    check: (value, path, problems) => {
      if (!Array.isArray(value)) wrong(path, "an array", problems);
      else for (const [index, item] of value.entries()) each.check(item, `${path}/${String(index)}`, problems);
    },
  };
}

/** Members of any name. */
export function recordOf(each: Shape): Shape {
  return {
    schema: { type: "object", additionalProperties: each.schema },
    check: (value, path, problems) => {
      if (!isObject(value)) wrong(path, "an object", problems);
      else for (const [name, member] of Object.entries(value)) each.check(member, `${path}/${name}`, problems);
    },
  };
}

/** Exactly these members; those of `optional` may be absent. */
export function objectOf(
  required: Readonly<Record<string, Shape>>,
  optional: Readonly<Record<string, Shape>> = {},
): Shape {
  const members = [...Object.entries(required), ...Object.entries(optional)];
  const known = new Map(members);
  return {
    schema: {
      type: "object",
      properties: Object.fromEntries(members.map(([name, { schema }]) => [name, schema])),
      required: Object.keys(required),
      additionalProperties: false,
    },
    check: (value, path, problems) => {
      if (!isObject(value)) {
        wrong(path, "an object", problems);
        return;
      }
      for (const name of Object.keys(required)) {
        if (!Object.hasOwn(value, name)) wrong(`${path}/${name}`, "this member", problems);
      }
      for (const [name, member] of Object.entries(value)) {
        const shape = known.get(name);
        if (shape === undefined) wrong(`${path}/${name}`, "no such member", problems);
        else shape.check(member, `${path}/${name}`, problems);
      }
    },
  };
}

/** A union discriminated by the member `tag`. */
export function unionOf(tag: string, shapes: Readonly<Record<string, Shape>>): Shape {
  return {
    schema: {
      type: "object",
      required: [tag],
      oneOf: Object.entries(shapes).map(([word, { schema }]) => ({
        ...schema,
        properties: { ...(schema["properties"] as JsonSchema | undefined), [tag]: { const: word } },
      })),
    },
    check: (value, path, problems) => {
      const word = isObject(value) ? value[tag] : undefined;
      const shape = typeof word === "string" && Object.hasOwn(shapes, word) ? shapes[word] : undefined;
      if (shape === undefined) wrong(`${path}/${tag}`, `one of ${Object.keys(shapes).join(", ")}`, problems);
      else shape.check(value, path, problems);
    },
  };
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
