import { formatXml } from "../../../codec/xml/format-xml.ts";
import type { XmlElement } from "../../../codec/xml/xml-element.ts";
import { layOut } from "../../../codec/xml/xml-layout.ts";
import type { Schema } from "../../../model/schema.ts";
import { badRequest } from "../../base/request-error.ts";

/** Top-level nodes in a `<config>`, as in edit-config and get-config (RFC 6241, 7.1 and 7.2). */
export function configXml(schema: Schema, children: readonly XmlElement[]): string {
  const texts = layOut(schema, children, "config").map((element) => {
    const text = formatXml(element);
    if (text.kind === "ok") return text.value;
    throw badRequest(`cannot encode the configuration as XML: ${text.error.message}`);
  });
  return texts.join("");
}
