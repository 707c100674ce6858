/** Paths that select several nodes. */
import type { InstancePath, KeyValue, PathSegment } from "../path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../schema.ts";
import { type Children, type DataNode, hasChildren, segmentOf } from "../tree.ts";
import { segmentsOf } from "./path-text.ts";

/** A path in which an omitted list key matches every value. A list segment of kind `node` omits all its keys. */
export type PathPattern = InstancePath;

/** As the module of a pattern's segment, it matches every module. */
export const ANY_MODULE = "*";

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

/** The value of a leaf-list entry is its key `.`. */
export function keysOf(segment: PathSegment | undefined): readonly KeyValue[] {
  if (segment?.kind === "leaf-list-entry") return [{ name: ".", value: segment.value }];
  return segment?.kind === "entry" ? segment.keys : [];
}

/** Undefined if the segment omits the key. */
export function keyOf(segment: PathSegment | undefined, name: string): string | undefined {
  return keysOf(segment).find((key) => key.name === name)?.value;
}

/** Whether a pattern's segment selects a path's. `fits` compares the values of a key. */
export function selects(
  wanted: PathSegment | undefined,
  segment: PathSegment,
  fits: (wanted: string, found: string | undefined) => boolean = Object.is,
): boolean {
  if (wanted?.name !== segment.name || (wanted.module !== segment.module && wanted.module !== ANY_MODULE)) return false;
  return keysOf(wanted).every(({ name, value }) => fits(value, keyOf(segment, name)));
}

/** The nodes that a pattern selects, in document order. */
export function matchPattern(children: Children, pattern: PathPattern, above: InstancePath = []): readonly Match[] {
  const [wanted, ...rest] = pattern;
  return [...children.values()].flatMap((node) => {
    const segment = segmentOf(node);
    if (!selects(wanted, segment)) return [];
    const path = [...above, segment];
    if (rest.length === 0) return [{ path, node }];
    return hasChildren(node) ? matchPattern(node.children, rest, path) : [];
  });
}

/** Whether a path is at, above or below a node that the pattern selects. A list without keys stands for all entries. */
export function overlapTest(pattern: PathPattern): (path: string) => boolean {
  return (path) => overlapsPath(pattern, segmentsOf(path));
}

export function overlapsPath(pattern: PathPattern, path: InstancePath): boolean {
  return path
    .slice(0, pattern.length)
    .every((segment, index) => selects(pattern[index], segment, segment.kind === "node" ? () => true : Object.is));
}
