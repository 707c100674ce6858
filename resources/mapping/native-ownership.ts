/** A Native resource owns an entry whole only if it states the whole entry. Otherwise its removal leaves the rest. */
import type { ConfigNode } from "./config-node.ts";
import { isWithin, parentPathText, pathsAndAncestors, subtreeRoots } from "../../model/path.ts";
import { keyTargets } from "../../model/key-targets.ts";

export interface StatedNode {
  readonly node: ConfigNode;
  /** Undefined for a list entry or presence container. */
  readonly value?: Parameters<ConfigNode["set"]>[1];
}

/** Needs each entry before its content. `roots` are the paths of the document's subtrees. */
export function ownStated(stated: readonly StatedNode[], roots: ReadonlySet<string>, isExclusive: boolean): void {
  const parents = ancestorsOf(stated.filter(({ node }) => !isKey(node)));
  const whole = wholeEntries(stated, parents);
  const changed = ancestorsOf(stated.filter((each) => !isAdopted(each)));
  for (const { node, value } of stated) {
    if (value !== undefined) {
      if (node.schema?.kind === "leaf-list") node.item();
      node.set("", value);
    } else if (whole.has(node.text)) node.create().item();
    else if (isExclusive) node.create("subtree");
    else {
      if (roots.has(node.text) && parents.has(node.text)) node.keepPosition();
      // An entry that the service already owns whole keeps that scope.
      if (node.isUnowned && changed.has(node.text)) node.share();
      else node.create();
    }
  }
}

/**
 * The entries that hold nothing but what the document states, except existing ones without settings to which it adds.
 * One that would lose all its settings must not stay behind: an empty filter term accepts everything.
 */
function wholeEntries(stated: readonly StatedNode[], parents: ReadonlySet<string>): ReadonlySet<string> {
  const known = new Set(stated.map(({ node }) => node.text));
  const otherCases = new Set(stated.flatMap(({ node }) => node.otherCases()));
  const isDisplaced = ({ text }: ConfigNode): boolean => subtreeRoots(text).some((path) => otherCases.has(path));
  const [whole, emptied] = [new Set<string>(), new Set<string>()];
  for (const { node } of stated.filter(({ value }) => value === undefined)) {
    const nodes = [node, ...contentOf(node)];
    if (!nodes.every((each) => known.has(each.text) || isDisplaced(each))) continue;
    const unowned = nodes.filter(({ isUnowned }) => isUnowned);
    if (unowned.some(({ text }) => !parents.has(text))) emptied.add(node.text);
    if (unowned.length === 0 || isWithin(node.text, emptied)) whole.add(node.text);
  }
  return whole;
}

function ancestorsOf(stated: readonly StatedNode[]): ReadonlySet<string> {
  return pathsAndAncestors(stated.map(({ node }) => parentPathText(node.text)));
}

/** It is already so, and no service owns it. */
function isAdopted({ node, value }: StatedNode): boolean {
  return node.isUnowned && (value === undefined || typeof value === "object" || node.equals(value));
}

/** A key, or OpenConfig's copy of one. */
function isKey({ schema }: ConfigNode): boolean {
  if (schema?.kind !== "leaf") return false;
  const list = schema.parent?.parent;
  return schema.isKey || (list?.kind === "list" && keyTargets(list).some(({ leaf }) => leaf === schema));
}

/** Without the nodes that a document need not state: keys, defaults, obsolete nodes and containers without presence. */
function contentOf(node: ConfigNode): ConfigNode[] {
  return node.children().flatMap((child) => {
    const { schema } = child;
    if (child.isDefault || schema?.status === "obsolete" || isKey(child)) return [];
    const counts = schema?.kind !== "container" || schema.presence;
    return [...(counts ? [child] : []), ...contentOf(child)];
  });
}
