/** A SetRequest as edits of the datastore: all deletes, then all replaces, then all updates (gNMI 3.4). */
import { decodeText } from "../../../codec/decode-text.ts";
import { dataFromJson } from "../../../codec/json/data-from-json.ts";
import { valueToJson } from "../../../codec/json/data-to-json.ts";
import { type JsonValue, jsonObject, jsonString } from "../../../codec/json/json-value.ts";
import { parseJson } from "../../../codec/json/parse-json.ts";
import { type DataSchemaNode, type Schema, isParentSchema } from "../../../model/schema.ts";
import { type DataTree, findNode, walkTree } from "../../../model/tree.ts";
import type { SetRequest, TypedValue, Update } from "../../../proto/gnmi.ts";
import { applyEdit } from "../../datastore/apply-edit.ts";
import type { EditNode } from "../../datastore/edit.ts";
import { type PathEdit, editAt } from "../../datastore/path-edit.ts";
import type { Device } from "../../device.ts";
import type { GnmiServerOptions } from "./options.ts";
import { type Instance, type Step, childNamed, selected, selectionOf } from "./selection.ts";
import { Refusal, accepted } from "./status.ts";

export function setEdits(device: Device, options: GnmiServerOptions, request: SetRequest): readonly EditNode[] {
  if (request.unionReplace !== undefined)
    throw new Refusal("operation-not-supported", "union_replace is not supported");
  const { schema } = device;
  const edits: EditNode[] = [];
  // Each step selects from the result of the steps before it. The device reports their errors when it writes.
  let tree = device.datastores.running;
  const rules = { errorOption: "rollback-on-error", basicMode: "explicit", quirks: device.rules.quirks } as const;
  const add = (operation: PathEdit["operation"], instances: readonly Instance[]): void => {
    const next = instances.map(({ path, node }) =>
      editAt(schema, { operation, path, ...(operation === "remove" ? {} : { node }) }),
    );
    for (const edit of next) edits.push(edit);
    tree = applyEdit(tree, next, rules).tree;
  };
  const read = ({ path, val = {} }: Update): [readonly Step[], DataTree] => {
    const { steps } = selectionOf(schema, options, request.prefix, path);
    return [steps, treeOf(schema, steps, val)];
  };
  for (const path of request.delete ?? []) {
    const { steps } = selectionOf(schema, options, request.prefix, path);
    if (isKey(steps)) throw new Refusal("invalid-value", "a list key cannot be deleted");
    add("remove", selected(tree.roots, steps));
  }
  for (const [steps, value] of (request.replace ?? []).map(read)) {
    const isStale = ({ path, node }: Instance): boolean =>
      node.kind === "leaf-list-entry" || findNode(value, path) === undefined;
    if (isKey(steps)) add("merge", selected(value.roots, []));
    else {
      add("remove", selected(tree.roots, steps).filter(isStale));
      add("replace", selected(value.roots, steps));
    }
  }
  for (const [, value] of (request.update ?? []).map(read)) add("merge", selected(value.roots, []));
  return edits;
}

function isKey(steps: readonly Step[]): boolean {
  const node = steps.at(-1)?.schema;
  return node?.kind === "leaf" && node.isKey;
}

/** The configuration that consists of one value at its path. JSON_IETF is read strictly. */
function treeOf(schema: Schema, steps: readonly Step[], value: TypedValue): DataTree {
  const json = steps.reduceRight(enclose, jsonOf(value));
  const options = { unknown: "error", nodes: "all", defaultsMode: "explicit" } as const;
  const tree = accepted(
    value.jsonIetfVal === undefined
      ? dataFromJson(schema, qualified(schema, undefined, json), { ...options, quirks: ["stringly", "loose-identity"] })
      : dataFromJson(schema, json, options),
  );
  for (const { node } of walkTree(tree)) {
    if (!node.schema.config) throw new Refusal("invalid-value", `${node.schema.name} is not configuration`);
  }
  const entry = steps.slice(0, steps.map(({ keys }) => keys.length > 0).lastIndexOf(true) + 1);
  if (entry.length > 0 && selected(tree.roots, entry).length === 0)
    throw new Refusal("invalid-value", "the keys in the value differ from those in the path");
  return tree;
}

function enclose(value: JsonValue, { schema, keys }: Step): JsonValue {
  if (schema.kind !== "list") return jsonObject([{ name: schema.id, value }]);
  if (value.kind !== "object") throw new Refusal("invalid-value", `an entry of ${schema.name} must be an object`);
  const missing = schema.keys.flatMap((leaf, at) => {
    const key = keys[at];
    if (key === undefined) throw new Refusal("invalid-value", `the path lacks the key ${leaf.name} of ${schema.name}`);
    const isGiven = value.members.some(({ name }) => name === leaf.name || name === leaf.id);
    return isGiven ? [] : [{ name: leaf.name, value: valueToJson(key) }];
  });
  return jsonObject([
    { name: schema.id, value: { kind: "array", items: [jsonObject([...missing, ...value.members])] } },
  ]);
}

function qualified(schema: Schema, node: DataSchemaNode | undefined, json: JsonValue): JsonValue {
  if (node?.kind === "leaf" && node.type.kind === "empty" && json.kind === "boolean" && json.value)
    return { kind: "array", items: [{ kind: "null" }] };
  if (json.kind === "array") return { ...json, items: json.items.map((item) => qualified(schema, node, item)) };
  if (json.kind !== "object" || (node !== undefined && !isParentSchema(node))) return json;
  return jsonObject(
    json.members.map(({ name, value }) => {
      const child = childNamed(schema, node, name);
      return { name: child.id, value: qualified(schema, child, value) };
    }),
  );
}

function jsonOf({ jsonIetfVal, jsonVal = jsonIetfVal, ...scalar }: TypedValue): JsonValue {
  if (jsonVal !== undefined) return accepted(parseJson(accepted(decodeText(jsonVal, "value")), { source: "value" }));
  if (scalar.leaflistVal !== undefined) return { kind: "array", items: scalar.leaflistVal.element?.map(jsonOf) ?? [] };
  if (scalar.boolVal !== undefined) return { kind: "boolean", value: scalar.boolVal };
  const number = scalar.intVal ?? scalar.uintVal ?? scalar.doubleVal;
  if (number !== undefined) return { kind: "number", text: String(number) };
  const text = scalar.stringVal ?? (scalar.bytesVal && Buffer.from(scalar.bytesVal).toString("base64"));
  if (text === undefined)
    throw new Refusal("operation-not-supported", "the value is missing or of an unsupported type");
  return jsonString(text);
}
