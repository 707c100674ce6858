/** The members that RESTCONF, JSON-RPC, ConfD and NSO put around JSON data. */
import { type Result, ok } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import { type JsonValue, memberOf } from "../json/json-value.ts";
import { parseJson } from "../json/parse-json.ts";
import { commandsProblem, deviceErrorProblem, inputProblem, severalNsoDevices } from "./input-problem.ts";
import { NSO } from "./xml-envelope.ts";

const ENVELOPE =
  /^\s*(?:\[|\{\s*"(?:data|jsonrpc|result|id|error|header|comments|cmds|ietf-restconf:(?:data|errors)|tailf-ncs:devices)"\s*:)/u;

export function hasJsonEnvelope(text: string): boolean {
  return ENVELOPE.test(text);
}

/** The data inside the envelopes. Errors: an error reply, several devices, or an array. */
export function unwrappedJson(schema: Schema, text: string, source: string): Result<JsonValue> {
  const json = parseJson(text, { source });
  if (json.kind === "error") return json;
  if (json.value.kind === "array")
    return inputProblem(
      "wrong-json-type",
      source,
      "the file is a JSON array, not RFC 7951 data",
      "save an object of top-level nodes; with gnmic get, omit --format and --values-only",
    );
  const [error] = entries(member(json.value, "ietf-restconf:errors"), "error");
  if (error !== undefined)
    return deviceErrorProblem("unknown-node", source, (field) => {
      const value = member(error, field);
      return value?.kind === "string" ? value.value : undefined;
    });
  const isRpc = member(json.value, "jsonrpc") !== undefined;
  const results = isRpc ? entries(json.value, "result") : [json.value];
  if (results.some((each) => member(each, "cmds") !== undefined))
    return commandsProblem(source, "save the reply to NETCONF get-config, or gnmic get --type config");
  const [result] = results;
  if (result === undefined || results.length > 1 || (isRpc && member(json.value, "error") !== undefined))
    return inputProblem(
      "no-data",
      source,
      "the JSON-RPC reply has an error, or not exactly one result",
      "save the reply to one get of the path /",
    );
  const data = onlyMember(result, "ietf-restconf:data") ?? onlyMember(result, "data") ?? result;
  const devices = schema.namespaces.has(NSO) ? [] : entries(onlyMember(data, "tailf-ncs:devices"), "device");
  if (devices.length > 1) return severalNsoDevices(source, devices.length);
  return ok(member(devices[0], "config") ?? data);
}

export function member(value: JsonValue | undefined, name: string): JsonValue | undefined {
  return value?.kind === "object" ? memberOf(value, name) : undefined;
}

/** An envelope with siblings is left for the data reader to refuse, since unwrapping would drop them. */
function onlyMember(value: JsonValue, name: string): JsonValue | undefined {
  return value.kind === "object" && value.members.length === 1 ? memberOf(value, name) : undefined;
}

export function entries(value: JsonValue | undefined, list: string): readonly JsonValue[] {
  const found = member(value, list);
  if (found === undefined) return [];
  return found.kind === "array" ? found.items : [found];
}
