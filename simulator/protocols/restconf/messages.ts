/** Requests, replies and errors of the RESTCONF server, without HTTP's transport. */
import type { IncomingHttpHeaders } from "node:http";
import { type RestconfEncoding, dataMediaType, ietfNamespace } from "../../../codec/restconf-names.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { type XmlElement, childElements, textOf, xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import type { Result } from "../../../model/diagnostic.ts";
import { formatInstancePath } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { formatInstanceIdentifier } from "../../datastore/instance-identifier.ts";
import { type ErrorTag, type RpcError, protocolError } from "../../rpc-error.ts";

export interface Request {
  readonly method: string;
  /** Percent-encoded. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  readonly body: Uint8Array;
  /** Scheme and authority, as the client addressed the server. */
  readonly origin: string;
  /** Of the reply. */
  readonly encoding: RestconfEncoding;
}

export interface Reply {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** For the request log. */
  readonly errors?: readonly RpcError[];
}

/** Ends the handling of a request with a status that the error-tag alone does not give. */
export class HttpRefusal extends Error {
  readonly status: number;
  readonly error: RpcError;

  constructor(status: number, tag: ErrorTag, message: string) {
    super(message);
    this.status = status;
    this.error = protocolError(tag, message);
  }
}

export const badRequest = (message: string): HttpRefusal => new HttpRefusal(400, "invalid-value", message);
export const notFound = (): HttpRefusal => new HttpRefusal(404, "invalid-value", "the resource does not exist");

export function valid<Value>(result: Result<Value>): Value {
  if (result.kind === "ok") return result.value;
  throw badRequest(result.diagnostics.map(({ message }) => message).join("; "));
}

/** RFC 8040, section 7. Every other tag is 400. */
const STATUS: Partial<Record<ErrorTag, number>> = {
  "access-denied": 403,
  "in-use": 409,
  "lock-denied": 409,
  "resource-denied": 409,
  "data-exists": 409,
  "data-missing": 409,
  "too-big": 413,
  "rollback-failed": 500,
  "operation-failed": 500,
  "operation-not-supported": 501,
};

export function statusOf([error]: readonly RpcError[]): number {
  return error === undefined ? 200 : (STATUS[error.tag] ?? 400);
}

export type ElementBuilder = (name: string, content?: string | readonly XmlElement[]) => XmlElement;

export function builderOf(module: string): ElementBuilder {
  const namespace = ietfNamespace(module);
  return (name, content = []) =>
    typeof content === "string"
      ? xmlTextElement({ namespace, name }, content)
      : xmlElement({ namespace, name, children: content });
}

export interface Writing {
  readonly schema: Schema;
  readonly encoding: RestconfEncoding;
}

export function errorsElement(
  { schema, encoding }: Writing,
  errors: readonly RpcError[],
  element: ElementBuilder,
): XmlElement {
  const entries = errors.map(({ type, tag, appTag, path, message }) => {
    const fields = [element("error-type", type), element("error-tag", tag)];
    if (appTag !== undefined) fields.push(element("error-app-tag", appTag));
    if (path !== undefined) {
      const { text, scope } = formatInstanceIdentifier(schema, path);
      fields.push({ ...element("error-path", encoding === "xml" ? text : formatInstancePath(path)), scope });
    }
    return element("error", [...fields, element("error-message", message)]);
  });
  return element("errors", entries);
}

export function errorReply(writing: Writing, errors: readonly RpcError[], status = statusOf(errors)): Reply {
  return {
    ...documentReply(writing.encoding, errorsElement(writing, errors, builderOf("ietf-restconf"))),
    status,
    errors,
  };
}

export function textReply(type: string, body: string): Reply {
  return { status: 200, headers: { "content-type": type }, body };
}

/** JSON works only for the protocol's own modules, which the device's schema may lack. */
export function documentReply(encoding: RestconfEncoding, root: XmlElement): Reply {
  if (encoding === "json") {
    const module = root.namespace.replace(/^.*[:/]/u, "");
    return textReply(dataMediaType(encoding), JSON.stringify({ [`${module}:${root.name}`]: jsonOf(root) }));
  }
  const xml = formatXml(root);
  if (xml.kind === "failed") throw new TypeError(xml.error.message);
  return textReply(dataMediaType(encoding), xml.value);
}

const LISTS = /^(capability|datastore|deviation|edit|error|feature|(import-only-|sub)?module|location|module-set)$/u;
const EMPTY_VALUES: Readonly<Record<string, unknown>> = { ok: [null], data: {}, operations: {} };

function jsonOf(element: XmlElement): unknown {
  const children = childElements(element);
  if (children.length === 0) return EMPTY_VALUES[element.name] ?? textOf(element).replace(/^ds:/u, "ietf-datastores:");
  const members = [...new Set(children.map(({ name }) => name))].map((name) => {
    const values = children.filter((child) => child.name === name).map(jsonOf);
    const isList = LISTS.test(name) || (name === "schema" && element.name === "yang-library");
    return [name, isList ? values : values[0]] as const;
  });
  return Object.fromEntries(members);
}
