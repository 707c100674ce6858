/** Reads and writes values the way IOS-XE shows them. */
import type { ConfigNode } from "../../mapping/config-node.ts";

/** IOS-XE does not show a default, so a leaf that is written with one would never be verified. */
export function setUnlessDefault(leaf: ConfigNode, value: number | undefined, hidden: number | undefined): void {
  if (value === undefined) return;
  if (value !== hidden || leaf.number("") === value) leaf.set("", value);
  else leaf.remove();
}

/** A release may show a setting in both its current and its deprecated node. Those in use, else the newest. */
export function formsInUse(parent: ConfigNode, newest: string, ...older: readonly string[]): ConfigNode[] {
  const used = [newest, ...older].map((path) => parent.at(path)).filter((node) => leavesOf(node).size > 0);
  return used.length > 0 ? used : [parent.firstOf(newest, ...older)];
}

/** The values at and below a node by their relative path without keys. A node without content has no value. */
export function leavesOf(node: ConfigNode, path = "", found = new Map<string, string[]>()): Map<string, string[]> {
  const children = node.children();
  for (const child of children) leavesOf(child, path === "" ? child.name : `${path}/${child.name}`, found);
  if (children.length === 0 && node.exists()) found.set(path, [...(found.get(path) ?? []), node.value("") ?? node.key]);
  return found;
}

/** Owns a subtree as the device spells it. */
export function keep(node: ConfigNode): void {
  const [value, children] = [node.value(""), node.children()];
  if (value !== undefined) node.set("", value);
  else if (node.keys.length > 0 || children.length === 0) node.create();
  children.forEach(keep);
}
