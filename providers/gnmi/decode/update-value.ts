/** The value of a gNMI Update as JSON. */
import { MalformedReply } from "../../../codec/gnmi/malformed-reply.ts";
import { decodeLossy } from "../../../codec/decode-text.ts";
import { type JsonValue, jsonString } from "../../../codec/json/json-value.ts";
import { parseJson } from "../../../codec/json/parse-json.ts";
import type { TypedValue, Update } from "../../../proto/gnmi.ts";

/** Undefined if the update has no value or an empty text, which servers send for a path without data. */
export function typedValueOf({ val, value: legacy }: Update): TypedValue | undefined {
  const typed = val ?? (legacy?.value && legacyValue(legacy.value, legacy.type));
  return typed === undefined || Object.keys(typed).length === 0 || jsonBytesOf(typed)?.length === 0 ? undefined : typed;
}

function legacyValue(bytes: Uint8Array, encoding = "JSON"): TypedValue {
  if (encoding === "JSON_IETF") return { jsonIetfVal: bytes };
  return encoding === "JSON" ? { jsonVal: bytes } : { protoBytes: bytes };
}

export function jsonBytesOf(value: TypedValue): Uint8Array | undefined {
  return value.jsonIetfVal ?? value.jsonVal;
}

/** Numbers keep all their digits; the leaf's type is not applied yet. Throws MalformedReply. */
export function jsonOf(value: TypedValue): JsonValue {
  const bytes = jsonBytesOf(value);
  if (bytes !== undefined) {
    const parsed = parseJson(decodeLossy(bytes), { source: "reply", tolerant: true });
    if (parsed.kind === "ok") return parsed.value;
    throw new MalformedReply(parsed.diagnostics[0]?.message);
  }
  if (value.stringVal !== undefined) return jsonString(value.stringVal);
  if (value.boolVal !== undefined) return { kind: "boolean", value: value.boolVal };
  if (value.bytesVal !== undefined) return jsonString(Buffer.from(value.bytesVal).toString("base64"));
  if (value.leaflistVal !== undefined) return { kind: "array", items: (value.leaflistVal.element ?? []).map(jsonOf) };
  if (value.asciiVal !== undefined) return jsonString(value.asciiVal);
  const text = numberOf(value);
  if (text === undefined) throw new MalformedReply("the value is neither JSON nor a scalar");
  return /\d/u.test(text) ? { kind: "number", text } : jsonString(text);
}

function numberOf({ intVal, uintVal, doubleVal, floatVal, decimalVal }: TypedValue): string | undefined {
  if (decimalVal !== undefined) return `${decimalVal.digits ?? "0"}e-${String(decimalVal.precision ?? 0)}`;
  if (floatVal !== undefined) return shortestFloat(floatVal);
  return intVal ?? uintVal ?? doubleVal?.toString();
}

/** A float widened to a double has digits that the device never had: 0.1 arrives as 0.10000000149. */
function shortestFloat(value: number): string {
  for (let digits = 1; digits <= 9; digits += 1) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.fround(rounded) === value) return String(rounded);
  }
  return String(value);
}
