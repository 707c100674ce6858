/** What all kinds need to read FRR's lines. */
import type { ConfigNode } from "../../mapping/config-node.ts";

/** A configuration that names no release counts as a recent one. */
export function isRelease8(root: ConfigNode): boolean {
  return root.value("frr-version")?.startsWith("8.") === true;
}

/** The line exists, and no earlier resource of the put deletes it. */
export function hasLine(block: ConfigNode, line: string): boolean {
  return block.exists(line) && !block.at(line).isDeleted;
}

export function lineValue(block: ConfigNode, line: string): string | undefined {
  return hasLine(block, line) ? block.value(line) : undefined;
}

/** The nodes in a block, without its keys. */
export function linesIn(block: ConfigNode): ConfigNode[] {
  return block.children().filter(({ schema }) => schema?.kind !== "leaf" || !schema.isKey);
}

/** Desired state keeps a list or a neighbor after its last line is deleted, but the router does not. */
export function shownEntries(block: ConfigNode, list: string): ConfigNode[] {
  return block.entries(list).filter((entry) => linesIn(entry).length > 0);
}

/** The lines of an address family, likewise without its empty neighbors. */
export function shownLines(block: ConfigNode): ConfigNode[] {
  return linesIn(block).filter((line) => line.name !== "neighbor" || linesIn(line).length > 0);
}

/** The entries of a prefix list, community list or AS path list, in the order of their numbers. */
export function rulesOf(list: ConfigNode): ConfigNode[] {
  return list.entries("seq").sort((a, b) => Number(a.key) - Number(b.key));
}

/** Matches the path of an entry of such a list. */
export const RULE_PATH = /^\/tenure-cli:[\w-]+-list\[.*\]\/seq\[seq='\d+'\]$/u;

/** A list exists only through its entries. Its users depend on the first, so that it outlasts the list's own resource. */
export function requireRules(list: ConfigNode, label: string): void {
  const rules = rulesOf(list);
  if (rules.length === 0) list.waitFor(label);
  rules.find(({ isDeleted }) => !isDeleted)?.dependOn("", "rule");
}
