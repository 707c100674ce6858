/**
 * Which leafs of a schema name values of which others: leafrefs (RFC 7950, 9.9), and plain strings that a profile declares to be references
 * although the schema does not say so. Read once for a schema, since every plan on it asks again.
 */
import {
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type LeafrefType,
  type ParentSchemaNode,
  type Schema,
  type TypeSchema,
  ancestorsOf,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import { hasReference } from "../../model/subtree-summary.ts";
import { type LeafrefName, type LeafrefPath, parseLeafrefPath } from "../../model/yang/types/leafref-path.ts";
import { appendTo, getOrCreate } from "../../model/grouped.ts";
import { softTargets } from "./soft-targets.ts";

/** A reference that only convention knows: values of the leaf `from` name values of the leaf `to`. Both are schema paths or patterns. */
export interface SoftReference {
  readonly from: string;
  readonly to: string;
}

export type ValueSchema = LeafSchema | LeafListSchema;

/**
 * `needed`: what is named has to exist. `free`: it may be missing (`require-instance false`). The stronger one where a union has both.
 */
type ReferenceStrength = "needed" | "free";

export interface LeafReferences {
  readonly leaf: ValueSchema;
  /** Schema paths of the leafs whose values it names. */
  readonly targets: ReadonlyMap<string, ReferenceStrength>;
  /** The targets that only the profile declares. */
  readonly soft: readonly string[];
  /** Set where it is an instance-identifier, which names any node (9.13). */
  readonly instances?: ReferenceStrength;
}

/** The other end of a bond between a reference and a leaf that says where it looks, and the number of nodes above both. */
export interface Bond {
  readonly leaf: ValueSchema;
  readonly shared: number;
}

export class SchemaReferences {
  readonly #leafs = new Map<DataSchemaNode, LeafReferences>();
  readonly #referrers = new Map<string, LeafReferences[]>();
  readonly #guides = new Map<DataSchemaNode, Bond[]>();
  readonly #guided = new Map<DataSchemaNode, Bond[]>();
  readonly #within = new Map<DataSchemaNode, readonly LeafReferences[]>();
  readonly #defaults = new Map<ParentSchemaNode, readonly DataSchemaNode[]>();
  readonly #schema: Schema;
  readonly #soft: ReadonlyMap<DataSchemaNode, readonly string[]>;

  private constructor(schema: Schema, soft: readonly SoftReference[]) {
    this.#schema = schema;
    this.#soft = softTargets(schema, soft);
    const ways = new Set([...this.#soft.keys()].flatMap((leaf) => [...ancestorsOf(leaf), leaf]));
    for (const root of schema.roots.values()) this.#read(root, ways);
  }

  /** The same object for the same schema and the same list. */
  static of(schema: Schema, soft: readonly SoftReference[] = NO_SOFT): SchemaReferences {
    const bySoft = getOrCreate(known, schema, () => new WeakMap());
    return getOrCreate(bySoft, soft, () => new SchemaReferences(schema, soft));
  }

  /** What a leaf refers to; undefined where it refers to nothing. */
  from(leaf: DataSchemaNode): LeafReferences | undefined {
    return this.#leafs.get(leaf);
  }

  /** The leafs that name values of the one at this schema path. */
  to(schemaPath: string): readonly LeafReferences[] {
    return this.#referrers.get(schemaPath) ?? [];
  }

  /** The leafs at and below a node that refer to anything. */
  within(top: DataSchemaNode): readonly LeafReferences[] {
    return getOrCreate(this.#within, top, () =>
      [...this.#leafs.values()].filter(({ leaf }) => leaf === top || leaf.schemaPath.startsWith(`${top.schemaPath}/`)),
    );
  }

  /** The leafs that say where this reference looks: `[name = current()/../interface]`, `deref(../interface)`. */
  guidesOf(leaf: DataSchemaNode): readonly Bond[] {
    return this.#guides.get(leaf) ?? [];
  }

  /** The references that look where this leaf says. */
  guidedBy(leaf: DataSchemaNode): readonly Bond[] {
    return this.#guided.get(leaf) ?? [];
  }

  /** Children that, while they are absent, refer or are referred to by a default: such leafs, and containers around them. */
  defaultsBelow(parent: ParentSchemaNode): readonly DataSchemaNode[] {
    return getOrCreate(this.#defaults, parent, () =>
      [...parent.children.values()].filter((child) =>
        child.kind === "leaf"
          ? child.defaultText !== undefined && (this.#leafs.has(child) || this.#referrers.has(child.schemaPath))
          : child.kind === "container" && !child.presence && this.defaultsBelow(child).length > 0,
      ),
    );
  }

  /** `ways` has the leafs with soft references and their ancestors. */
  #read(node: DataSchemaNode, ways: ReadonlySet<DataSchemaNode>): void {
    if (!node.config || (!hasReference(node) && !ways.has(node))) return;
    if (isParentSchema(node)) for (const child of node.children.values()) this.#read(child, ways);
    if (node.kind !== "leaf" && node.kind !== "leaf-list") return;
    const targets = new Map<string, ReferenceStrength>();
    const soft = this.#soft.get(node) ?? [];
    for (const target of soft) targets.set(target, "needed");
    const leafrefs: LeafrefType[] = [];
    const instances = collect(node.type, targets, leafrefs);
    if (targets.size === 0 && instances === undefined) return;
    const references: LeafReferences = { leaf: node, targets, soft, ...(instances === undefined ? {} : { instances }) };
    this.#leafs.set(node, references);
    for (const target of targets.keys()) appendTo(this.#referrers, target, references);
    for (const guide of new Set(leafrefs.flatMap((type) => this.#guidesAlong(node, type)))) {
      const shared = sharedAncestors(node, guide);
      appendTo(this.#guides, node, { leaf: guide, shared });
      appendTo(this.#guided, guide, { leaf: node, shared });
    }
  }

  #guidesAlong(leaf: ValueSchema, { path }: LeafrefType): readonly ValueSchema[] {
    // Most paths have neither, and reading one costs more than looking.
    if (!/\[|deref/u.test(path.text)) return [];
    const parsed = parseLeafrefPath(path.text);
    if (parsed.kind === "problem") return [];
    const moduleOf = ({ prefix }: LeafrefName): string | undefined =>
      prefix === undefined ? path.module : path.prefixes.get(prefix);
    const follow = (start: "root" | "leaf", up: number, steps: readonly LeafrefName[]): readonly ValueSchema[] => {
      let at: DataSchemaNode | undefined = start === "leaf" ? leaf : undefined;
      for (let step = 0; step < up; step += 1) at = at?.parent;
      for (const step of steps) {
        const above: ParentSchemaNode | undefined = at !== undefined && isParentSchema(at) ? at : undefined;
        at = childSchemas(this.#schema, above).get(`${moduleOf(step) ?? ""}:${step.name}`);
        if (at === undefined) return [];
      }
      return at?.kind === "leaf" || at?.kind === "leaf-list" ? [at] : [];
    };
    const along = ({ start, steps }: LeafrefPath): readonly ValueSchema[] => [
      ...(typeof start === "string" ? [] : along(start)),
      ...(typeof start === "string" || typeof start.start !== "string"
        ? []
        : follow(start.start, start.up, start.steps)),
      ...steps.flatMap(({ predicates }) => predicates.flatMap((each) => follow("leaf", each.up, each.steps))),
    ];
    return along(parsed.path);
  }
}

const NO_SOFT: readonly SoftReference[] = [];
const known = new WeakMap<Schema, WeakMap<readonly SoftReference[], SchemaReferences>>();

/** Adds what values of the type name; says whether one can be an instance-identifier. */
function collect(
  type: TypeSchema,
  targets: Map<string, ReferenceStrength>,
  leafrefs: LeafrefType[],
): ReferenceStrength | undefined {
  switch (type.kind) {
    case "leafref": {
      const { schemaPath } = type.target();
      if (type.requireInstance || !targets.has(schemaPath))
        targets.set(schemaPath, type.requireInstance ? "needed" : "free");
      leafrefs.push(type);
      return undefined;
    }
    case "instance-identifier":
      return type.requireInstance ? "needed" : "free";
    case "union": {
      const found = type.members.map((member) => collect(member, targets, leafrefs));
      return found.includes("needed") ? "needed" : found.find((each) => each !== undefined);
    }
    default:
      return undefined;
  }
}

function sharedAncestors(a: DataSchemaNode, b: DataSchemaNode): number {
  const above = new Set(ancestorsOf(a));
  return ancestorsOf(b).filter((each) => above.has(each)).length;
}
