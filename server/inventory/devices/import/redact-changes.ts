import { schemaPathOf } from "../../../../model/path.ts";
import { parseInstancePath } from "../../../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../../../model/schema.ts";
import { SECRET_VALUE_MARK } from "../../../../plan/device/secrets/possible-secrets.ts";
import { redactRecord } from "../../../../plan/device/secrets/redact-stored.ts";
import { schemaAlong } from "../../../../plan/schema-along.ts";

/** `redactRecord` of each change. A schema path without a secret is parsed only once. */
export function redactChanges<T extends { readonly path: string }>(
  changes: readonly T[],
  schema: Schema,
  isSecret: (node: DataSchemaNode, text?: string) => boolean,
): readonly T[] {
  const hasSecret = (node: DataSchemaNode): boolean =>
    isSecret(node) || (node.kind === "list" && node.keys.some((key) => isSecret(key)));
  const withoutSecret = new Set<string>();
  return changes.map((change) => {
    const schemaPath = schemaPathOf(change.path);
    if (SECRET_VALUE_MARK.test(JSON.stringify(change))) return redactRecord(change, schema, isSecret);
    if (withoutSecret.has(schemaPath)) return change;
    const parsed = parseInstancePath(schema, change.path);
    if (parsed.kind === "error" || schemaAlong(schema, parsed.value.path).some(hasSecret))
      return redactRecord(change, schema, isSecret);
    withoutSecret.add(schemaPath);
    return change;
  });
}
