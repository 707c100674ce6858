/** Gives the entries of user-ordered lists the order in which a resource states them. */
import { grouped } from "../../model/grouped.ts";
import { listPathText, segmentKey } from "../../model/path.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { parentOf } from "../../resources/mapping/location.ts";
import type { ConfigView, ResourceNote } from "../../resources/mapping/mapping.ts";
import type { Yield } from "../compile/yield.ts";
import type { Placement } from "../desired-state.ts";

interface Entry {
  readonly text: string;
  readonly key: string;
  /** Its present position; undefined for a new entry. */
  readonly index: number | undefined;
  /** The resource only depends on it, and so does not move it. */
  readonly isFixed: boolean;
}

interface Ordered {
  readonly yields: readonly Yield[];
  readonly warnings: readonly ResourceNote[];
}

/** `view` is for a resource that shares its lists with other entries. A filter states all of them. */
export function inListedOrder(yields: readonly Yield[], view: ConfigView | undefined): Ordered {
  const listed = yields.filter(
    ({ relation, absent, schema }) => !absent && isUserOrdered(schema) && (relation === "owns" || view !== undefined),
  );
  const lists = [...grouped(listed, ({ text }) => listPathText(text)).values()].map((each) => entriesOf(each, view));
  const placements = new Map(lists.flatMap(placementsOf));
  return {
    yields: yields.map((each) => {
      const insert = each.relation === "owns" && !each.absent ? placements.get(each.text) : undefined;
      return insert === undefined ? each : { ...each, insert };
    }),
    warnings: lists.flatMap(unmovedEntry),
  };
}

/** An entry that is yielded again keeps its position. */
function entriesOf(yields: readonly Yield[], view: ConfigView | undefined): Entry[] {
  const [first] = yields;
  const present = first && yields.length > 1 ? view?.children(parentOf(first), first.schema) : undefined;
  const indexes = new Map(present?.map(({ text }, index) => [text, index]));
  return [...grouped(yields, ({ text }) => text)].map(([text, same]) => ({
    text,
    key: same[0]?.path.slice(-1).map(segmentKey).join() ?? "",
    index: indexes.get(text),
    isFixed: same.every(({ relation }) => relation === "depends"),
  }));
}

/** Each entry follows the previous one, unless that would not bring it in front of an entry that stays where it is. */
function placementsOf(entries: readonly Entry[]): [string, Placement][] {
  const placements: [string, Placement][] = [];
  const firstPresent = entries.some(({ isFixed }) => isFixed)
    ? -1
    : entries.findIndex(({ index }) => index !== undefined);
  let start = 0;
  for (const [at, { text, key, index = 0, isFixed }] of entries.entries()) {
    const anchor = entries[at - 1]?.key;
    if (anchor !== undefined) placements.push([text, { where: "after", anchor }]);
    if (!isFixed && at !== firstPresent) continue;
    const run = entries.slice(start, at);
    const isBehind = (each: Entry | undefined): boolean => (each?.index ?? 0) > index;
    if (start === 0 || (run.some(isBehind) && !isBehind(entries[start - 1])))
      for (const each of run) placements.push([each.text, { where: "before", anchor: key }]);
    start = at + 1;
  }
  return placements;
}

function unmovedEntry(entries: readonly Entry[]): ResourceNote | [] {
  const entry = entries
    .filter(({ isFixed }) => isFixed)
    .find(({ index = 0 }, at, fixed) => index < (fixed[at - 1]?.index ?? 0));
  if (entry === undefined) return [];
  const name = entry.key.slice(entry.key.indexOf(":") + 1);
  return { field: "", message: `${name} is not moved into the listed order, because the resource only adds to it` };
}
