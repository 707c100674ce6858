/** Protocol documents (errors, capabilities, the YANG library) as one element tree, whichever encoding they came in. */
import { decodeLossy } from "../../../codec/decode-text.ts";
import type { JsonValue } from "../../../codec/json/json-value.ts";
import { parseJson } from "../../../codec/json/parse-json.ts";
import type { RestconfEncoding } from "../../../codec/restconf-names.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { repairXml } from "../../../codec/xml/repair-xml.ts";
import { type XmlElement, childElements, textOf, xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import type { HttpReply } from "../../transport/http-channel.ts";

export type BodyKind = RestconfEncoding | "html" | "empty" | "other";

const SNIFFED_BYTES = 1024;
/** Twenty times the YANG library of a large router. */
const MAX_NODES = 500_000;

/** Goes by the content, since servers label JSON and XML with many media types. */
export function bodyKind({ body, header }: HttpReply): BodyKind {
  const start = decodeLossy(body.subarray(0, SNIFFED_BYTES)).trimStart();
  if (start === "" && body.length <= SNIFFED_BYTES) return "empty";
  if (start.startsWith("{")) return "json";
  if (!start.startsWith("<")) return "other";
  return /^<(!doctype )?html\b/iu.test(start) || /html/iu.test(header("content-type") ?? "") ? "html" : "xml";
}

export function describeBody(reply: HttpReply): string {
  return {
    json: "malformed or unexpected JSON",
    xml: "malformed or unexpected XML",
    html: "an HTML page",
    empty: "empty",
    other: "neither JSON nor XML",
  }[bodyKind(reply)];
}

/** A nameless element around the reply's top-level nodes. JSON members get `namespace`. Undefined: not well-formed. */
export function replyDocument(reply: HttpReply, namespace = ""): XmlElement | undefined {
  const kind = bodyKind(reply);
  if (kind === "xml") {
    const xml = parseXml(repairXml(reply.body).trimStart(), { limits: { maxElements: MAX_NODES } });
    return xml.kind === "ok" ? xmlElement({ namespace, name: "", children: [xml.value] }) : undefined;
  }
  if (kind !== "json") return undefined;
  const json = parseJson(decodeLossy(reply.body), {
    source: "reply",
    tolerant: true,
    limits: { maxValues: MAX_NODES },
  });
  return json.kind === "ok" ? elementsOf(namespace, "", json.value)[0] : undefined;
}

function elementsOf(namespace: string, member: string, json: JsonValue): readonly XmlElement[] {
  const name = { namespace, name: member.slice(member.indexOf(":") + 1) };
  if (json.kind === "array") return json.items.flatMap((item) => elementsOf(namespace, member, item));
  if (json.kind === "null") return [xmlElement(name)];
  if (json.kind !== "object") return [xmlTextElement(name, json.kind === "number" ? json.text : String(json.value))];
  return [
    xmlElement({ ...name, children: json.members.flatMap((each) => elementsOf(namespace, each.name, each.value)) }),
  ];
}

/** By local name, in document order. */
export function descendants(element: XmlElement | undefined, ...names: readonly string[]): readonly XmlElement[] {
  return (element === undefined ? [] : childElements(element)).flatMap((child) => [
    ...(names.includes(child.name) ? [child] : []),
    ...descendants(child, ...names),
  ]);
}

/** The values of the children with one of these local names, except empty ones. */
export function childTexts(element: XmlElement, ...names: readonly string[]): readonly string[] {
  return childElements(element)
    .filter(({ name }) => names.includes(name))
    .map((child) => textOf(child).trim())
    .filter((text) => text !== "");
}
