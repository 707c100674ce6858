import { type Children, type DataNode, type LeafNode, type ParentNode, childrenIn, nodeKey } from "../../model/tree.ts";
import { equalsDefault, equalsDefaults, hasValues } from "./schema-defaults.ts";
import { type ActiveCases, activeCases, isSet } from "./set-content.ts";

/** The children of one data node: those that are desired, and those that the device shows. */
export interface Sides {
  readonly desired: Children;
  readonly observed: Children;
}

/**
 * The cases that a device selects after the operations even if no default is sent that desired state merely writes out: those that are selected
 * now and lose nothing, and those with a node that stands for another reason.
 */
export function resultCases(sides: Sides): ActiveCases {
  const result = new Map(activeCases(sides.observed));
  for (const node of sides.observed.values()) {
    const choices = node.schema.cases.map(({ choice }) => choice).filter((choice) => result.has(choice));
    if (choices.length > 0 && goes(node, sides)) for (const choice of choices) result.delete(choice);
  }
  for (const [choice, each] of activeCases(sides.desired, (node) => stands(node, sides))) result.set(choice, each);
  return result;
}

/** Did somebody write the leaf? A read that hides the difference leaves that open where the value is the default. */
export function isSurelyWritten(leaf: LeafNode): boolean {
  return leaf.origin === "set" || (leaf.origin === "unknown" && !equalsDefault(leaf));
}

/** Does anything of a node go that the device has? What is there by default on the other side stays. */
function goes(node: DataNode, sides: Sides): boolean {
  if (node.kind === "container" && !node.schema.presence) return someBelow(node, "observed", sides, goes);
  const other = sides.desired.get(nodeKey(node));
  if ((other !== undefined && isSet(other)) || !isSet(node)) return false;
  if (node.kind === "leaf") return !equalsDefault(node);
  if (node.kind !== "leaf-list-entry") return true;
  return hasValues(sides.desired, node.schema) || !equalsDefaults(sides.observed, node.schema);
}

/** Will a desired node stand for more than a default that is written? */
function stands(node: DataNode, sides: Sides): boolean {
  if (!isSet(node)) return false;
  const other = sides.observed.get(nodeKey(node));
  switch (node.kind) {
    case "leaf":
      return !equalsDefault(node) || (other?.kind === "leaf" && isSurelyWritten(other));
    case "leaf-list-entry": {
      const { schema, value } = node;
      if (value.kind === "sealed" || !schema.defaultTexts.includes(value.text)) return true;
      const isWritten = hasValues(sides.observed, schema) && !equalsDefaults(sides.observed, schema);
      return isWritten || !equalsDefaults(sides.desired, schema);
    }
    case "container":
      return node.schema.presence || someBelow(node, "desired", sides, stands);
    case "entry":
    case "anydata":
      return true;
  }
}

/** Holds the test for a child of a container that one side has? */
function someBelow(
  container: ParentNode,
  side: keyof Sides,
  sides: Sides,
  test: (child: DataNode, sides: Sides) => boolean,
): boolean {
  const other = sides[side === "desired" ? "observed" : "desired"].get(container.schema.id);
  const others = childrenIn(other);
  const { children } = container;
  const below = side === "desired" ? { desired: children, observed: others } : { desired: others, observed: children };
  for (const child of children.values()) if (test(child, below)) return true;
  return false;
}
