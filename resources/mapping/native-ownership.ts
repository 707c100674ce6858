/** A Native resource owns an entry whole only if it states the whole entry. Otherwise its removal leaves the rest. */
import type { ConfigNode } from "./config-node.ts";
import { parentPathText } from "../../model/path.ts";

export interface StatedNode {
  readonly node: ConfigNode;
  /** Undefined for a list entry or presence container. */
  readonly value?: Parameters<ConfigNode["set"]>[1];
}

export function ownStated(stated: readonly StatedNode[], isExclusive: boolean): void {
  const known = new Set(stated.map(({ node, value }) => identityOf(node, value)));
  const changed = changedAncestors(stated);
  const isAddedTo = (node: ConfigNode): boolean => node.isUnowned && changed.has(node.text);
  for (const { node, value } of stated) {
    if (value !== undefined) {
      if (node.schema?.kind === "leaf-list" && typeof value !== "object") node.item("", value);
      node.set("", value);
      continue;
    }
    const isWhole = [node, ...contentOf(node)].every(
      (each) => known.has(identityOf(each, each.key)) && !isAddedTo(each),
    );
    if (isWhole) node.create().item();
    else if (isExclusive) node.create("subtree");
    else if (isAddedTo(node)) node.share();
    // An entry that the service already owns whole keeps that scope.
    else node.create();
  }
}

/** The paths above the nodes that the document adds or changes, or that already have an owner. */
function changedAncestors(stated: readonly StatedNode[]): ReadonlySet<string> {
  const paths = new Set(["/"]);
  const lists = new Set(stated.flatMap(({ node }) => (node.schema?.kind === "leaf-list" ? node : [])));
  const members = [...lists].flatMap((list) => list.entries("")).filter(({ isUnowned }) => isUnowned);
  const unownedMembers = new Set(members.map((each) => identityOf(each, each.key)));
  for (const { node } of stated.filter((each) => !isAdopted(each, unownedMembers)))
    for (let at = parentPathText(node.text); !paths.has(at); at = parentPathText(at)) paths.add(at);
  return paths;
}

function isAdopted({ node, value }: StatedNode, unownedMembers: ReadonlySet<string>): boolean {
  const { schema } = node;
  if (value === undefined || typeof value === "object") return node.isUnowned;
  if (schema?.kind === "leaf-list") return unownedMembers.has(identityOf(node, value));
  return (
    node.isUnowned && (node.value("") === String(value) || (schema?.kind === "leaf" && schema.type.kind === "empty"))
  );
}

/** The same for a leaf-list with a value and for that entry of it. */
function identityOf(node: ConfigNode, value: StatedNode["value"]): string {
  if (node.schema?.kind !== "leaf-list" || typeof value === "object") return node.text;
  return `${parentPathText(node.text)} ${node.schema.id} ${String(value)}`;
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
