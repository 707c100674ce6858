/** Steps through a device's schema by local names, and types keys and values on the way. */
import { getOrCreate } from "../../model/grouped.ts";
import { type InstancePath, type KeyValue, type PathSegment, formatSegment, parentPathText } from "../../model/path.ts";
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

/** `step` may list alternatives, newest revision first: `new-name|old-name`. */
export function childLocation(
  schema: Schema,
  parent: Location,
  step: string,
  keys: readonly Scalar[],
): Location | Problem {
  const { node, words, plain } = resolveStep(schema, parent.schema, step);
  if (node === undefined) return unsupported(`${parent.text}/${words}${featureNote(schema, parent.schema, step)}`);
  const segment = keys.length === 0 && plain ? plain : entrySegment(schema, node, keys);
  if ("reason" in segment) return segment;
  return {
    path: [...parent.path, segment],
    text: `${parent.text}/${formatSegment(segment, parent.schema?.module)}`,
    schema: node,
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

interface Step {
  readonly node: DataSchemaNode | undefined;
  /** Its names, for an error. */
  readonly words: string;
  /** Its segment without keys. Paths share this object, which `nodeFinder` relies on for its speed. */
  readonly plain: PathSegment | undefined;
}

/** Reading a device's resources takes the same steps below every list entry. */
const STEPS = new WeakMap<object, Map<string, Step>>();

function resolveStep(schema: Schema, parent: DataSchemaNode | undefined, step: string): Step {
  const known = STEPS.get(parent ?? schema)?.get(step);
  if (known !== undefined) return known;
  const names = step.split("|");
  const node = names.map((name) => childNamed(schema, parent, name)).find((each) => each?.config === true);
  const resolved: Step = {
    node,
    words: names.join(" or "),
    plain: node && { kind: "node", module: node.module, name: node.name },
  };
  getOrCreate(STEPS, parent ?? schema, () => new Map()).set(step, resolved);
  return resolved;
}

function entrySegment(schema: Schema, node: DataSchemaNode, keys: readonly Scalar[]): PathSegment | Problem {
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
