/** The entries of a route map. Each is a block of its own, whose keys are the name and the number. */
import type { ConfigNode } from "../../mapping/config-node.ts";
import { linesIn } from "./lines.ts";

export const ROUTE_MAP = "route-map";
export const CLAUSE_PATH = /^\/tenure-cli:route-map\[name=.*\]\[seq='\d+'\]$/u;

export function sequenceOf(clause: ConfigNode): number {
  return Number(clause.keys[1]);
}

export function inSequence(clauses: readonly ConfigNode[]): ConfigNode[] {
  return [...clauses].sort((a, b) => sequenceOf(a) - sequenceOf(b));
}

/** Depends on the first entry, so that the map outlasts its own resource. A map that `isAttached` already may be missing. */
export function requireRouteMap(root: ConfigNode, name: string, isAttached: boolean): void {
  const clauses = inSequence(root.entries(ROUTE_MAP).filter(({ key }) => key === name));
  if (clauses.length === 0 && !isAttached) root.at(ROUTE_MAP).waitFor(`route map ${name}`);
  const first = clauses.find(({ isDeleted }) => !isDeleted);
  if (first === undefined) return;
  for (const node of [first, ...linesIn(first)]) if (!node.isDeleted) node.dependOn("");
}
