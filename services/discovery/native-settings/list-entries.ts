/** Picks a few entries of a long list. Each of a thousand interfaces may have one entry in the list of a protocol. */
import { getOrCreate } from "../../../model/grouped.ts";
import type { ConfigNode } from "../../../resources/mapping/config-node.ts";

interface PlacedEntry {
  readonly entry: ConfigNode;
  readonly position: number;
}

/** For a configuration that does not change. */
export class ListEntries {
  /** By the path of the list, then of the entry. */
  readonly #lists = new Map<string, ReadonlyMap<string, PlacedEntry>>();

  /** The entries at these paths, in the list's order. */
  among(list: ConfigNode, paths: readonly string[]): readonly ConfigNode[] {
    const placed = (): ReadonlyMap<string, PlacedEntry> =>
      new Map(list.entries("").map((entry, position) => [entry.text, { entry, position }]));
    const all = getOrCreate(this.#lists, list.text, placed);
    const found = paths.flatMap((path) => all.get(path) ?? []);
    return found.sort((a, b) => a.position - b.position).map(({ entry }) => entry);
  }
}
