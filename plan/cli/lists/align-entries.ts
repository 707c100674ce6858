/**
 * Gives the entries of two versions of a list without printed numbers the numbers by which commands address them.
 * From A, C to A, B, C: the old entries are 10 and 20, and B gets 11.
 */
import { type ListEntry, type Numbering, STEP } from "../../../codec/cli/lists/entries.ts";
import { blockingRanges } from "./host-order.ts";

export interface Aligned {
  readonly old: readonly ListEntry[];
  readonly goal: readonly ListEntry[];
  /** The distance between the numbers of the old entries. */
  readonly step: number;
}

export function entryText({ rule, remarks }: ListEntry): string {
  return [...remarks, rule].join("\n");
}

export function alignEntries(numbering: Numbering, old: readonly ListEntry[], goal: readonly ListEntry[]): Aligned {
  if (numbering.shows !== "none") return { old, goal, step: STEP };
  const indexes = new Map(old.map((entry, at) => [entryText(entry), at]));
  const places = goal.map((entry) => indexes.get(entryText(entry)) ?? -1);
  const rising = numbering.edits === "insert" ? longestRise(places) : risingStart(places);
  // A remark has no number, so it can only be appended.
  const remarked = goal.findIndex(({ remarks }, at) => remarks.length > 0 && !rising.has(at));
  const kept = new Set([...rising].filter((at) => remarked < 0 || at < remarked));
  const step = STEP * Math.ceil((goal.length - kept.size + 2) / STEP);
  let seq = 0;
  let keptBelow = kept.size;
  const numbered = goal.map((entry, at) => {
    if (kept.has(at)) {
      seq = ((places[at] ?? 0) + 1) * step;
      keptBelow -= 1;
    } else seq = keptBelow > 0 ? seq + 1 : Math.max(seq, old.length * step) + STEP;
    return { ...entry, seq };
  });
  return { old: old.map((entry, at) => ({ ...entry, seq: (at + 1) * step })), goal: numbered, step };
}

/** Inserts the last new entries instead of appending them, if an old range at the end would block one of them. */
export function aboveBlockingRanges(aligned: Aligned): Aligned {
  const { old, goal } = aligned;
  const upper = goal.filter(({ seq }) => seq <= (old.at(-1)?.seq ?? 0));
  const appended = goal.slice(upper.length);
  const lastKept = upper.at(-1)?.seq ?? 0;
  const removed = old.filter(({ seq }) => seq > lastKept);
  if (appended.some(({ remarks }) => remarks.length > 0) || blockingRanges(removed, appended).length === 0)
    return aligned;
  return { ...aligned, goal: [...upper, ...appended.map((entry, at) => ({ ...entry, seq: lastKept + at + 1 }))] };
}

function risingStart(places: readonly number[]): ReadonlySet<number> {
  const end = places.findIndex((place, at) => place <= (places[at - 1] ?? -1));
  return new Set(places.slice(0, end < 0 ? undefined : end).keys());
}

interface Link {
  readonly at: number;
  readonly place: number;
  readonly previous: Link | undefined;
}

/** The indexes of a longest increasing subsequence, without negative places. */
function longestRise(places: readonly number[]): ReadonlySet<number> {
  const ends: Link[] = [];
  for (const [at, place] of places.entries()) {
    if (place < 0) continue;
    let { length } = ends;
    while ((ends[length - 1]?.place ?? -1) >= place) length -= 1;
    ends[length] = { at, place, previous: ends[length - 1] };
  }
  const indexes = new Set<number>();
  for (let link = ends.at(-1); link !== undefined; link = link.previous) indexes.add(link.at);
  return indexes;
}
