/** Paths that select several nodes. */
import type { InstancePath, PathSegment } from "../path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../schema.ts";
import { type Children, type DataNode, entryKeys, hasChildren, pathText, segmentOf } from "../tree.ts";

/** A path in which an omitted list key matches every value. A list segment of kind `node` omits all its keys. */
export type PathPattern = InstancePath;

export interface PatternStep {
  readonly segment: PathSegment;
  readonly node: DataSchemaNode;
}

export interface Match {
  readonly path: InstancePath;
  readonly node: DataNode;
}

/** The schema node of each segment, up to the first that the schema lacks. */
export function patternSteps(schema: Schema, pattern: PathPattern): readonly PatternStep[] {
  const steps: PatternStep[] = [];
  for (const segment of pattern) {
    const parent = steps.at(-1)?.node;
    if (parent !== undefined && !isParentSchema(parent)) break;
    const node = childSchemas(schema, parent).get(`${segment.module}:${segment.name}`);
    if (node === undefined) break;
    steps.push({ segment, node });
  }
  return steps;
}

/** Whether the step is a list with an omitted key. */
export function isWildcard({ segment, node }: PatternStep): boolean {
  return node.kind === "list" && (segment.kind !== "entry" || segment.keys.length < node.keys.length);
}

/** Undefined if the segment omits the key. */
export function keyOf(segment: PathSegment, name: string): string | undefined {
  return segment.kind === "entry" ? segment.keys.find((key) => key.name === name)?.value : undefined;
}

/** The nodes that a pattern selects, in document order. */
export function matchPattern(children: Children, pattern: PathPattern, above: InstancePath = []): readonly Match[] {
  const [segment, ...rest] = pattern;
  if (segment === undefined) return [];
  return [...children.values()]
    .filter((node) => matchesSegment(node, segment))
    .flatMap((node) => {
      const path = [...above, segmentOf(node)];
      if (rest.length === 0) return [{ path, node }];
      return hasChildren(node) ? matchPattern(node.children, rest, path) : [];
    });
}

function matchesSegment(node: DataNode, segment: PathSegment): boolean {
  if (node.schema.name !== segment.name || node.schema.module !== segment.module) return false;
  if (segment.kind === "leaf-list-entry") return "value" in node && pathText(node.value) === segment.value;
  if (segment.kind === "node" || node.kind !== "entry") return true;
  const keys = entryKeys(node);
  return segment.keys.every(({ name, value }) => keys.some((key) => key.name === name && key.value === value));
}
