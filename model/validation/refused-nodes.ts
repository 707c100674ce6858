/**
 * Nodes that stand although their `when` is false. A server takes none: it deletes those whose `when` an edit of something else makes false
 * (RFC 7950 section 8.2), and refuses an edit that writes one (section 8.3.1).
 */
import type { InstancePath } from "../path.ts";
import type { DataSchemaNode, WhenConstraint } from "../schema.ts";
import { hasWhen } from "../subtree-summary.ts";
import { type Children, type DataNode, type DataTree, hasChildren } from "../tree.ts";
import { Conditions } from "./conditions.ts";
import { Findings } from "./finding.ts";
import { type Place, dataPlace, pathOf, rootPlace } from "./place.ts";
import { type FaultyNodes, inheritValidation } from "./revalidate.ts";

export interface RefusedNode {
  readonly path: InstancePath;
  readonly node: DataNode;
  readonly when: WhenConstraint;
}

/**
 * The tree with each refused node as `decide` says: gone where it gives nothing, else what it gives in its place; the node itself stays. What
 * depends on changed nodes is looked at again, until nothing changes. The same tree where nothing does. Needs a complete configuration, and from
 * `decide` the same answer for what it put there. If `similar` has been validated, only nodes with findings are searched.
 */
export function settleRefused(
  tree: DataTree,
  decide: (refused: RefusedNode) => DataNode | undefined,
  similar?: DataTree,
): DataTree {
  if (![...tree.schema.roots.values()].some(hasWhen)) return tree;
  let roots = tree.roots;
  for (;;) {
    const conditions = new Conditions({ ...tree, roots }, { nodes: "config", findings: new Findings(1) });
    const faulty = similar && inheritValidation({ ...tree, roots }, similar);
    const settled = settleBelow(rootPlace(roots), { conditions, decide, faulty });
    if (settled === roots) return roots === tree.roots ? tree : { ...tree, roots };
    roots = settled;
  }
}

interface Settling {
  readonly faulty: FaultyNodes | undefined;
  readonly conditions: Conditions;
  readonly decide: (refused: RefusedNode) => DataNode | undefined;
}

function settleBelow(place: Place, settling: Settling): Children {
  const { children } = place;
  let settled: Map<string, DataNode> | undefined;
  /** A `when` says the same for all instances below one parent (section 7.21.5). */
  const failing = new Map<DataSchemaNode, WhenConstraint | undefined>();
  for (const [key, node] of children) {
    const { schema } = node;
    if (!hasWhen(schema)) continue;
    if (!failing.has(schema)) failing.set(schema, settling.conditions.failing(place, schema));
    if (failing.get(schema) === undefined && settling.faulty?.has(schema, key) === false) continue;
    const now = settle(dataPlace(place, node), node, failing.get(schema), settling);
    if (now === node) continue;
    settled ??= new Map(children);
    if (now === undefined) settled.delete(key);
    else settled.set(key, now);
  }
  return settled ?? children;
}

function settle(
  place: Place,
  node: DataNode,
  when: WhenConstraint | undefined,
  settling: Settling,
): DataNode | undefined {
  const instead = when === undefined ? node : settling.decide({ path: pathOf(place), node, when });
  if (instead !== node || !hasChildren(node)) return instead;
  const children = settleBelow(place, settling);
  if (children === node.children) return node;
  const isEmpty = children.size === 0 && node.kind === "container" && !node.schema.presence;
  return isEmpty ? undefined : { ...node, children };
}
