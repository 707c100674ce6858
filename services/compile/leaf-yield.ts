/** Types the value of a leaf, or of one entry of a leaf-list. */
import { keyReader } from "../../codec/path/key-text.ts";
import { type PositionedValue, usualSpelling } from "../../codec/yaml/positioned-value.ts";
import { type Result, type SourcePosition, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import type { PlainValue } from "../../model/value.ts";
import { describeType, simpleTypesOf } from "../../model/values/canonical-value.ts";
import { isComputed, scalarAt } from "./data-template.ts";
import { atRule, ruleProblem, withInvalidValue } from "./rule-problem.ts";
import { secretReferenceOf, takesReference } from "./secret-reference.ts";
import type { CompileTarget, Yield } from "./yield.ts";

type Leaf = LeafSchema | LeafListSchema;

export function leafYield(
  made: Yield,
  schema: Leaf,
  data: PositionedValue | undefined,
  target: CompileTarget,
): Result<Yield> {
  const last = made.path.at(-1);
  if (last?.kind === "leaf-list-entry") {
    if (data === undefined) return withLiteral(made, schema, scalarAt(last.value, made.writer), target);
    return failure([
      ruleProblem("rule-value-not-taken", `${made.text} takes no value, because the path contains it`, data.position),
    ]);
  }
  if (schema.kind === "leaf" && meansEmpty(schema, data))
    return withLiteral(made, schema, scalarAt("", made.writer), target);
  if (data === undefined) {
    if (schema.kind === "leaf" && made.relation === "depends") return ok(made);
    return failure([
      ruleProblem("rule-value-missing", `${made.text} needs a value`, made.writer, describeType(schema.type)),
    ]);
  }
  const reference = secretReferenceOf(data, made.text, takesReference(schema, target));
  return reference === undefined
    ? withLiteral(made, schema, data, target)
    : mapOk(reference, (secretRef) => ({ ...made, secretRef }));
}

/** A leaf of type `empty` is set by no value, `true`, or the `[null]` of RFC 7951. */
function meansEmpty(schema: LeafSchema, data: PositionedValue | undefined): boolean {
  const only = data?.kind === "sequence" && data.items.length === 1 ? data.items[0] : data;
  const isMark =
    only === undefined ||
    (only.kind === "scalar" && (only.value === null || usualSpelling(String(only.value)) === "true"));
  return isMark && simpleTypesOf(schema.type).every((type) => type.kind === "empty");
}

function withLiteral(made: Yield, schema: Leaf, data: PositionedValue, target: CompileTarget): Result<Yield> {
  const given = data.kind === "scalar" ? (data.written ?? String(data.value)) : "";
  if (target.isSecret(schema, given) && target.acceptsLiteral?.(given) !== true)
    return secretProblem(schema, made.writer);
  return mapOk(typedValue(schema, data, made.text, target), (value) => {
    if (schema.kind === "leaf") return { ...made, value };
    const entry = { kind: "leaf-list-entry", module: schema.module, name: schema.name, value: value.text } as const;
    const path = [...made.path.slice(0, -1), entry];
    return { ...made, path, text: formatInstancePath(path), value };
  });
}

/** Errors start with `subject` and never quote a secret. */
export function typedValue(
  leaf: Leaf,
  data: PositionedValue,
  subject: string,
  target: CompileTarget,
): Result<PlainValue> {
  const invalid = (why: string, expected = describeType(leaf.type)): Result<never> =>
    failure([ruleProblem("rule-value", `${subject}: ${why}`, data.position, expected)]);
  if (data.kind !== "scalar") {
    const message = `${subject} takes one value, not a ${data.kind === "map" ? "map" : "list"}`;
    const code = isComputed(data) ? "expression-value" : "document-field";
    return failure([ruleProblem(code, message, data.position, describeType(leaf.type))]);
  }
  if (data.value === null) return invalid("the value is missing");
  if (typeof data.value === "number") return invalid("an unquoted fraction may lose digits", "the number in quotes");
  const text = data.written ?? String(data.value);
  const read = withInvalidValue(readAsTyped(target.schema, leaf, text), text);
  if (read.kind === "ok") return read;
  return target.isSecret(leaf, text)
    ? invalid("invalid secret")
    : atRule("rule-value", subject, data.position, read.diagnostics);
}

/** A type that accepts `0x8100` or `True` gets that text. Others get the number or boolean that it means in YAML. */
export function readAsTyped(schema: Schema, leaf: Leaf, text: string): Result<PlainValue> {
  const read = keyReader(schema, { kind: "modules-or-alone" });
  const typed = read(leaf, text);
  if (typed.kind === "ok" || usualSpelling(text) === text) return typed;
  const meant = read(leaf, usualSpelling(text));
  return meant.kind === "ok" && meant.value.type === "string" ? typed : meant;
}

/** A key cannot be encrypted. Stored services keep those that became secrets by the guess. */
export function isRefusedKey(key: LeafSchema, text: string | undefined, target: CompileTarget): boolean {
  if (!target.isSecret(key, text)) return false;
  return target.isGuessed?.(key) !== true || target.acceptsLiteral?.(text ?? "") !== true;
}

export function secretProblem(schema: Leaf, position: SourcePosition): Result<never> {
  const expected =
    schema.kind === "leaf" && schema.isKey
      ? "a profile rule with returned: clear, since a list key cannot be encrypted"
      : "value: { secretRef: env:NAME }";
  return failure([
    ruleProblem("rule-secret-literal", `${schema.schemaPath} is a secret; a literal is refused`, position, expected),
  ]);
}
