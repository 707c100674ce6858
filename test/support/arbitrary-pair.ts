/** What is and what shall be, generated: two configurations of one schema that have much in common. */
import * as fc from "fast-check";
import {
  type Children,
  type DataNode,
  type DataTree,
  type LeafNode,
  type LeafOrigin,
  childrenOf,
  hasChildren,
} from "../../model/tree.ts";
import { type ArbitraryTreeOptions, arbitrarySchema, arbitraryTree } from "./arbitrary-data.ts";
import { outlineOf } from "./tree-outline.ts";

/** Two trees of one schema. Often the second is the first with parts of another, since unrelated trees share little. */
export function pair(
  origins: readonly LeafOrigin[],
  opaque: ArbitraryTreeOptions["opaque"] = "xml",
): fc.Arbitrary<readonly [DataTree, DataTree]> {
  return arbitrarySchema.chain((schema) => {
    const tree = arbitraryTree(schema, { origins, opaque });
    return fc
      .record({ one: tree, two: tree, seed: fc.integer(), kind: fc.constantFrom("other", "mixed", "mixed") })
      .map(({ one, two, seed, kind }) => {
        const random = randomOf(seed);
        const other = kind === "other" ? two : { schema, roots: mix(one.roots, two.roots, random) };
        return readable([honest(one), honest(other)]);
      });
  });
}

/** Counterexamples show outlines; the schema would fill pages. */
function readable(trees: readonly [DataTree, DataTree]): readonly [DataTree, DataTree] {
  const describePair = (): string => JSON.stringify(trees.map(outlineOf), undefined, 1);
  return Object.defineProperty(trees, fc.toStringMethod, { value: describePair, enumerable: false });
}

/** A server that reports what is not the default as default has its own test; here defaults are what the schema says. */
function honest(tree: DataTree): DataTree {
  const fix = (children: Children): Children =>
    childrenOf(
      [...children.values()].map((node): DataNode => {
        if (node.kind === "leaf" && node.origin === "default" && !isSchemaDefault(node))
          return { ...node, origin: "set" };
        return hasChildren(node) ? { ...node, children: fix(node.children) } : node;
      }),
    );
  return { ...tree, roots: fix(tree.roots) };
}

export function isSchemaDefault(node: LeafNode): boolean {
  return node.value.kind === "plain" && node.value.text === node.schema.defaultText;
}

function randomOf(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Most of `base`, some of `other`, in shuffled order; cases stay exclusive because all of one choice comes from one side. */
function mix(base: Children, other: Children, random: () => number): Children {
  const fromOther = new Map<string, boolean>();
  const isFromOther = (node: DataNode): boolean => {
    const choice = node.schema.cases[0]?.choice;
    if (choice === undefined) return random() < 0.3;
    const known = fromOther.get(choice) ?? random() < 0.3;
    fromOther.set(choice, known);
    return known;
  };
  const nodes: DataNode[] = [];
  for (const [key, node] of base) {
    const counterpart = other.get(key);
    const isExclusive = node.schema.cases.length > 0;
    if (isExclusive && isFromOther(node)) continue;
    if (counterpart === undefined) {
      if (isExclusive || random() < 0.7) nodes.push(node);
    } else if (hasChildren(node) && hasChildren(counterpart)) {
      const children = mix(node.children, counterpart.children, random);
      nodes.push({ ...node, children });
    } else {
      nodes.push(!isExclusive && random() < 0.5 ? counterpart : node);
    }
  }
  for (const [key, node] of other) {
    if (node.schema.cases.length > 0 ? isFromOther(node) : !base.has(key) && random() < 0.3) nodes.push(node);
  }
  for (let index = nodes.length - 1; index > 0; index -= 1) {
    const swap = Math.floor(random() * (index + 1));
    [nodes[index], nodes[swap]] = [nodes[swap]!, nodes[index]!];
  }
  return childrenOf(nodes);
}
