/** Adapts a definition's JSON Schema for display, so that the form library neither adds nor drops a value. */
import { type RJSFSchema, findSchemaDefinition } from "@rjsf/utils";
import { entriesOf, isCollection } from "../../../../services/discovery/document-text.ts";

export type Keywords = Record<string, unknown>;

/** Holds `default`, which the library would write into the data. A default that is left unset follows its definition. */
export const SHOWN_DEFAULT = "shownDefault";

/** Marks a value that is typed in one line, although it can have several types. */
export const ONE_LINE = "isOneLine";

const MAPS = ["properties", "patternProperties", "dependentSchemas", "$defs", "definitions"];
const SUBSCHEMAS = [
  ...["items", "prefixItems", "contains", "additionalProperties", "propertyNames", "unevaluatedProperties"],
  ...["allOf", "anyOf", "oneOf", "not", "if", "then", "else"],
];
/** They change the fields with the data, or choose a special control. The validator still sees them. */
const NOT_DISPLAYED = ["if", "then", "else", "not", "dependentSchemas", "dependencies", "uniqueItems", "readOnly"];

export function keywordsOf(schema: unknown): Keywords {
  return Object.fromEntries(entriesOf(schema));
}

/** Changes each subschema, innermost first. */
export function mapSchema(schema: unknown, change: (keywords: Keywords) => Keywords): unknown {
  if (Array.isArray(schema)) return schema.map((each) => mapSchema(each, change));
  if (!isCollection(schema)) return schema;
  const members = entriesOf(schema).map(([keyword, value]): [string, unknown] => {
    if (!MAPS.includes(keyword)) return [keyword, SUBSCHEMAS.includes(keyword) ? mapSchema(value, change) : value];
    return [keyword, Object.fromEntries(entriesOf(value).map(([name, each]) => [name, mapSchema(each, change)]))];
  });
  return change(Object.fromEntries(members));
}

export function without(keywords: Keywords, names: readonly string[]): Keywords {
  return Object.fromEntries(entriesOf(keywords).filter(([name]) => !names.includes(name)));
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** As the server reads it: formats are not checked, and a default fills a required property. */
export function checkedSchema(schema: unknown): RJSFSchema {
  return mapSchema(schema, (keywords) => {
    const properties = keywordsOf(keywords["properties"]);
    const required = listOf(keywords["required"]).filter(
      (name) => !("default" in keywordsOf(properties[String(name)])),
    );
    return { ...without(keywords, ["format", "required"]), ...(required.length > 0 && { required }) };
  }) as RJSFSchema;
}

export function displayedSchema(schema: unknown): RJSFSchema {
  const root = checkedSchema(schema);
  const folded = mapSchema(root, (keywords) => without(withBranches(keywords, root), NOT_DISPLAYED));
  return mapSchema(folded, (keywords) => {
    const shown = keywords["defaultAsTyped"] ?? keywords["default"];
    return { ...without(keywords, ["default"]), ...(shown !== undefined && { [SHOWN_DEFAULT]: shown }) };
  }) as RJSFSchema;
}

/** An object shows the properties of all its alternatives and conditions together; the server checks the combination. */
function withBranches(keywords: Keywords, root: RJSFSchema): Keywords {
  const alternatives = [...listOf(keywords["anyOf"]), ...listOf(keywords["oneOf"])].map((each) => resolved(each, root));
  const hasOnlyObjects = alternatives.every((each) => each["type"] === "object" || "properties" in each);
  if (keywords["type"] !== "object" && !("properties" in keywords) && !hasOnlyObjects) return keywords;
  const conditional = [keywords["then"], keywords["else"], ...Object.values(keywordsOf(keywords["dependentSchemas"]))];
  const own = keywordsOf(keywords["properties"]);
  const added = new Map<string, unknown[]>();
  for (const branch of [...alternatives, ...conditional.map((each) => resolved(each, root))])
    for (const [name, each] of entriesOf(branch["properties"])) added.set(name, [...(added.get(name) ?? []), each]);
  const more = [...added].map(([name, all]): [string, unknown] => {
    const isSame = new Set(all.map((each) => JSON.stringify(each))).size === 1;
    return [name, isSame ? all[0] : { anyOf: all }];
  });
  // Stored schemas have sorted keys, so only `required` keeps an order that the author chose.
  const required = listOf(keywords["required"]);
  const rank = (name: string): number => (required.includes(name) ? required.indexOf(name) : required.length);
  const properties = [...entriesOf(own), ...more.filter(([name]) => !(name in own))]
    .map(([name, each]): [string, unknown] => [name, each === true ? {} : each])
    .filter(([, each]) => each !== false)
    .sort(([a], [b]) => rank(a) - rank(b));
  if (properties.length === 0) return keywords;
  return { type: "object", ...without(keywords, ["anyOf", "oneOf"]), properties: Object.fromEntries(properties) };
}

function resolved(schema: unknown, root: RJSFSchema): Keywords {
  const keywords = keywordsOf(schema);
  const reference = keywords["$ref"];
  if (typeof reference !== "string" || !reference.startsWith("#/")) return keywords;
  return keywordsOf(findSchemaDefinition(reference, root));
}
