/** Configuration as the updates of a Get or Subscribe reply. */
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { type JsonValue, formatJson, jsonObject } from "../../../codec/json/json-value.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { type DataNode, type DataTree, childrenOf, hasChildren } from "../../../model/tree.ts";
import { type Value, displayValue } from "../../../model/value.ts";
import type { Encoding, Path, TypedValue, Update } from "../../../proto/gnmi.ts";
import type { GnmiServerOptions } from "./options.ts";
import { type Instance, type Selection, childInstances, selected } from "./selection.ts";
import { accepted } from "./status.ts";

export interface ReplyForm {
  readonly encoding: Encoding;
  readonly replies: GnmiServerOptions["replies"];
}

export function updatesOf(tree: DataTree, { origin, steps }: Selection, { encoding, replies }: ReplyForm): Update[] {
  const byLeaf = replies === "leaves" || encoding === "PROTO";
  if (steps.length === 0 && !byLeaf)
    return [{ path: { origin }, val: encodeJson(accepted(dataToJson(tree, { defaults: "write" })), encoding) }];
  const instances = selected(tree.roots, steps);
  return grouped(byLeaf ? instances.flatMap(leavesOf) : instances).map(({ path, nodes }) => ({
    path: { origin, ...wirePath(path, encoding) },
    val: (encoding === "PROTO" ? scalarOf(nodes) : undefined) ?? encodeJson(jsonOf(tree.schema, nodes), encoding),
  }));
}

/** An empty presence container counts as a leaf, or it would be lost. */
function leavesOf(instance: Instance): readonly Instance[] {
  const children = childInstances(instance);
  return children.length === 0 ? [instance] : children.flatMap(leavesOf);
}

/** One node, or all entries of a leaf-list. */
type Group = [DataNode, ...DataNode[]];

function grouped(instances: readonly Instance[]): readonly { path: InstancePath; nodes: Group }[] {
  const groups = new Map<unknown, { path: InstancePath; nodes: Group }>();
  for (const { path, node } of instances) {
    const key = node.kind === "leaf-list-entry" ? `${formatInstancePath(path.slice(0, -1))}/${node.schema.id}` : path;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { path, nodes: [node] });
    else group.nodes.push(node);
  }
  return [...groups.values()];
}

function wirePath(path: InstancePath, encoding: Encoding): Path {
  return {
    elem: path.map((segment, depth) => ({
      name:
        encoding === "JSON_IETF" && segment.module !== path[depth - 1]?.module
          ? `${segment.module}:${segment.name}`
          : segment.name,
      key: segment.kind === "entry" ? Object.fromEntries(segment.keys.map(({ name, value }) => [name, value])) : {},
    })),
  };
}

function jsonOf(schema: Schema, nodes: Group): JsonValue {
  const [node] = nodes;
  const member = accepted(dataToJson({ schema, roots: childrenOf(nodes) }, { defaults: "write" })).members[0]?.value;
  const value = (node.kind === "entry" && member?.kind === "array" ? member.items[0] : member) ?? jsonObject([]);
  if (!hasChildren(node) || value.kind !== "object") return value;
  // RFC 7951, 4: the top-level members of a text are qualified.
  return jsonObject(
    value.members.map((each) =>
      each.name.includes(":") ? each : { ...each, name: `${node.schema.module}:${each.name}` },
    ),
  );
}

function encodeJson(json: JsonValue, encoding: Encoding): TypedValue {
  const bytes = Buffer.from(formatJson(encoding === "JSON" ? unqualified(json) : json, { layout: "compact" }));
  return encoding === "JSON" ? { jsonVal: bytes } : { jsonIetfVal: bytes };
}

function unqualified(json: JsonValue): JsonValue {
  if (json.kind === "object")
    return jsonObject(
      json.members.map(({ name, value }) => ({ name: name.replace(/^.*:/u, ""), value: unqualified(value) })),
    );
  return json.kind === "array" ? { ...json, items: json.items.map(unqualified) } : json;
}

function scalarOf(nodes: Group): TypedValue | undefined {
  const element = nodes.flatMap((node) => ("value" in node ? [scalar(node.value)] : []));
  return nodes[0].kind === "leaf-list-entry" ? { leaflistVal: { element } } : element[0];
}

function scalar(value: Value): TypedValue {
  const { type } = value;
  const text = displayValue(value);
  if (type.startsWith("uint")) return { uintVal: text };
  if (type.startsWith("int")) return { intVal: text };
  if (type === "boolean" || type === "empty") return { boolVal: text !== "false" };
  if (type === "decimal64")
    return { decimalVal: { digits: text.replace(".", ""), precision: text.length - text.indexOf(".") - 1 } };
  return type === "binary" ? { bytesVal: Buffer.from(text, "base64") } : { stringVal: text };
}
