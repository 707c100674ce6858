/** The JSON that Junos, SR Linux and SR OS save or print: with a header or comments, or without module names and JSON types. */
import { getOrCreate } from "../../model/grouped.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema, ParentSchemaNode, Schema } from "../../model/schema.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import { NodeNames } from "../gnmi/node-names.ts";
import { jsonFormOf } from "../json/json-form.ts";
import { type JsonMember, type JsonValue, formatJson, jsonObject, jsonString } from "../json/json-value.ts";
import { parseJson } from "../json/parse-json.ts";
import { JsonValueReader } from "../json/value-from-json.ts";
import { type XmlDialect, keywordKeysOf } from "../xml/xml-dialect.ts";
import { entries, member } from "./json-envelope.ts";
import { withoutTerminalLines } from "./terminal-capture.ts";

/** The tools modules of SR Linux repeat the top-level names for another datastore. */
const VENDOR_MODULE = /^(?:junos-|srl_nokia-(?!tools-)|nokia-conf$|configuration$)/u;
const PREAMBLE = /"_preamble"\s*:/u;
const UNQUALIFIED_OR_ANNOTATED = /^\s*\{\s*"[\w.-]+"|"_annotate[\w.:-]*"\s*:/u;
const COMMIT_METADATA = /^(?:xmlns(?::|$)|junos:(?:commit|changed)-)/u;

export function isVendorJson({ roots }: Schema, text: string): boolean {
  return PREAMBLE.test(text) || ([...roots.values()].some(isVendorNode) && UNQUALIFIED_OR_ANNOTATED.test(text));
}

/** The features that the header of a saved SR Linux configuration enables, by module. */
export function savedFeatures(text: string): ReadonlyMap<string, ReadonlySet<string>> {
  const features = new Map<string, Set<string>>();
  const json = PREAMBLE.test(text) ? parseJson(withoutTerminalLines(text), { source: "" }) : undefined;
  if (json?.kind !== "ok") return features;
  for (const each of entries(member(member(json.value, "_preamble"), "header"), "enabled-yang-features")) {
    const [module = "", feature] = each.kind === "string" ? each.value.split(":") : [];
    if (feature !== undefined) getOrCreate(features, module, () => new Set<string>()).add(feature);
  }
  return features;
}

/** Rewrites to RFC 7951. What is unknown, ambiguous or invalid stays as it is, for the data reader to report. */
export class VendorJson {
  readonly #names: NodeNames;
  readonly #values: JsonValueReader;
  readonly #dialect: XmlDialect;

  constructor(schema: Schema, dialect: XmlDialect = {}) {
    this.#names = new NodeNames(schema, []);
    this.#values = new JsonValueReader(schema, ["stringly", "loose-identity"]);
    this.#dialect = dialect;
  }

  /** `isLoose`: the top-level node has no module name, so the JSON types below it say nothing. */
  standard(json: JsonValue, parent?: ParentSchemaNode, isLoose = false): JsonValue {
    if (json.kind !== "object") return json;
    return jsonObject(
      json.members.flatMap((each) => this.#member(each, parent, parent ? isLoose : !each.name.includes(":"))),
    );
  }

  #member({ name, value }: JsonMember, parent: ParentSchemaNode | undefined, isLoose: boolean): readonly JsonMember[] {
    if (name === "@" && value.kind === "object")
      return [{ name, value: jsonObject(value.members.filter((each) => !COMMIT_METADATA.test(each.name))) }];
    if (name.startsWith("@")) {
      const about = name.slice(1);
      const node = this.#child(parent, about) ?? keywordKeysOf(this.#dialect, parent, about)?.keyword;
      return [{ name: `@${node?.id ?? about}`, value }];
    }
    const node = this.#child(parent, name);
    if (node !== undefined) return [{ name: node.id, value: this.#content(node, value, isLoose) }];
    if (/^_annotate(?:_|$)/u.test(name) || (parent === undefined && name === "_preamble")) return [];
    const keys = keywordKeysOf(this.#dialect, parent, name);
    if (keys === undefined) return [{ name, value }];
    return [
      { name: keys.keyword.id, value: jsonString(name) },
      { name: keys.value.id, value: this.#typed(keys.value, isEmpty(value) ? jsonString("") : value) },
    ];
  }

  #child(parent: ParentSchemaNode | undefined, name: string): DataSchemaNode | undefined {
    const all = this.#names.candidates(parent, name);
    const exact = all.find(({ id }) => id === name || id === `${parent?.module ?? ""}:${name}`);
    const native = all.filter(isVendorNode);
    return exact ?? (native.length === 1 ? native[0] : undefined);
  }

  #content(node: DataSchemaNode, json: JsonValue, isLoose: boolean): JsonValue {
    const items = json.kind === "array" ? json.items : [json];
    switch (node.kind) {
      case "container":
        return isLoose && isEmpty(json) ? jsonObject([]) : this.standard(json, node, isLoose);
      case "list":
        return json.kind === "array"
          ? { ...json, items: items.map((each) => this.standard(each, node, isLoose)) }
          : json;
      case "leaf-list":
        return isLoose ? { kind: "array", items: items.map((each) => this.#typed(node, each)) } : json;
      case "leaf":
        return isLoose ? this.#typed(node, json) : json;
      case "anydata":
      case "anyxml":
        return json;
    }
  }

  /** As in XML, the first type that accepts the text decides. */
  #typed(leaf: LeafSchema | LeafListSchema, json: JsonValue): JsonValue {
    if (json.kind === "object" || json.kind === "array" || json.kind === "null") return json;
    const given = json.kind === "string" ? json : jsonString(formatJson(json, { layout: "compact" }));
    for (const type of simpleTypesOf(leaf.type)) {
      const read = this.#values.read({ ...leaf, type }, given);
      if (read.kind === "error") continue;
      const [form, { text }] = [jsonFormOf(type.kind), read.value];
      if (form === "boolean") return { kind: form, value: text === "true" };
      if (form === "number") return { kind: form, text };
      return type.kind === "identityref" ? jsonString(text) : given;
    }
    return json;
  }
}

function isVendorNode({ module }: DataSchemaNode): boolean {
  return VENDOR_MODULE.test(module);
}

function isEmpty(json: JsonValue): boolean {
  return json.kind === "array" && json.items.length === 1 && json.items[0]?.kind === "null";
}
