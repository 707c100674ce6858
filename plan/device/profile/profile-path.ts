/** Reads a path of a profile against the modules of one device. A list step may omit keys, and then selects every value. */
import { keyReader } from "../../../codec/path/key-text.ts";
import { whyAbsent } from "../../../model/absence.ts";
import type { KeyValue, PathSegment } from "../../../model/path.ts";
import { type PathPattern, keysOf } from "../../../model/paths/path-pattern.ts";
import { scanPath } from "../../../model/paths/spelled-path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../../../model/schema.ts";

export interface PathProblem {
  /** `missing`: another release of the module may have the node or value. */
  readonly kind: "missing" | "invalid";
  readonly reason: string;
}

export type ProfilePath =
  /** The root has no node. */
  | { readonly kind: "found"; readonly pattern: PathPattern; readonly node: DataSchemaNode | undefined }
  /** The device lacks the module or feature, so there is nothing to protect. */
  | { readonly kind: "absent" }
  | PathProblem;

export function readProfilePath(schema: Schema, text: string): ProfilePath {
  const pattern = patternOf(text);
  if (typeof pattern === "string") return { kind: "invalid", reason: pattern };
  if (!pattern.every(({ module }) => isImplemented(schema, module))) return { kind: "absent" };
  let node: DataSchemaNode | undefined;
  for (const segment of pattern) {
    const step = stepTo(schema, node, segment);
    if (!("child" in step)) return step;
    node = step.child;
  }
  return { kind: "found", pattern, node };
}

function isImplemented(schema: Schema, module: string): boolean {
  return schema.modules.get(module)?.importOnly === false;
}

/** A string says why the text is no path. */
export function patternOf(text: string): PathPattern | string {
  const spelled = scanPath(text, "doubling");
  if (spelled.kind === "error") return spelled.diagnostics.map(({ message }) => message).join("; ");
  const pattern: PathSegment[] = [];
  for (const { qualifier, name, predicate } of spelled.value.segments) {
    const module = qualifier ?? pattern.at(-1)?.module;
    if (module === undefined) return `the first name needs its module, as in /MODULE:${name}`;
    if (predicate === undefined) pattern.push({ kind: "node", module, name });
    else if (predicate.kind === "keys") pattern.push({ kind: "entry", module, name, keys: predicate.keys });
    else if (predicate.kind === "value")
      pattern.push({ kind: "leaf-list-entry", module, name, value: predicate.value });
    else return `select an entry of ${name} by [KEY='VALUE'], not by its position`;
  }
  return pattern;
}

function stepTo(
  schema: Schema,
  parent: DataSchemaNode | undefined,
  segment: PathSegment,
): { readonly child: DataSchemaNode } | Exclude<ProfilePath, { kind: "found" }> {
  const id = `${segment.module}:${segment.name}`;
  const place = parent === undefined ? "at the top" : `in ${parent.name}`;
  const missing = { kind: "missing", reason: `the modules have no ${id} ${place}` } as const;
  if (parent !== undefined && !isParentSchema(parent)) return missing;
  const child = childSchemas(schema, parent).get(id);
  if (child === undefined) return whyAbsent(schema, parent, segment) === undefined ? missing : { kind: "absent" };
  const [problem] = keysOf(segment).flatMap((key) => keyProblem(schema, child, key) ?? []);
  return problem ?? { child };
}

/** Keys are matched as text, so any other spelling than the canonical one would select nothing. */
function keyProblem(schema: Schema, node: DataSchemaNode, { name, value }: KeyValue): PathProblem | undefined {
  const keys = node.kind === "list" ? node.keys : [];
  const leaf = node.kind === "leaf-list" && name === "." ? node : keys.find((key) => key.name === name);
  if (leaf === undefined) return { kind: "invalid", reason: `${node.name} has no key ${name}` };
  const read = keyReader(schema, { kind: "modules-or-alone" })(leaf, value);
  if (read.kind === "error")
    return { kind: "missing", reason: `${JSON.stringify(value)} is not a value of ${leaf.name}` };
  if (read.value.text === value) return undefined;
  return { kind: "invalid", reason: `write ${JSON.stringify(value)} as ${JSON.stringify(read.value.text)}` };
}
