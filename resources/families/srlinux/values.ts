import type { ConfigNode } from "../../mapping/config-node.ts";

export function adminState(isEnabled: boolean | undefined): string | undefined {
  return isEnabled === undefined ? undefined : isEnabled ? "enable" : "disable";
}

export function isEnabled(node: ConfigNode): boolean {
  return node.effective("admin-state") !== "disable";
}

/** The leafs below a node, and the list entries that have only keys, by their paths without keys. */
export function leafsOf(node: ConfigNode, prefix = ""): [path: string, value: string][] {
  return node.children().flatMap((child): [string, string][] => {
    const value = child.value("") ?? (child.children().length === 0 ? child.keys[0] : undefined);
    return value === undefined ? leafsOf(child, `${prefix}${child.name}/`) : [[prefix + child.name, value]];
  });
}

/** The path of a leaf below the node that is not one of `known`. */
export function unknownLeaf(node: ConfigNode, known: RegExp): string | undefined {
  return leafsOf(node).find(([path]) => !known.test(path))?.[0];
}
