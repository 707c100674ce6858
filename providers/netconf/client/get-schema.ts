/** get-schema (RFC 6022, 3.1). */
import { type XmlElement, childElements, textOf, xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { monitoringNamespace as namespace } from "../../../codec/netconf/namespaces.ts";
import type { NetconfSession } from "./netconf-session.ts";
import { RpcEffect } from "./rejection.ts";

export interface SchemaRequest {
  readonly identifier: string;
  /** Left out: the server must have exactly one. */
  readonly version?: string | undefined;
  /** YANG is the default. Some servers refuse the parameter; others need it when they also serve YIN. */
  readonly format?: "yang" | undefined;
}

/** The text of one module or submodule, exactly as sent. Servers offer the operation without advertising it. */
export async function getSchema(session: NetconfSession, request: SchemaRequest): Promise<string> {
  const children = (["identifier", "version", "format"] as const).flatMap((name): XmlElement[] => {
    const value = request[name];
    return value === undefined ? [] : [xmlTextElement({ namespace, name }, value)];
  });
  const body = xmlElement({ namespace, name: "get-schema", children });
  const { reply } = await session.request({ body, effect: RpcEffect.None, expects: "data" });
  const data = dataOf(reply);
  if (data !== undefined) return textOf(data);
  throw new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `the reply of ${session.target} to get-schema for ${request.identifier} has neither data nor an error`,
  });
}

/** Found by local name: servers put `data` in the monitoring namespace, the base namespace or none. */
export function dataOf(reply: XmlElement): XmlElement | undefined {
  return childElements(reply).find(({ name }) => name === "data");
}
