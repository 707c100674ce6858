/** Reads the body of an edit, strictly. */
import { decodeText } from "../../../codec/decode-text.ts";
import { dataFromJson } from "../../../codec/json/data-from-json.ts";
import { type JsonObject, memberOf } from "../../../codec/json/json-value.ts";
import { parseJson } from "../../../codec/json/parse-json.ts";
import { encloseJson, encloseXml } from "../../../codec/path/enclose.ts";
import { pathSteps } from "../../../codec/path/path-steps.ts";
import { dataFromXml } from "../../../codec/xml/data-from-xml.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { type XmlElement, childElements, textOf, xmlElement } from "../../../codec/xml/xml-element.ts";
import { type InstancePath, segmentKey } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { type Children, type DataNode, findNode, hasChildren, walkTree } from "../../../model/tree.ts";
import { HttpRefusal, type Request, badRequest, valid } from "./messages.ts";

/** A JSON object or an XML element, for the sake of its members or children. */
export type Content = JsonObject | XmlElement;

export function parseBody({ body, headers }: Request): Content {
  const text = valid(decodeText(body, "body"));
  if (headers["content-type"]?.includes("+xml") === true) {
    const xml = parseXml(text);
    if (xml.kind === "ok") return xmlElement({ namespace: "", name: "", children: [xml.value] });
  } else {
    const json = parseJson(text, { source: "body" });
    if (json.kind === "ok" && json.value.kind === "object") return json.value;
  }
  throw new HttpRefusal(400, "malformed-message", "the body is not well-formed");
}

/** The container or the list entries with this JSON name. */
export function partsOf(content: Content, name: string): readonly Content[] {
  if (content.kind === "element")
    return childElements(content).filter((child) => child.name === name.replace(/^.*:/u, ""));
  const value = memberOf(content, name);
  return (value?.kind === "array" ? value.items : [value]).filter((item) => item?.kind === "object");
}

export function partOf(content: Content, name: string): Content {
  const [part] = partsOf(content, name);
  if (part === undefined) throw new HttpRefusal(400, "missing-element", `${name} is missing`);
  return part;
}

export function leafOf(content: Content, name: string): string | undefined {
  if (content.kind === "element")
    return childElements(content)
      .filter((child) => child.name === name)
      .map(textOf)[0];
  const value = memberOf(content, name);
  return value?.kind === "string" ? value.value : undefined;
}

/** The content as children of the node at `parent`. */
export function nodesBelow(schema: Schema, parent: InstancePath, content: Content): Children {
  const ancestors = valid(pathSteps(schema, parent, { whole: "refuse" }));
  const options = { unknown: "error", nodes: "all", defaultsMode: "explicit" } as const;
  const tree = valid(
    content.kind === "object"
      ? dataFromJson(schema, encloseJson(ancestors, content), options)
      : dataFromXml(schema, encloseXml(schema, ancestors, childElements(content)), options),
  );
  for (const { node } of walkTree(tree))
    if (!node.schema.config) throw badRequest(`${node.schema.name} is not configuration`);
  if (parent.length === 0) return tree.roots;
  const found = findNode(tree, parent);
  return found !== undefined && hasChildren(found) ? found.children : new Map();
}

/** The content as the node at `path`. */
export function nodeAt(schema: Schema, path: InstancePath, content: Content): DataNode {
  const nodes = nodesBelow(schema, path.slice(0, -1), content);
  const last = path.at(-1);
  const node = last && nodes.get(segmentKey(last));
  if (node === undefined || nodes.size > 1)
    throw badRequest("the body must hold exactly the target, with the same keys");
  return node;
}
