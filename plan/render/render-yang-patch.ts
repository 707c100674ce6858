/**
 * Operations as one YANG Patch (RFC 8072) for the datastore resource: ordered edits that a RESTCONF server carries out together or not at all.
 * An edit stands for one operation of the plan, so what the server says about an edit is about that operation.
 */
import { type JsonMember, type JsonObject, jsonObject, jsonString } from "../../codec/json/json-value.ts";
import type { WriteRestconfOptions } from "../../codec/path/restconf-path.ts";
import { ietfNamespace } from "../../codec/restconf-names.ts";
import { nodeToXml } from "../../codec/xml/data-to-xml.ts";
import { type XmlElement, xmlElement, xmlTextElement } from "../../codec/xml/xml-element.ts";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import type { InstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataNode } from "../../model/tree.ts";
import { nodesToIetfJson } from "./nodes-to-ietf-json.ts";
import type { Operation } from "../operation.ts";
import { type RestconfEdit, restconfEdits } from "./restconf-edits.ts";
import type { SecretOptions } from "./reveal.ts";

export interface YangPatchOptions extends SecretOptions, WriteRestconfOptions {
  /** Names the patch in the server's answer and in its log: the same for the same plan, another one for another plan. */
  readonly patchId: string;
}

/**
 * The document `ietf-yang-patch:yang-patch` with an edit for each operation, in plan order; `edit-id` is the operation's place, from 1.
 *
 * - create and replace are sent as `merge`: `create` fails where a server takes a default in use for existing data (RFC 6243, 2.1.2), and the
 *   base is proven anyway. Opaque content is sent as `replace`, since merging would mix two contents.
 * - A new entry of a user-ordered list is an `insert`, the only operation that brings content and says where; a reorder is a `move`.
 * - delete is sent as `remove`, which does not fail where the node is gone already. Implied deletes are not sent.
 * - Containers without presence on the way to a target need no edit: they exist through what is put into them (RFC 7950, 7.5.1).
 * - The keys in a target are those of the content that is sent to it.
 *
 * Errors: `sealed-value` where nothing reveals a secret, `opaque-content` for anydata that came as XML, and those of paths that are not of
 * this schema or lack a key.
 */
export function renderYangPatch(
  schema: Schema,
  operations: readonly Operation[],
  options: YangPatchOptions,
): Result<JsonObject> {
  const edits = encoded(restconfEdits(schema, operations, options), (node, above) =>
    nodesToIetfJson(schema, [node], above),
  );
  if (edits.kind === "error") return edits;
  const items = edits.value.map(({ leafs, value }) =>
    jsonObject([...leafs.map((leaf) => text(...leaf)), ...(value === undefined ? [] : [{ name: "value", value }])]),
  );
  const patch = jsonObject([text("patch-id", options.patchId), { name: "edit", value: { kind: "array", items } }]);
  return ok(jsonObject([{ name: "ietf-yang-patch:yang-patch", value: patch }]));
}

/** The same patch in XML. */
export function renderYangPatchXml(
  schema: Schema,
  operations: readonly Operation[],
  options: YangPatchOptions,
): Result<XmlElement> {
  const edits = encoded(restconfEdits(schema, operations, options), (node) => nodeToXml(schema, node));
  if (edits.kind === "error") return edits;
  const namespace = ietfNamespace("ietf-yang-patch");
  const leaf = (name: string, value: string): XmlElement => xmlTextElement({ namespace, name }, value);
  const parent = (name: string, children: readonly XmlElement[]): XmlElement =>
    xmlElement({ namespace, name, children });
  const elements = edits.value.map(({ leafs, value }) =>
    parent("edit", [...leafs.map((each) => leaf(...each)), ...(value === undefined ? [] : [parent("value", [value])])]),
  );
  return ok(parent("yang-patch", [leaf("patch-id", options.patchId), ...elements]));
}

interface EncodedEdit<Value> {
  readonly leafs: readonly [string, string][];
  readonly value: Value | undefined;
}

function encoded<Value>(
  edits: Result<readonly RestconfEdit[]>,
  encode: (node: DataNode, above: InstancePath) => Result<Value>,
): Result<readonly EncodedEdit<Value>[]> {
  if (edits.kind === "error") return edits;
  const values = edits.value.map(({ source, value }) => value && encode(value, source.path.slice(0, -1)));
  const problems = values.flatMap((value) => (value?.kind === "error" ? value.diagnostics : []));
  if (problems.length > 0) return failure(problems);
  return ok(
    edits.value.map(({ fields }, index) => ({
      leafs: Object.entries({ "edit-id": String(index + 1), ...fields }),
      value: values[index]?.kind === "ok" ? values[index].value : undefined,
    })),
  );
}

function text(name: string, value: string): JsonMember {
  return { name, value: jsonString(value) };
}
