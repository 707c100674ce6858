/** Reads operational state. A URL has no wildcards, so the request names the part of the path above the first one. */
import type { ReadTree } from "../../../codec/data-scope.ts";
import { decodeLossy } from "../../../codec/decode-text.ts";
import { jsonObject, memberOf } from "../../../codec/json/json-value.ts";
import { parseJson } from "../../../codec/json/parse-json.ts";
import { encloseJson, encloseXml } from "../../../codec/path/enclose.ts";
import { type PathStep, pathSteps } from "../../../codec/path/path-steps.ts";
import { formatRestconfPath, percentEncode } from "../../../codec/path/restconf-path.ts";
import { dataFromXml } from "../../../codec/xml/data-from-xml.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { repairXml } from "../../../codec/xml/repair-xml.ts";
import { childElements } from "../../../codec/xml/xml-element.ts";
import { type Result, formatDiagnostic } from "../../../model/diagnostic.ts";
import { type PathPattern, type PatternStep, isWildcard, patternSteps } from "../../../model/paths/path-pattern.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { emptyTree } from "../../../model/tree.ts";
import { replyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { stateFromJson, stateRead, stateReadOptions } from "../../read-state.ts";
import { bodyKind } from "../client/reply-document.ts";
import { type Reply, isMissing, isSuccess } from "../client/restconf-client.ts";
import { type RestconfSession, capabilityOf, send } from "../restconf-session.ts";

interface Resource {
  readonly schema: Schema;
  readonly node: DataSchemaNode;
  readonly ancestors: readonly PathStep[];
}

export async function readState(session: RestconfSession, schema: Schema, pattern: PathPattern): Promise<ReadTree> {
  const steps = patternSteps(schema, pattern);
  const open = steps.findIndex((step) => isWildcard(step) || isReadWithParent(step));
  const depth = open < 0 ? steps.length : Math.max(open, 1);
  const node = steps[depth - 1]?.node;
  if (node === undefined) return emptyTree(schema);
  const path = pattern.slice(0, depth);
  const url = open === 0 ? `/${node.id}` : valid(formatRestconfPath(schema, path, session.options));
  const reply = await get(
    session,
    `/data${url}`,
    steps.slice(depth).some(isWildcard) ? fieldsOf(node, steps.slice(depth)) : undefined,
  );
  if (reply.status === 204 || isMissing(reply)) return emptyTree(schema);
  if (!isSuccess(reply)) throw session.client.rejection(reply);
  const resource = { schema, node, ancestors: valid(pathSteps(schema, path.slice(0, -1), { whole: "refuse" })) };
  return (bodyKind(reply) === "xml" ? fromXml : fromJson)(session, resource, reply);
}

/** A whole leaf-list is no resource, and a key is part of its entry. */
function isReadWithParent({ node }: PatternStep): boolean {
  return node.kind === "leaf-list" || (node.kind === "leaf" && node.isKey);
}

/** `fields` keeps large siblings, such as a routing table, out of the reply. */
async function get(session: RestconfSession, path: string, fields: string | undefined): Promise<Reply> {
  const timeoutMs = replyTimeouts(session.profile).readMs;
  if (fields !== undefined && capabilityOf(session, "fields") !== undefined) {
    const reply = await send(session, { name: path, path: `${path}?fields=${percentEncode(fields)}`, timeoutMs });
    if (session.client.optional(reply) !== undefined) return reply;
  }
  return send(session, { path, timeoutMs });
}

/** Selects the steps below `parent` and the keys on the way (RFC 8040, 4.8.3). */
function fieldsOf(parent: DataSchemaNode, [step, ...rest]: readonly PatternStep[]): string {
  const names = parent.kind === "list" ? parent.keys.map(({ name }) => name) : [];
  if (step !== undefined) {
    const name = step.node.module === parent.module ? step.node.name : step.node.id;
    names.push(rest.length === 0 ? name : `${name}(${fieldsOf(step.node, rest)})`);
  }
  return [...new Set(names)].join(";");
}

function fromJson({ client, profile }: RestconfSession, { schema, node, ancestors }: Resource, reply: Reply): ReadTree {
  const json = parseJson(decodeLossy(reply.body), { source: "reply", tolerant: true });
  const object = json.kind === "ok" && json.value.kind === "object" ? json.value : undefined;
  const given = object && (memberOf(object, node.id) ?? memberOf(object, node.name));
  if (given === undefined) throw client.malformed(reply);
  // IOS-XE sends a list entry without the array around it.
  const value = node.kind === "list" && given.kind === "object" ? ({ kind: "array", items: [given] } as const) : given;
  return stateFromJson(schema, encloseJson(ancestors, jsonObject([{ name: node.id, value }])), {
    target: client.target,
    profile,
  });
}

function fromXml({ client, profile }: RestconfSession, { schema, node, ancestors }: Resource, reply: Reply): ReadTree {
  const xml = parseXml(repairXml(reply.body).trimStart());
  if (xml.kind === "failed" || ![node.name, "collection"].includes(xml.value.name)) throw client.malformed(reply);
  const content = xml.value.name === node.name ? [xml.value] : childElements(xml.value);
  return stateRead(
    dataFromXml(schema, encloseXml(schema, ancestors, content), stateReadOptions(profile)),
    client.target,
  );
}

function valid<Value>(result: Result<Value>): Value {
  if (result.kind === "ok") return result.value;
  throw new ProviderError({
    code: ProviderErrorCode.InvalidArgument,
    message: result.diagnostics.map(formatDiagnostic).join("; "),
  });
}
