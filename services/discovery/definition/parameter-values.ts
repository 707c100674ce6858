/** Builds the parameters of an instance from the rows that belong to it. */
import { grouped } from "../../../model/grouped.ts";
import { member } from "../../review/stored-json.ts";
import { isCollection } from "../document-text.ts";
import type { Unknown } from "./patterns.ts";
import { type Row, rowKey } from "./tables.ts";

/** `schema` is the JSON Schema of the value at `prefix`. It decides whether a text is a number or a boolean. */
export function parameterValue(
  rows: readonly Row[],
  unknowns: readonly Unknown[],
  schema: unknown,
  prefix = "",
): unknown {
  const whole = rows.find(({ bindings }) => bindings.has(prefix));
  if (whole !== undefined) return typed(whole.bindings.get(prefix), schema);
  const start = prefix === "" ? "" : `${prefix}.`;
  const below = unknowns.filter((each) => each.startsWith(start));
  const names = new Set(below.map((each) => each.slice(start.length).split(".")[0] ?? ""));
  if (names.has("*")) {
    const own = below.filter((each) => !each.includes("*", start.length + 1));
    const items = [...grouped(rows, (row) => rowKey(row, own)).values()].flatMap((same) => {
      const item = parameterValue(same, below, member(schema, "items"), `${start}*`);
      return item === undefined ? [] : [item];
    });
    return items.length > 0 ? items : undefined;
  }
  const properties = member(schema, "properties");
  const members = [...names].map(
    (name) => [name, parameterValue(rows, below, member(properties, name), start + name)] as const,
  );
  const present = members.filter(([, value]) => value !== undefined);
  return present.length > 0 ? Object.fromEntries(present) : undefined;
}

function typed(value: unknown, schema: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => typed(item, member(schema, "items")));
  if (isCollection(value)) return value;
  const text = String(value);
  // An identity is stored with its module.
  const listed = [member(schema, "enum")].flat().find((each) => [text, text.split(":").at(-1)].includes(String(each)));
  if (listed !== undefined) return listed;
  const types = [member(schema, "type") ?? ["integer", "boolean", "string"]].flat();
  if (/^(?:0|-?[1-9]\d*)$/u.test(text) && (types.includes("integer") || types.includes("number"))) return BigInt(text);
  return /^(?:true|false)$/u.test(text) && types.includes("boolean") ? text === "true" : text;
}
