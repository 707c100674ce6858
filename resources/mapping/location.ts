/** Steps through a device's schema by local names, and types keys and values on the way. */
import { getOrCreate } from "../../model/grouped.ts";
import {
  type InstancePath,
  type KeyValue,
  type PathSegment,
  formatSegment,
  parentPathText,
  predicate,
} from "../../model/path.ts";
import {
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type Schema,
  isParentSchema,
} from "../../model/schema.ts";
import type { PlainValue } from "../../model/value.ts";
import { parseValue, simpleTypesOf } from "../../model/values/canonical-value.ts";
import { childNamed } from "./local-names.ts";
import type { ResourceError } from "./errors.ts";
import { whyAbsentByName } from "../../model/absence.ts";

export type Scalar = string | number | boolean;

export interface Location {
  readonly path: InstancePath;
  readonly text: string;
  /** Undefined at the root. */
  readonly schema: DataSchemaNode | undefined;
}

export type Problem = Pick<ResourceError, "reason" | "message">;

export const ROOT: Location = { path: [], text: "", schema: undefined };

export function parentOf({ path, text, schema }: Location): Location {
  return path.length < 2 ? ROOT : { path: path.slice(0, -1), text: parentPathText(text), schema: schema?.parent };
}

/** `keys` belong to the last step. A step may list alternatives, newest revision first: `new-name|old-name`. */
export function descendant(schema: Schema, from: Location, steps: string, keys: readonly Scalar[]): Location | Problem {
  const route = routeFrom(schema, from.schema, steps);
  if (typeof route === "string") return unsupported(from.text + route);
  if (keys.length === 0 && from.path.length === 0) return route;
  const path = from.path.concat(route.path);
  const text = from.text + route.text;
  if (keys.length === 0) return { path, text, schema: route.schema };
  const entry = entrySegment(schema, route.schema, keys);
  if ("reason" in entry) return entry;
  path[path.length - 1] = entry;
  return {
    path,
    text: text + entry.keys.map(({ name, value }) => predicate(name, value)).join(""),
    schema: route.schema,
  };
}

/** For a child that is no list entry. */
export function locationBelow(parent: Location, node: DataSchemaNode): Location {
  const segment: PathSegment = { kind: "node", module: node.module, name: node.name };
  const text = `${parent.text}/${formatSegment(segment, parent.schema?.module)}`;
  return { path: [...parent.path, segment], text, schema: node };
}

function featureNote(schema: Schema, parent: DataSchemaNode | undefined, step: string): string {
  if (parent !== undefined && !isParentSchema(parent)) return "";
  const absence = whyAbsentByName(schema, parent, step.split("|")[0] ?? "");
  return absence?.kind === "feature" ? `: it is ${absence.reason}; if the device has it, set its --features` : "";
}

/** A location relative to a schema node. Paths share its segments, which `nodeFinder` relies on for its speed. */
interface Route extends Location {
  readonly schema: DataSchemaNode;
}

/** Mappings take the same steps below every list entry. A string is the start of a path that the schema lacks. */
const ROUTES = new WeakMap<object, Map<string, Route | string>>();

function routeFrom(schema: Schema, start: DataSchemaNode | undefined, steps: string): Route | string {
  const known = ROUTES.get(start ?? schema)?.get(steps);
  if (known !== undefined) return known;
  const route = steps.includes("/") ? joinedRoute(schema, start, steps) : firstStep(schema, start, steps);
  getOrCreate(ROUTES, start ?? schema, () => new Map()).set(steps, route);
  return route;
}

function joinedRoute(schema: Schema, start: DataSchemaNode | undefined, steps: string): Route | string {
  const slash = steps.indexOf("/");
  const first = routeFrom(schema, start, steps.slice(0, slash));
  if (typeof first === "string") return first;
  const rest = routeFrom(schema, first.schema, steps.slice(slash + 1));
  if (typeof rest === "string") return first.text + rest;
  return { path: [...first.path, ...rest.path], text: first.text + rest.text, schema: rest.schema };
}

function firstStep(schema: Schema, parent: DataSchemaNode | undefined, step: string): Route | string {
  const names = step.split("|");
  const node = names.map((name) => childNamed(schema, parent, name)).find((each) => each?.config === true);
  if (node === undefined) return `/${names.join(" or ")}${featureNote(schema, parent, step)}`;
  const { path, text } = locationBelow({ path: [], text: "", schema: parent }, node);
  return { path, text, schema: node };
}

type EntrySegment = Extract<PathSegment, { kind: "entry" }>;

function entrySegment(schema: Schema, node: DataSchemaNode, keys: readonly Scalar[]): EntrySegment | Problem {
  const { module, name } = node;
  if (node.kind !== "list" || node.keys.length !== keys.length)
    return unsupported(`list ${name} with ${String(keys.length)} keys`);
  const typed: KeyValue[] = [];
  for (const [index, leaf] of node.keys.entries()) {
    const value = typedValue(schema, leaf, keys[index] ?? "");
    if ("reason" in value) return value;
    typed.push({ name: leaf.name, value: value.text });
  }
  return { kind: "entry", module, name, keys: typed };
}

export function unsupported(what: string): Problem {
  return { reason: "UnsupportedField", message: `the device's modules have no ${what}` };
}

/** An identity may lack its module, and `true` sets a leaf of type empty. */
export function typedValue(schema: Schema, leaf: LeafSchema | LeafListSchema, given: Scalar): PlainValue | Problem {
  const text = given === true && leaf.type.kind === "empty" ? "" : qualified(schema, leaf, String(given));
  const value = parseValue(leaf.type, text, { schema, form: { kind: "json", module: leaf.module } });
  if (value.kind === "ok") return value.value;
  const reasons = value.diagnostics.map(({ message, expected }) =>
    expected === undefined ? message : `expected ${expected}`,
  );
  return {
    reason: "InvalidArgument",
    message: `the device does not accept ${JSON.stringify(given)} for ${leaf.name}; ${reasons.join("; ")}`,
  };
}

function qualified(schema: Schema, leaf: LeafSchema | LeafListSchema, name: string): string {
  const bases = simpleTypesOf(leaf.type).flatMap((type) => (type.kind === "identityref" ? type.bases : []));
  const identities = bases.flatMap((base) => [...(schema.identities.get(base)?.derived ?? [])]);
  return identities.find((identity) => identity.endsWith(`:${name}`)) ?? name;
}
