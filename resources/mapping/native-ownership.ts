/** A Native resource owns an entry whole only if it states the whole entry. Otherwise its removal leaves the rest. */
import type { ConfigNode } from "./config-node.ts";
import { isWithin, parentPathText, pathsAndAncestors } from "../../model/path.ts";

export interface StatedNode {
  readonly node: ConfigNode;
  /** Undefined for a list entry or presence container. */
  readonly value?: Parameters<ConfigNode["set"]>[1];
}

/** Needs each entry before its content. */
export function ownStated(stated: readonly StatedNode[], isExclusive: boolean): void {
  const known = new Set(stated.map(({ node }) => node.text));
  const parents = ancestorsOf(stated);
  const changed = ancestorsOf(stated.filter((each) => !isAdopted(each)));
  // The removal deletes these existing settings. An entry must not stay behind empty: a filter term would accept everything.
  const taken = pathsAndAncestors(
    stated.flatMap(({ node }) => (node.isUnowned && !node.isDefault && !parents.has(node.text) ? node.text : [])),
  );
  const adopted = new Set<string>();
  const isUnownedParent = (node: ConfigNode): boolean => node.isUnowned && parents.has(node.text);
  for (const { node, value } of stated) {
    if (value !== undefined) {
      if (node.schema?.kind === "leaf-list") node.item();
      node.set("", value);
      continue;
    }
    const nodes = [node, ...contentOf(node)];
    const isStated = nodes.every(({ text }) => known.has(text));
    if (isStated && taken.has(node.text)) adopted.add(node.text);
    if (isStated && (isWithin(node.text, adopted) || !nodes.some(isUnownedParent))) node.create().item();
    else if (isExclusive) node.create("subtree");
    else if (changed.has(node.text)) node.share();
    // An entry that the service already owns whole keeps that scope.
    else node.create();
  }
}

function ancestorsOf(stated: readonly StatedNode[]): ReadonlySet<string> {
  return pathsAndAncestors(stated.map(({ node }) => parentPathText(node.text)));
}

/** It is already so, and no service owns it. */
function isAdopted({ node, value }: StatedNode): boolean {
  return node.isUnowned && (value === undefined || typeof value === "object" || node.equals(value));
}

/** Without the nodes that no document states: keys, defaults, obsolete nodes and containers without presence. */
function contentOf(node: ConfigNode): ConfigNode[] {
  return node.children().flatMap((child) => {
    const { schema } = child;
    if (child.isDefault || schema?.status === "obsolete" || (schema?.kind === "leaf" && schema.isKey)) return [];
    const counts = schema?.kind !== "container" || schema.presence;
    return [...(counts ? [child] : []), ...contentOf(child)];
  });
}
