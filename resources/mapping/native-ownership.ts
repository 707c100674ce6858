/** A Native resource owns an entry whole only if it states the whole entry. Otherwise its removal leaves the rest. */
import type { ConfigNode } from "./config-node.ts";
import { parentPathText } from "../../model/path.ts";

export interface StatedNode {
  readonly node: ConfigNode;
  /** Undefined for a list entry or presence container. */
  readonly value?: Parameters<ConfigNode["set"]>[1];
  /** The document states something below it. */
  readonly hasContent?: boolean;
}

export function ownStated(stated: readonly StatedNode[], isExclusive: boolean): void {
  const known = new Set(stated.map(({ node, value }) => identityOf(node, value)));
  for (const { node, value, hasContent } of stated) {
    if (value !== undefined) {
      if (node.schema?.kind === "leaf-list" && typeof value !== "object") node.item("", value);
      node.set("", value);
      continue;
    }
    const unowned = unownedBelow(node);
    const addsToEmpty = hasContent === true && node.isUnowned && unowned.length === 0;
    if (!addsToEmpty && unowned.every((each) => known.has(identityOf(each, each.key)))) node.create().item();
    else if (isExclusive) node.create("subtree");
    else if (addsToEmpty) node.share();
    else node.create();
  }
}

/** The same for a leaf-list with a value and for that entry of it. */
function identityOf(node: ConfigNode, value: StatedNode["value"]): string {
  if (node.schema?.kind !== "leaf-list" || typeof value === "object") return node.text;
  return `${parentPathText(node.text)} ${node.schema.id} ${String(value)}`;
}

/** Without the nodes that no document states: keys, defaults, obsolete nodes and containers without presence. */
function unownedBelow(node: ConfigNode): ConfigNode[] {
  return node.children().flatMap((child) => {
    const { schema } = child;
    if (child.isDefault || schema?.status === "obsolete" || (schema?.kind === "leaf" && schema.isKey)) return [];
    const counts = child.isUnowned && (schema?.kind !== "container" || schema.presence);
    return [...(counts ? [child] : []), ...unownedBelow(child)];
  });
}
