/** Redacts values that were stored in clear text before a secret rule covered them. */
import { type PathSegment, formatInstancePath } from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { REDACTED } from "../../../model/redacted.ts";
import { schemaAlong } from "../../schema-along.ts";
import { SECRET_VALUE_MARK } from "./possible-secrets.ts";

/** A record about one node, such as an explanation or evidence, without secrets in its path or its values. */
export function redactRecord<T extends { readonly path: string }>(
  record: T,
  schema: Schema,
  isSecret: (node: DataSchemaNode, text?: string) => boolean,
): T {
  const parsed = parseInstancePath(schema, record.path);
  if (parsed.kind === "error") return record;
  const schemas = schemaAlong(schema, parsed.value.path);
  const path = formatInstancePath(
    parsed.value.path.map((segment, depth): PathSegment => {
      const node = schemas[depth];
      if (node === undefined || segment.kind === "node") return segment;
      if (segment.kind === "leaf-list-entry")
        return isSecret(node, segment.value) && !FINGERPRINT.test(segment.value)
          ? { ...segment, value: REDACTED }
          : segment;
      if (node.kind !== "list" || !node.keys.some((key, at) => isSecret(key, segment.keys[at]?.value))) return segment;
      return { ...segment, keys: segment.keys.map(({ name }) => ({ name, value: REDACTED })) };
    }),
  );
  const last = schemas.at(-1);
  const hasSecret =
    last !== undefined && (isSecret(last) || (last.kind === "list" && last.keys.some((key) => isSecret(key))));
  if (!hasSecret && path === record.path && !SECRET_VALUE_MARK.test(JSON.stringify(record))) return record;
  const redact = (name: string, value: unknown): unknown => {
    if (name === "order" && hasSecret) return [];
    if (name === "text" && (hasSecret || (last !== undefined && isSecret(last, String(value))))) return REDACTED;
    // The path itself, or an ancestor that may contain the same key.
    if (
      path !== record.path &&
      typeof value === "string" &&
      value.endsWith("]") &&
      value !== record.path &&
      record.path.startsWith(value)
    ) {
      return redactRecord({ path: value }, schema, isSecret).path;
    }
    return value === record.path ? path : value;
  };
  return JSON.parse(JSON.stringify(record, redact)) as T;
}

const FINGERPRINT = /:[0-9a-f]{64}$/;
