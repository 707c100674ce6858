/** Turns the replies of one read into a configuration. A reply with anything else in it is an error, never empty data. */
import { decodeLossy } from "../../../codec/decode-text.ts";
import { type ReadSiblings, type XmlHandler, readXml } from "../../../codec/xml/read-xml.ts";
import { repairXml } from "../../../codec/xml/repair-xml.ts";
import { ReplyReader } from "../../../codec/xml/reply-reader.ts";
import type { XmlName } from "../../../codec/xml/xml-element.ts";
import { describeXmlError } from "../../../codec/xml/xml-result.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { deviceReadOptions } from "../../../plan/device/scope/managed-scope.ts";
import { type ConfigRead, type ReadContext, configFromJson, configRead, withoutState } from "../../read.ts";
import { parseOnce } from "../../transport/reply-cache.ts";
import { errorReports } from "../client/error-reports.ts";
import { bodyKind, replyDocument } from "../client/reply-document.ts";
import type { Reply, RestconfClient } from "../client/restconf-client.ts";

export interface Part {
  readonly reply: Reply;
  /** The top-level node that was requested. Absent: the datastore. */
  readonly node?: DataSchemaNode;
}

interface Decoding {
  readonly client: RestconfClient;
  readonly schema: Schema;
  /** Of all parts. */
  readonly digest: string;
}

const FIRST_MEMBER = /^\s*\{\s*"([^"]{1,200})"\s*:\s*/u;
/** Older clixon and ConfD releases omit the module. */
const JSON_WRAPPERS = ["ietf-restconf:data", "data"];
/** ConfD puts the entries of a list into a `collection`. */
const XML_WRAPPERS = ["data", "collection"];

export function decodeConfig(decoding: Decoding, parts: readonly Part[], context: ReadContext): ConfigRead {
  const { schema } = decoding;
  if (parts.every(({ reply }) => bodyKind(reply) === "xml"))
    return withoutState(configFromXml(decoding, parts, context));
  const objects = parts.map((part) => jsonObjectOf(decoding, part));
  const only = objects.length === 1 ? objects[0] : undefined;
  return withoutState(
    configFromJson(schema, only ?? `{${objects.map((text) => text.slice(1, -1)).join(",")}}`, context),
  );
}

/** The text of an object of top-level nodes. It is cut out rather than parsed, so that the data is parsed only once. */
function jsonObjectOf({ client, schema }: Decoding, part: Part): string {
  const { reply, node } = part;
  const text = decodeLossy(reply.body).trim();
  const [start, name] = FIRST_MEMBER.exec(text) ?? [];
  if (start === undefined || name === undefined) throw client.malformed(reply);
  if (!text.endsWith("}")) throw client.malformed(reply, "the reply is truncated or malformed");
  if (node === undefined) {
    if (JSON_WRAPPERS.includes(name) && text[start.length] === "{") return text.slice(start.length, -1);
    if (schema.roots.has(name)) return text;
  } else if (name === node.id || name === node.name) return `{"${node.id}":${text.slice(start.length)}`;
  throw unexpected(client, part, name);
}

function configFromXml(decoding: Decoding, parts: readonly Part[], context: ReadContext): ConfigRead {
  const { schema, digest } = decoding;
  const { target, profile, defaultsMode } = context;
  const bytes = parts.reduce((sum, { reply }) => sum + reply.body.length, 0);
  const result = parseOnce(target, { schema, profile, defaultsMode, encoding: "xml", digest, bytes }, (memory) => {
    const reader = new ReplyReader(schema, deviceReadOptions(profile, defaultsMode), memory);
    for (const part of parts) feedXml(decoding, part, reader, parts.length === 1);
    return { result: reader.data.result(), runs: reader.runs };
  });
  return configRead(result, context);
}

/** The reader reuses entries only in a text that is the whole reply. */
function feedXml({ client, schema }: Decoding, part: Part, reader: ReplyReader, isWholeReply: boolean): void {
  const expected = part.node === undefined ? [...schema.roots.values()] : [part.node];
  let root: XmlName | undefined;
  const isNode = (start: XmlName): boolean =>
    expected.some(({ name, namespace }) => name === start.name && namespace === start.namespace);
  const handler: XmlHandler = {
    open: (start, end) => {
      if (root !== undefined || isNode(start)) reader.open(start, end);
      root ??= start;
    },
    text: (value) => reader.text(value),
    close: (end) => reader.close(end),
  };
  const parse = (text: string, readSiblings?: ReadSiblings): ReturnType<typeof readXml> => {
    root = undefined;
    return readXml(text, handler, { readSiblings });
  };
  const xml = repairXml(part.reply.body).trimStart();
  const read = isWholeReply ? reader.read(xml, parse) : parse(xml);
  if (read.kind === "failed")
    throw client.malformed(part.reply, `the reply is truncated or malformed: ${describeXmlError(read.error)}`);
  if (root !== undefined && !isNode(root) && !XML_WRAPPERS.includes(root.name))
    throw unexpected(client, part, root.name);
}

function unexpected(client: RestconfClient, { reply, node }: Part, found: string): Error {
  if (errorReports(replyDocument(reply)).length > 0) return client.rejection(reply);
  return client.malformed(reply, `expected the content of ${node?.id ?? "ietf-restconf:data"}, found "${found}"`);
}
