/**
 * Adapts the JSON Schema of a built-in kind, which is written for files, to a form.
 *
 *     in the schema                       in the form
 *     routerId                            Router ID
 *     any of several scalars              one line of text, with the named values as suggestions
 *     a pattern                           nothing: the server's message is clearer
 *     "List of { address, prefer }."      nothing: the entries have fields
 */
import { entriesOf } from "../../../../services/discovery/document-text.ts";
import { type Keywords, ONE_LINE, keywordsOf, listOf, mapSchema, without } from "./form-schema.ts";

const ACRONYMS = /\b(?:as|asn|bfd|evi|icmp|id|lacp|med|motd|mtu|net|ssh|vlans?|vni|vrf|ipv[46])\b/gu;

export function kindSchema(schema: unknown): unknown {
  return mapSchema(schema, (keywords) => withTitles(withOneLine(withoutFileRules(keywords))));
}

export function fieldTitle(name: string): string {
  const words = name.replaceAll(/[A-Z]/gu, (letter) => ` ${letter.toLowerCase()}`);
  const spelled = words.replaceAll(ACRONYMS, (word) => word.toUpperCase().replace("IPV", "IPv").replace("NS", "Ns"));
  return spelled.charAt(0).toUpperCase() + spelled.slice(1);
}

function withoutFileRules(keywords: Keywords): Keywords {
  const { description } = keywords;
  const unlimited = ["minimum", "maximum"].filter(
    (name) => Math.abs(Number(keywords[name])) === Number.MAX_SAFE_INTEGER,
  );
  const kept = without(keywords, ["pattern", "description", ...unlimited]);
  return typeof description === "string" ? { ...kept, description: withoutYaml(description) } : kept;
}

function withoutYaml(description: string): string {
  const sentences = description.replace(", as { secretRef: REF }", "").split(/(?<=\.) /u);
  return sentences.filter((each) => !/[{[]/u.test(each)).join(" ");
}

/** Inner alternatives are already folded. */
function withOneLine(keywords: Keywords): Keywords {
  const alternatives = listOf(keywords["anyOf"]).map(keywordsOf);
  const types = new Set(alternatives.flatMap(({ type }) => type));
  if (alternatives.length === 0 || [...types].some((type) => type !== "string" && type !== "integer")) return keywords;
  const examples = alternatives.flatMap((each) => each["const"] ?? each["enum"] ?? each["examples"] ?? []);
  const type = types.has("integer") ? ["integer", "string"] : "string";
  return { ...without(keywords, ["anyOf"]), type, examples, [ONE_LINE]: true };
}

function withTitles(keywords: Keywords): Keywords {
  if (!("properties" in keywords)) return keywords;
  const titled = entriesOf(keywords["properties"]).map(([name, each]): [string, Keywords] => [
    name,
    { title: fieldTitle(name), ...keywordsOf(each) },
  ]);
  return { ...keywords, properties: Object.fromEntries(titled) };
}
