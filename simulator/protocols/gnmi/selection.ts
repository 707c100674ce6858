/** Resolves the path of a request against the schema, and finds the data that it selects. */
import { keyReader } from "../../../codec/path/key-text.ts";
import type { InstancePath } from "../../../model/path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../../../model/schema.ts";
import { type Children, type DataNode, hasChildren, segmentOf } from "../../../model/tree.ts";
import { type PlainValue, valuesEqual } from "../../../model/value.ts";
import type { Path, PathElem } from "../../../proto/gnmi.ts";
import type { GnmiServerOptions } from "./options.ts";
import { Refusal, accepted } from "./status.ts";

export interface Step {
  readonly schema: DataSchemaNode;
  /** In schema order. Undefined is a wildcard. */
  readonly keys: readonly (PlainValue | undefined)[];
}

export interface Selection {
  readonly origin: string;
  /** Empty for the root. */
  readonly steps: readonly Step[];
}

export interface Instance {
  readonly path: InstancePath;
  readonly node: DataNode;
}

export function selectionOf(schema: Schema, options: GnmiServerOptions, prefix: Path = {}, path: Path = {}): Selection {
  const origins = [prefix.origin ?? "", path.origin ?? ""].filter((each) => each !== "");
  const [origin = ""] = origins;
  if (origins.length > 1) throw new Refusal("invalid-value", "both the prefix and the path have an origin");
  if (!options.origins.includes(origin)) throw new Refusal("invalid-value", `unsupported origin "${origin}"`);
  if (options.target !== undefined && prefix.target !== options.target)
    throw new Refusal("data-missing", `unknown target "${prefix.target ?? ""}"`);
  const steps: Step[] = [];
  for (const elem of [...(prefix.elem ?? []), ...(path.elem ?? [])]) {
    const node = childNamed(schema, steps.at(-1)?.schema, elem.name ?? "", origin);
    steps.push({ schema: node, keys: keysOf(schema, node, elem) });
  }
  return { origin, steps };
}

export function childNamed(
  schema: Schema,
  parent: DataSchemaNode | undefined,
  name: string,
  origin = "",
): DataSchemaNode {
  const children = parent === undefined || isParentSchema(parent) ? [...childSchemas(schema, parent).values()] : [];
  const named = children.filter((child) => child.id === name || child.name === name);
  const found =
    named.find(({ module }) => module === (parent?.module ?? origin)) ??
    named.find(({ module }) => module.startsWith("openconfig-") === ["", "openconfig"].includes(origin)) ??
    named[0];
  if (found === undefined) throw new Refusal("unknown-element", `${parent?.name ?? "the root"} has no child ${name}`);
  return found;
}

function keysOf(schema: Schema, node: DataSchemaNode, { key = {} }: PathElem): Step["keys"] {
  const leafs = node.kind === "list" ? node.keys : [];
  const stray = Object.keys(key).find((name) => !leafs.some((leaf) => leaf.name === name));
  if (stray !== undefined) throw new Refusal("unknown-element", `${node.name} has no key ${stray}`);
  const read = keyReader(schema, { kind: "modules-or-alone" });
  return leafs.map((leaf) => {
    const text = key[leaf.name] ?? "*";
    return text === "*" ? undefined : accepted(read(leaf, text));
  });
}

/** The root selects the top-level nodes. */
export function selected(roots: Children, steps: readonly Step[]): readonly Instance[] {
  const top = [...roots.values()].map((node) => ({ path: [segmentOf(node)], node }));
  return steps.reduce<readonly Instance[]>(
    (found, step, depth) =>
      (depth === 0 ? found : found.flatMap(childInstances)).filter(({ node }) => matches(node, step)),
    top,
  );
}

/** The children of a node, including the key leafs of an entry. */
export function childInstances({ path, node }: Instance): readonly Instance[] {
  const keys =
    node.kind !== "entry"
      ? []
      : node.schema.keys.flatMap((schema, at): DataNode[] => {
          const value = node.keys[at];
          return value === undefined ? [] : [{ kind: "leaf", schema, value, origin: "set" }];
        });
  const children = hasChildren(node) ? [...keys, ...node.children.values()] : [];
  return children.map((child) => ({ path: [...path, segmentOf(child)], node: child }));
}

function matches(node: DataNode, { schema, keys }: Step): boolean {
  if (node.schema !== schema) return false;
  return node.kind !== "entry" || node.keys.every((value, at) => valuesEqual(value, keys[at] ?? value));
}
