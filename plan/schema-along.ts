import { type InstancePath, formatInstancePath } from "../model/path.ts";
import type { DataSchemaNode, Schema } from "../model/schema.ts";
import { patternSteps } from "../model/paths/path-pattern.ts";

/**
 * The schema nodes along an instance path, first to last, one for each segment.
 * Throws RangeError on a path that the schema does not have: paths of operations come from trees of the same schema.
 */
export function schemaAlong(schema: Schema, path: InstancePath): readonly DataSchemaNode[] {
  const steps = patternSteps(schema, path);
  if (steps.length < path.length) throw new RangeError(`the schema has no node for ${formatInstancePath(path)}`);
  return steps.map(({ node }) => node);
}
