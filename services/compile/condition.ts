/** The CEL condition of a path check, and operational data as its values. */
import type { DataSchemaNode } from "../../model/schema.ts";
import { type DataNode, type ParentNode, hasChildren } from "../../model/tree.ts";
import { type Value, displayValue } from "../../model/value.ts";
import { REDACTED } from "../../model/redacted.ts";
import { type CelProblem, type CelProgram, readCel } from "./cel.ts";

export type StateValue = string | bigint | number | boolean | readonly StateValue[] | StateMap;
export interface StateMap {
  readonly [name: string]: StateValue;
}

/** With `text`, also whether that value of the node is a secret. */
export type SecretTest = (node: DataSchemaNode, text?: string) => boolean;

export function readCondition(condition: string): CelProgram | CelProblem {
  return readCel(condition, { variables: new Set(["value", "before"]), parameters: undefined });
}

export function usesBefore(condition: string): boolean {
  return typeof readCel(condition, { variables: new Set(["value"]), parameters: undefined }) !== "function";
}

/** Secrets, lists with a secret key, and anydata, which may hold secrets, are never read. */
export function isHidden(node: DataSchemaNode, isSecret: SecretTest): boolean {
  if (node.kind === "list") return node.keys.some((key) => isSecret(key));
  return node.kind === "anydata" || node.kind === "anyxml" || isSecret(node);
}

export function stateValue(node: DataNode, isSecret: SecretTest): StateValue {
  if (hasChildren(node)) return stateMap(node, isSecret);
  return "value" in node ? shownScalar(node.schema, node.value, isSecret) : "";
}

function shownScalar(node: DataSchemaNode, value: Value, isSecret: SecretTest): StateValue {
  const shown = scalar(value);
  return typeof shown === "string" && isSecret(node, shown) ? REDACTED : shown;
}

function stateMap(node: ParentNode, isSecret: SecretTest): StateMap {
  const keys =
    node.kind === "entry" ? node.keys.map((key, at) => [node.schema.keys[at]?.name ?? "", scalar(key)] as const) : [];
  const members = new Map<string, StateValue>(keys);
  const lists = new Map<string, StateValue[]>();
  for (const child of node.children.values()) {
    if (isHidden(child.schema, isSecret)) continue;
    const { name } = child.schema;
    const value = stateValue(child, isSecret);
    if (child.kind !== "entry" && child.kind !== "leaf-list-entry") members.set(name, value);
    else if (lists.get(name)?.push(value) === undefined) lists.set(name, [value]);
  }
  return Object.fromEntries([...members, ...lists]);
}

export function scalar(value: Value): StateValue {
  const text = displayValue(value);
  if (/^u?int\d/u.test(value.type)) return BigInt(text);
  if (value.type === "decimal64") return Number(text);
  if (value.type === "boolean" || value.type === "empty") return text !== "false";
  return value.type === "identityref" ? text.slice(text.indexOf(":") + 1) : text;
}

/** JSON in which an integer is `{"$int": DIGITS}`; no YANG name starts with `$`. */
export function encodeValue(value: StateValue): string {
  return JSON.stringify(value, (_, each: unknown) => (typeof each === "bigint" ? { $int: String(each) } : each));
}

export function decodeValue(json: string): StateValue {
  return JSON.parse(json, (_, each: unknown) =>
    typeof each === "object" && each !== null && "$int" in each ? BigInt(String(each.$int)) : each,
  ) as StateValue;
}

/** A value for a message. Of a map, only the members that the condition names. */
export function shownValue(value: StateValue, condition: string): string {
  if (typeof value !== "object") return typeof value === "string" ? JSON.stringify(value) : String(value);
  if (isList(value)) return `[${value.map((each) => shownValue(each, condition)).join(", ")}]`;
  const named = Object.entries(value).filter(([name]) => condition.includes(name));
  return `{${named.map(([name, each]) => `${name}: ${shownValue(each, condition)}`).join(", ")}}`;
}

export function isList(value: StateValue): value is readonly StateValue[] {
  return Array.isArray(value);
}
