/** Edits addressed by path, as gNMI and RESTCONF send them. */
import { type InstancePath, type PathSegment, formatInstancePath } from "../../model/path.ts";
import {
  type DataSchemaNode,
  type ParentSchemaNode,
  type Schema,
  type TypeSchema,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import { type DataNode, segmentOf } from "../../model/tree.ts";
import type { PlainValue, Value } from "../../model/value.ts";
import { parseValue } from "../../model/values/canonical-value.ts";
import { type EditNode, type EditOperation, type InsertPoint, removes } from "./edit.ts";

export interface PathEdit {
  readonly operation: Exclude<EditOperation, "none">;
  /** One instance, with canonical key values: neither the root nor a whole list. */
  readonly path: InstancePath;
  /** The node at `path`; absent for `delete` and `remove`. */
  readonly node?: DataNode;
  readonly insert?: InsertPoint;
}

/**
 * Writes create missing ancestors. `delete` and `remove` fail with data-missing below a list entry or presence container
 * that does not exist. Throws a RangeError on a path that is not in the schema.
 */
export function editAt(schema: Schema, { operation, path, node, insert }: PathEdit): EditNode {
  const descend = (parent: ParentSchemaNode | undefined, depth: number): EditNode => {
    const segment = path[depth];
    const found = segment && childSchemas(schema, parent).get(`${segment.module}:${segment.name}`);
    if (segment === undefined || found === undefined) throw new RangeError(`no data node ${formatInstancePath(path)}`);
    if (depth < path.length - 1 && isParentSchema(found)) {
      const base = { path: path.slice(0, depth + 1), operation: removes(operation) ? "none" : "merge" } as const;
      return addressing(schema, found, segment, { ...base, children: [descend(found, depth + 1)] });
    }
    if (node === undefined) return addressing(schema, found, segment, { path, operation, children: [] });
    const edit = writing(node, path, operation);
    return "insert" in edit ? { ...edit, insert } : edit;
  };
  return descend(undefined, 0);
}

/** An edit that names a node and carries no value. */
function addressing(
  schema: Schema,
  node: DataSchemaNode,
  segment: PathSegment,
  { children, ...base }: Pick<EditNode, "path" | "operation"> & { readonly children: readonly EditNode[] },
): EditNode {
  switch (node.kind) {
    case "container":
      return { ...base, kind: "container", schema: node, children };
    case "list": {
      const given = segment.kind === "entry" ? segment.keys : [];
      const keys = node.keys.map((key, index) => keyValue(schema, key.type, given[index]?.value));
      return { ...base, kind: "entry", schema: node, keys, insert: undefined, children };
    }
    case "leaf":
      return { ...base, kind: "leaf", schema: node, value: undefined };
    case "leaf-list": {
      const value = keyValue(schema, node.type, segment.kind === "leaf-list-entry" ? segment.value : undefined);
      return { ...base, kind: "leaf-list-entry", schema: node, value, insert: undefined };
    }
    case "anydata":
    case "anyxml":
      return { ...base, kind: "anydata", schema: node, data: undefined };
  }
}

function writing(node: DataNode, path: InstancePath, operation: EditOperation): EditNode {
  const base = { path, operation };
  const below = "children" in node ? [...node.children.values()] : [];
  const children = below.map((child) => writing(child, [...path, segmentOf(child)], "merge"));
  switch (node.kind) {
    case "container":
      return { ...base, kind: "container", schema: node.schema, children };
    case "entry":
      return { ...base, kind: "entry", schema: node.schema, keys: node.keys.map(plain), insert: undefined, children };
    case "leaf":
      return { ...base, kind: "leaf", schema: node.schema, value: plain(node.value) };
    case "leaf-list-entry":
      return { ...base, kind: "leaf-list-entry", schema: node.schema, value: plain(node.value), insert: undefined };
    case "anydata":
      return { ...base, kind: "anydata", schema: node.schema, data: node };
  }
}

function keyValue(schema: Schema, type: TypeSchema, text: string | undefined): PlainValue {
  const parsed = text === undefined ? undefined : parseValue(type, text, { schema, form: { kind: "canonical" } });
  if (parsed?.kind !== "ok") throw new RangeError("a key of the path is missing or invalid");
  return parsed.value;
}

function plain(value: Value): PlainValue {
  if (value.kind !== "plain") throw new RangeError("a device cannot store a redacted value");
  return value;
}
