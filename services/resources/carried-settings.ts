/** If one item of a list replaces another, the settings that no document states move to the new entry. */
import { isConfigured } from "../../model/item.ts";
import { isAtOrBelow, isWithin, listPathText, parentPathText, segmentKey } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Schema } from "../../model/schema.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import type { MappingOutput } from "../../resources/mapping/mapping.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import { SortedPaths } from "../ownership/sorted-paths.ts";

export interface Replacement {
  /** Paths of the list entries that go, and of those that the document has. */
  readonly gone: readonly string[];
  readonly listed: readonly string[];
  /** The pairs that the mapping names. Otherwise a list's only new entry succeeds the only one that goes. */
  readonly successors: MappingOutput["successors"];
  /** Of the resource. */
  readonly yields: readonly Yield[];
}

/** Secrets and other cases of a choice stay behind; the plan warns of their loss. */
export function carriedSettings(
  schema: Schema,
  { items, links }: Pick<DesiredDevice, "items" | "links">,
  { gone, listed, successors, yields }: Replacement,
): readonly Yield[] {
  const pairs = gone.flatMap((from) => {
    const isSibling = (path: string): boolean => listPathText(path) === listPathText(from);
    const [to, ...others] = listed.filter((path) => isSibling(path) && !items.has(path));
    return to === undefined || others.length > 0 || gone.filter(isSibling).length > 1 ? [] : { from, to };
  });
  const implied = pairs.filter(({ from, to }) => successors.every((each) => each.from !== from && each.to !== to));
  return [...successors, ...implied].flatMap(({ from, to }) => {
    const stated = yields.filter(({ text }) => isAtOrBelow(text, to));
    const owned = new Set(
      links.flatMap(({ path, relation }) => (relation === "owns" && isAtOrBelow(path, from) ? path : [])),
    );
    const leaving = new Set(gone.filter((path) => !isAtOrBelow(from, path)));
    const places = new Map<Yield, number>();
    const carried = SortedPaths.of(items)
      .below(from)
      .filter((old) => !isWithin(old, leaving))
      .flatMap((old): Yield | [] => {
        const [item, text] = [items.get(old)?.item, to + old.slice(from.length)];
        const parsed = parseInstancePath(schema, text);
        if (!item || !isConfigured(item) || owned.has(old) || parsed.kind === "error" || !stated[0]) return [];
        const [value, along] = [itemValue(item), schemaAlong(schema, parsed.value.path)];
        const inside = along.slice(stated.find((each) => each.text === to)?.path.length ?? -1);
        const isStated = stated.some(
          (each) =>
            each.text === text ||
            (each.absent === true && isAtOrBelow(text, each.text)) ||
            (each.schema.cases.length > 0 &&
              isAtOrBelow(text, parentPathText(each.text)) &&
              inside.some(({ cases, parent }) => cases.length > 0 && parent === each.schema.parent)),
        );
        const [last, step] = [along.at(-1), parsed.value.path.at(-1)];
        if (!last || !step || isStated || value?.kind === "sealed") return [];
        const { service, writer, chain } = stated[0];
        const copy: Yield = {
          ...{ service, writer, path: parsed.value.path, text, schema: last, value, ...(chain && { chain }) },
          ...{ relation: "owns", once: true, scope: undefined, onRemove: "delete" },
        };
        const list = items.get(listPathText(old))?.item;
        if (list?.kind === "order") places.set(copy, list.order.indexOf(segmentKey(step)));
        return copy;
      });
    // New entries of a user-ordered list are appended.
    return carried.sort((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0));
  });
}
