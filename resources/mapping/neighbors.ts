import type { ReadRequest } from "../family.ts";
import { plainAddress } from "../kinds/notation.ts";
import type { ConfigNode } from "./config-node.ts";

/** The BGP neighbor entries that a request asks for. */
export function wantedNeighbors(entries: readonly ConfigNode[], names: ReadRequest["names"]): readonly ConfigNode[] {
  return names === undefined ? entries : entries.filter(({ key }) => names.has(plainAddress(key)));
}
