/** Keeps a spelling such as `0x8100` in the `default` of a parameter, which the stored JSON Schema holds as a number. */
import { type PositionedEntry, type PositionedValue, asTyped } from "../../codec/yaml/positioned-value.ts";

/** An annotation beside `default`. */
export const DEFAULT_AS_TYPED = "defaultAsTyped";

export function withDefaultSpellings(schema: PositionedValue): PositionedValue {
  if (schema.kind !== "map") return schema;
  const annotated = (entry: PositionedEntry): PositionedEntry => ({
    ...entry,
    value: withDefaultSpellings(entry.value),
  });
  const entries = schema.entries.flatMap((entry): readonly PositionedEntry[] => {
    const { key, value } = entry;
    if (key === "items") return [annotated(entry)];
    if (key === "properties" && value.kind === "map")
      return [{ ...entry, value: { ...value, entries: value.entries.map(annotated) } }];
    const typed = key === "default" ? asTyped(value) : value;
    return typed === value ? [entry] : [entry, { ...entry, key: DEFAULT_AS_TYPED, value: typed }];
  });
  return { ...schema, entries };
}

/** `given` with the schema's defaults filled in as they were typed. */
export function withTypedDefaults(schema: unknown, given: unknown): unknown {
  const keywords = membersOf(schema);
  const value = given ?? keywords.get(DEFAULT_AS_TYPED) ?? keywords.get("default");
  if (Array.isArray(value)) return value.map((item) => withTypedDefaults(keywords.get("items"), item));
  if (typeof value !== "object") return value;
  const members = membersOf(value);
  for (const [name, property] of membersOf(keywords.get("properties")))
    members.set(name, withTypedDefaults(property, members.get(name)));
  return Object.fromEntries(members);
}

function membersOf(value: unknown): Map<string, unknown> {
  return new Map<string, unknown>(typeof value === "object" && value !== null ? Object.entries(value) : []);
}
