/** Brings scalars, plain JSON and path keys into the form of RFC 7951. An invalid value is left for the reader to report. */
import { valueToJson } from "../json/data-to-json.ts";
import { type JsonValue, formatJson, jsonString } from "../json/json-value.ts";
import { JsonValueReader } from "../json/value-from-json.ts";
import { type ReadKey, keyReader } from "../path/key-text.ts";
import type { LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";

const EMPTY: JsonValue = { kind: "array", items: [{ kind: "null" }] };

export class LeafValues {
  readonly #reader: JsonValueReader;
  readonly #readKey: ReadKey;

  constructor(schema: Schema) {
    this.#reader = new JsonValueReader(schema, ["stringly", "loose-identity"]);
    this.#readKey = keyReader(schema, { kind: "modules-or-alone" });
  }

  /** Undefined for `false` on a leaf of type empty, which means that the leaf does not exist. */
  value(leaf: LeafSchema | LeafListSchema, json: JsonValue): JsonValue | undefined {
    const read = this.#reader.read(leaf, json);
    if (read.kind === "ok") return read.warnings.length === 0 ? json : valueToJson(read.value);
    if (!simpleTypesOf(leaf.type).some(({ kind }) => kind === "empty")) return json;
    const text = textOf(json);
    if (text === "false") return undefined;
    return ["true", "null", "{}", ""].includes(text) ? EMPTY : json;
  }

  key(leaf: LeafSchema, text: string): JsonValue {
    const strict = this.#readKey(leaf, text);
    const read = strict.kind === "ok" ? strict : this.#reader.read(leaf, jsonString(text));
    return read.kind === "ok" ? valueToJson(read.value) : jsonString(text);
  }

  /** Equal for all spellings of one value. */
  canonical(leaf: LeafSchema, json: JsonValue): string {
    const read = this.#reader.read(leaf, json);
    return read.kind === "ok" ? read.value.text : textOf(json);
  }
}

function textOf(json: JsonValue): string {
  return json.kind === "string" ? json.value : formatJson(json, { layout: "compact" });
}
