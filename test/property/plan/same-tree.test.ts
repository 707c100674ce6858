import * as fc from "fast-check";
import { expect, it } from "vitest";
import { contentText } from "../../../graph/documents/content-trees.ts";
import { type Children, type DataNode, type DataTree, hasChildren, isUserOrdered } from "../../../model/tree.ts";
import { isSameTree } from "../../../plan/apply/same-tree.ts";
import { compareSeen } from "../../../plan/device/compare-device.ts";
import { arbitraryData } from "../../support/arbitrary-data.ts";
import { runCount } from "../../support/seed.ts";

type Child = readonly [string, DataNode];

const trees = arbitraryData({ origins: ["set", "default", "unknown"], opaque: "xml" });

/** A copy with all siblings reversed, but for the entries of user-ordered lists. */
function reordered(children: Children): Children {
  const copies = [...children].map(
    ([key, node]): Child => [key, hasChildren(node) ? { ...node, children: reordered(node.children) } : { ...node }],
  );
  const isOrdered = ([, node]: Child): boolean => isUserOrdered(node.schema);
  return new Map([...copies.filter((each) => !isOrdered(each)).reverse(), ...copies.filter(isOrdered)]);
}

function* changedNodes(node: DataNode): Generator<DataNode> {
  if (node.kind === "anydata") {
    yield { ...node, content: `${node.content} ` };
    yield { ...node, encoding: "json" };
  }
  if (node.kind === "leaf") {
    yield { ...node, origin: node.origin === "set" ? "unknown" : "set" };
    yield { ...node, value: { kind: "plain", type: node.value.type, text: "another text" } };
    yield { ...node, value: { kind: "sealed", type: node.value.type, keyId: "k", hmac: "00" } };
  }
  if (node.kind === "leaf" || node.kind === "leaf-list-entry")
    yield { ...node, value: { ...node.value, type: node.value.type === "string" ? "binary" : "string" } };
  if (hasChildren(node)) for (const children of changed(node.children)) yield { ...node, children };
}

/** Every tree that differs in one node, or in the place of one user-ordered entry. */
function* changed(children: Children): Generator<Children> {
  const all = [...children];
  for (const [index, [key, node]] of all.entries()) {
    const others = all.filter((_, at) => at !== index);
    yield new Map(others);
    if (isUserOrdered(node.schema) && all.slice(index + 1).some(([, later]) => later.schema === node.schema))
      yield new Map([...others, [key, node]]);
    for (const other of changedNodes(node)) yield new Map(children).set(key, other);
  }
}

it("accepts a reordered copy, which has the same content and needs no operation", async () => {
  await fc.assert(
    fc.property(trees, (tree) => {
      const copy: DataTree = { schema: tree.schema, roots: reordered(tree.roots) };
      expect(isSameTree(copy, tree)).toBe(true);
      expect(contentText(copy)).toBe(contentText(tree));
      for (const defaultsMode of ["explicit", "trim", "report-all"] as const)
        expect(compareSeen(tree, copy, { defaultsMode }).operations).toEqual([]);
    }),
    { numRuns: runCount(100, 1000) },
  );
});

it("refuses every single difference", async () => {
  await fc.assert(
    fc.property(trees, (tree) => {
      for (const roots of changed(tree.roots)) {
        const other: DataTree = { schema: tree.schema, roots };
        expect([isSameTree(tree, other), isSameTree(other, tree)]).toEqual([false, false]);
      }
    }),
    { numRuns: runCount(50, 500) },
  );
});
