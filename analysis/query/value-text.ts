import { type StateValue, isList } from "../../services/compile/condition.ts";

/** For JSON. An integer beyond 2^53 becomes a decimal string. */
export function jsonValue(value: StateValue): unknown {
  if (typeof value === "bigint") return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (typeof value !== "object") return value;
  if (isList(value)) return value.map(jsonValue);
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, jsonValue(each)]));
}

/** A scalar as it is, anything else as JSON. */
export function valueText(value: StateValue): string {
  return typeof value === "object" ? JSON.stringify(jsonValue(value)) : String(value);
}

/** Equal for values that differ only in the order of their members, which depends on the device's modules. */
export function valueKey(value: StateValue): string {
  if (typeof value !== "object") return typeof value === "string" ? JSON.stringify(value) : String(value);
  if (isList(value)) return `[${value.map(valueKey).join()}]`;
  const members = Object.entries(value).map(([name, each]) => `${name}:${valueKey(each)}`);
  return `{${members.sort().join()}}`;
}
