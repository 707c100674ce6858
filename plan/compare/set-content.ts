/**
 * What of a tree counts as written. A server that reports defaults (RFC 6243) shows leafs nobody set; they select no case, keep no
 * container alive and are never sent.
 */
import { compareText } from "../../model/compare-text.ts";
import { compareSortKeys, sortKeysOf } from "../../model/values/canonical-order.ts";
import type { ChoiceSchema, DataSchemaNode } from "../../model/schema.ts";
import { type Children, type DataNode, childrenOf, isUserOrdered } from "../../model/tree.ts";

/** Does the node exist by itself or hold something that does? State and leafs that are known defaults do not count. */
export function isSet(node: DataNode): boolean {
  if (!node.schema.config) return false;
  switch (node.kind) {
    case "leaf":
      return node.origin !== "default";
    case "container":
      if (node.schema.presence) return true;
      for (const child of node.children.values()) if (isSet(child)) return true;
      return false;
    case "entry":
    case "leaf-list-entry":
    case "anydata":
      return true;
  }
}

/**
 * The node without anything that is not configuration somebody wrote: known defaults, `config false` nodes, empty non-presence containers.
 * Entries of system-ordered lists stand in canonical order, user-ordered ones in theirs, so equal content gives equal documents.
 * Needs a node that is set.
 */
export function setSubtree(node: DataNode): DataNode {
  switch (node.kind) {
    case "leaf":
    case "leaf-list-entry":
    case "anydata":
      return node;
    case "container":
    case "entry":
      return { ...node, children: setChildren(node.children) };
  }
}

function setChildren(children: Children): Children {
  const kept = [...children.values()].filter(isSet).map(setSubtree);
  const isSorted = (node: DataNode): boolean =>
    (node.kind === "entry" || node.kind === "leaf-list-entry") && !isUserOrdered(node.schema);
  const sorted = kept
    .filter(isSorted)
    .map((node) => ({ node, list: node.schema.schemaPath, keys: sortKeysOf(node) }))
    .sort((a, b) => compareText(a.list, b.list) || compareSortKeys(a.keys, b.keys));
  return childrenOf([...kept.filter((node) => !isSorted(node)), ...sorted.map(({ node }) => node)]);
}

/** choice id -> case id that holds a set node among these children; nested choices included. */
export type ActiveCases = ReadonlyMap<string, string>;

/** The cases that these nodes select. `counts` narrows what selects one; by default every set node does. */
export function activeCases(children: Children, counts: (node: DataNode) => boolean = isSet): ActiveCases {
  const active = new Map<string, string>();
  for (const node of children.values()) {
    if (node.schema.cases.length > 0 && counts(node)) {
      for (const membership of node.schema.cases) active.set(membership.choice, membership.case);
    }
  }
  return active;
}

/** The choice in which another case is selected than the one that holds nodes of this schema: there they cannot stand (RFC 7950, 7.9). */
export function replacingChoice(schema: DataSchemaNode, active: ActiveCases): string | undefined {
  return schema.cases.find(({ choice, case: own }) => (active.get(choice) ?? own) !== own)?.choice;
}

/**
 * Is a node of this schema in cases that are selected, or that are the default of a choice where nothing is? Only there can defaults be in
 * use (RFC 7950, 7.6.1). `choices` are those of its parent.
 */
export function isInEffect(
  schema: DataSchemaNode,
  active: ActiveCases,
  choices: ReadonlyMap<string, ChoiceSchema>,
): boolean {
  let among = [...choices.values()];
  return schema.cases.every(({ choice: id, case: own }) => {
    const choice = among.find((each) => each.id === id);
    among = [...(choice?.cases.find((each) => each.id === own)?.choices ?? [])];
    return (active.get(id) ?? choice?.defaultCase) === own;
  });
}
