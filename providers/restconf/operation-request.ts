/** The request that invokes a YANG rpc (RFC 8040, 3.6). */
import { type RestconfEncoding, dataMediaType } from "../../codec/restconf-names.ts";
import { formatXml } from "../../codec/xml/format-xml.ts";
import { xmlElement, xmlTextElement } from "../../codec/xml/xml-element.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import type { RestconfRequest } from "./client/restconf-client.ts";

interface Rpc {
  /** `module:name`. */
  readonly rpc: string;
  readonly namespace: string;
  readonly input?: Readonly<Record<string, string>>;
}

export function operationRequest(encoding: RestconfEncoding, { rpc, namespace, input = {} }: Rpc): RestconfRequest {
  const request = {
    method: "POST",
    path: `/operations/${rpc}`,
    headers: { "content-type": dataMediaType(encoding) },
  } as const;
  const leafs = Object.entries(input);
  if (leafs.length === 0) return request;
  if (encoding === "json") {
    // As in XML, an input without text is a leaf of type empty.
    const members = Object.fromEntries(leafs.map(([name, value]) => [name, value === "" ? [null] : value]));
    return { ...request, body: JSON.stringify({ [rpc.replace(/:.*/u, ":input")]: members }) };
  }
  const children = leafs.map(([name, value]) => xmlTextElement({ namespace, name }, value));
  const body = formatXml(xmlElement({ namespace, name: "input", children }));
  if (body.kind === "ok") return { ...request, body: body.value };
  throw new ProviderError({
    code: ProviderErrorCode.InvalidArgument,
    message: `invalid input for ${rpc}: ${body.error.message}`,
  });
}
