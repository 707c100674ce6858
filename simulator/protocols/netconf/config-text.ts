/** A configuration as XML text. Trees share their unchanged nodes, so each list entry is written once. */
import { nodeToXml } from "../../../codec/xml/data-to-xml.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { type XmlElement, xmlElement, xmlText } from "../../../codec/xml/xml-element.ts";
import type { Schema } from "../../../model/schema.ts";
import type { Children, DataNode, DataTree } from "../../../model/tree.ts";
import { getOrCreate } from "../../../model/grouped.ts";

/** The content of a `<data>` element, already written. */
export interface WrittenData {
  readonly kind: "written";
  readonly text: string;
}

/** A text lives as long as its node, and is smaller. */
const texts = new WeakMap<DataNode | Children, string>();

/** The text of the elements that `reportXml` gives in the mode `explicit`. */
export function configText({ schema, roots }: DataTree): string {
  return getOrCreate(texts, roots, () => childrenText(schema, roots, ""));
}

/** Puts text into the innermost of the `depth` elements that close at the end of `xml`. */
export function withContent(xml: string, depth: number, content: string): string {
  let at = xml.length;
  for (let level = 0; level < depth; level += 1) at = xml.lastIndexOf("</", at - 1);
  return xml.slice(0, at) + content + xml.slice(at);
}

/** An element that is written with an end tag, for `withContent`. */
export function openElement(namespace: string, name: string): XmlElement {
  return xmlElement({ namespace, name, children: [xmlText("")] });
}

function childrenText(schema: Schema, children: Children, outer: string): string {
  return Array.from(children.values(), (node) => nodeText(schema, node, outer)).join("");
}

function nodeText(schema: Schema, node: DataNode, outer: string): string {
  if (node.kind === "container") {
    const { namespace, name, presence } = node.schema;
    const content = childrenText(schema, node.children, namespace);
    if (content !== "") return withContent(textWithin(outer, openElement(namespace, name)), 1, content);
    return presence ? textWithin(outer, xmlElement({ namespace, name })) : "";
  }
  const known = texts.get(node);
  if (known !== undefined) return known;
  const element = nodeToXml(schema, node);
  if (element.kind !== "ok")
    throw new TypeError(`a datastore cannot be written: ${element.diagnostics.map((each) => each.message).join("; ")}`);
  const text = textWithin(outer, element.value);
  texts.set(node, text);
  return text;
}

/** As it is written where `namespace` is the default. */
function textWithin(namespace: string, element: XmlElement): string {
  const text = formatXml(xmlElement({ namespace, name: "x", children: [element] }));
  if (text.kind === "failed") throw new TypeError(`a datastore cannot be written: ${text.error.message}`);
  return text.value.slice(text.value.indexOf(">") + 1, -"</x>".length);
}
