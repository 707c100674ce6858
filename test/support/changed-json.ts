/** Documents in which anything was changed: for laws that say that two readers agree on all of them. */
import * as fc from "fast-check";

export type Json = null | string | number | boolean | readonly Json[] | { readonly [name: string]: Json };
export type Fields = Readonly<Record<string, Json>>;

/**
 * One of the documents with up to three changes: a value put, dropped or added at any of its first `places`. `words` are
 * values that the documents know, and come often. No number has an exponent, since some readers see how it is spelled.
 */
export function changedJson(
  documents: readonly Json[],
  options: { readonly places: number; readonly words: readonly Json[] },
): fc.Arbitrary<Json> {
  const json = fc.jsonValue({ maxDepth: 2 }).filter((value) => !/\de[+-]?\d/.test(JSON.stringify(value)));
  const change = fc.record({
    place: fc.nat({ max: options.places }),
    value: fc.oneof(
      json.map((value) => value as Json),
      fc.constantFrom(...options.words),
    ),
    mode: fc.constantFrom<JsonChange>("put", "drop", "add"),
  });
  return fc
    .tuple(fc.constantFrom(...documents), fc.array(change, { minLength: 1, maxLength: 3 }))
    .map(([start, changes]) =>
      changes.reduce<Json>((whole, { place, value, mode }) => withChange(whole, place, mode, value), start),
    );
}

/** `add` puts a member of its own after the place; in a list it is one more item. */
export type JsonChange = "put" | "drop" | "add";

/** The document with the value at one of its places changed, places counted as they stand in the text, from 1. */
export function withChange(document: Json, place: number, mode: JsonChange, value: Json): Json {
  let left = place;
  const walk = (here: Json): Json => {
    if (typeof here !== "object" || here === null) return here;
    const list = Array.isArray(here);
    const entries: [string, Json][] = [];
    for (const [name, each] of Object.entries(here as Fields)) {
      left -= 1;
      if (left === 0 && mode === "put") entries.push([name, value]);
      else if (left === 0 && mode === "add") entries.push([name, each], [list ? `${name}.5` : "added", value]);
      else if (left !== 0) entries.push([name, walk(each)]);
    }
    return list ? entries.map(([, each]) => each) : Object.fromEntries(entries);
  };
  return walk(document);
}
