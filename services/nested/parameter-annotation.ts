/** Stored JSON loses spellings such as `0x8100`, and the type of an integer beyond 2^53. An annotation keeps those of nested parameters. */
import { valueAt } from "../../codec/yaml/document-fields.ts";
import { type PositionedValue, usualSpelling } from "../../codec/yaml/positioned-value.ts";

const AS_TYPED = "parametersAsTyped";

/** The parameters of an entry of `definitions`, as they were typed. */
export function typedParameters(entry: PositionedValue): PositionedValue | undefined {
  const parameters = valueAt(entry, ["parameters"]);
  return parameters && restored(parameters, valueAt(entry, [AS_TYPED]));
}

/** The list of `definitions` as it is stored. */
export function withParameterSpellings(list: PositionedValue): PositionedValue {
  if (list.kind !== "sequence") return list;
  const items = list.items.map((entry) => {
    const parameters = typedParameters(entry);
    if (entry.kind !== "map" || parameters === undefined) return entry;
    const value = lostInJson(parameters);
    const others = entry.entries.filter(({ key }) => key !== AS_TYPED);
    return { ...entry, entries: value ? [...others, { key: AS_TYPED, position: value.position, value }] : others };
  });
  return { ...list, items };
}

/** Those scalars as strings, in maps by name or list index. Undefined if there are none. */
function lostInJson(data: PositionedValue): PositionedValue | undefined {
  const { position } = data;
  if (data.kind === "scalar") {
    const isLarge = typeof data.value === "bigint" && !Number.isSafeInteger(Number(data.value));
    const value = data.written ?? (isLarge ? String(data.value) : undefined);
    return value === undefined ? undefined : { kind: "scalar", position, value };
  }
  const members = data.kind === "map" ? data.entries : data.items.map((value, at) => ({ key: String(at), value }));
  const entries = members.flatMap(({ key, value: member }) => {
    const value = lostInJson(member);
    return value === undefined ? [] : [{ key, position, value }];
  });
  return entries.length === 0 ? undefined : { kind: "map", position, entries };
}

/** An annotation that no longer means the value, as after an edit, is ignored. */
function restored(data: PositionedValue, typed: PositionedValue | undefined): PositionedValue {
  if (typed === undefined) return data;
  if (data.kind === "sequence")
    return { ...data, items: data.items.map((item, at) => restored(item, valueAt(typed, [String(at)]))) };
  if (data.kind === "map") {
    const entries = data.entries.map((each) => ({ ...each, value: restored(each.value, valueAt(typed, [each.key])) }));
    return { ...data, entries };
  }
  const text = String(data.value);
  if (typed.kind !== "scalar" || typeof typed.value !== "string" || usualSpelling(typed.value) !== text) return data;
  const value = /^-?\d+$/u.test(text) ? BigInt(text) : data.value;
  return { ...data, value, ...(typed.value !== text && { written: data.written ?? typed.value }) };
}
