/** Puts the representation of a RESTCONF resource inside its ancestors, so that it can be read from the root. */
import type { LeafSchema, Schema } from "../../model/schema.ts";
import type { PlainValue } from "../../model/value.ts";
import { valueToJson } from "../json/data-to-json.ts";
import { type JsonObject, jsonObject } from "../json/json-value.ts";
import { valueToXml } from "../xml/data-to-xml.ts";
import { type XmlElement, xmlElement } from "../xml/xml-element.ts";
import type { PathStep } from "./path-steps.ts";

export function encloseJson(ancestors: readonly PathStep[], content: JsonObject): JsonObject {
  return ancestors.reduceRight((inner, step) => {
    const keys = keysOf(step).map(([leaf, value]) => ({ name: leaf.name, value: valueToJson(value) }));
    const object = jsonObject([...keys, ...inner.members]);
    return jsonObject([
      { name: step.schema.id, value: step.kind === "entry" ? { kind: "array", items: [object] } : object },
    ]);
  }, content);
}

export function encloseXml(
  schema: Schema,
  ancestors: readonly PathStep[],
  content: readonly XmlElement[],
): readonly XmlElement[] {
  return ancestors.reduceRight((inner, step) => {
    const keys = keysOf(step).map(([leaf, value]) => valueToXml(schema, leaf, value));
    return [xmlElement({ namespace: step.schema.namespace, name: step.schema.name, children: [...keys, ...inner] })];
  }, content);
}

function keysOf(step: PathStep): readonly (readonly [LeafSchema, PlainValue])[] {
  if (step.kind !== "entry") return [];
  return step.schema.keys.flatMap((leaf, index) => {
    const value = step.keys[index];
    return value === undefined ? [] : [[leaf, value] as const];
  });
}
