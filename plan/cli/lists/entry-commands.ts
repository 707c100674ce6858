/** The commands inside one rule list, each with the printed lines that it adds and removes. */
import {
  type ListEntry,
  type Numbering,
  STEP,
  isRemark,
  placeOf,
  printEntries,
  withNumber,
} from "../../../codec/cli/lists/entries.ts";
import type { Aligned } from "./align-entries.ts";
import type { EntryMove } from "./entry-order.ts";

export interface ListStep {
  readonly text: string;
  readonly adds: readonly string[];
  readonly removes: readonly string[];
}

export function addition(line: string): ListStep {
  return { text: line, adds: [line], removes: [] };
}

export function removal(line: string): ListStep {
  return { text: `no ${line}`, adds: [], removes: [line] };
}

/** Entries just below the last old one are temporary, and need their numbers. */
export function isAppend(old: readonly ListEntry[], { seq }: ListEntry): boolean {
  return seq >= (old.at(-1)?.seq ?? 0) + STEP;
}

export function entrySteps(
  numbering: Numbering,
  old: readonly ListEntry[],
  moves: readonly EntryMove[],
): readonly ListStep[] {
  const entries = [...old];
  return moves.flatMap(({ action, entry }) => {
    const at = placeOf(entries, entry.seq);
    if (action === "remove") entries.splice(at, 1);
    const own = printEntries(numbering, [entry], entries[at - 1]);
    // The next entry may gain or lose its printed number.
    const next = entries.slice(at, at + 1);
    const alone = printEntries(numbering, next, entries[at - 1]);
    const below = printEntries(numbering, next, entry);
    const shifted = alone[0] === below[0] ? { alone: [], below: [] } : { alone, below };
    if (action === "remove" && entry.rule === "") return own.map(removal);
    if (action === "remove") {
      const byNumber = numbering.shows === "all" || (numbering.shows === "irregular" && isRemark(entry.rule));
      const target = byNumber ? withNumber(numbering, entry.seq, "") : entry.rule;
      return { text: `no ${target}`, adds: shifted.alone, removes: [...own.reverse(), ...shifted.below] };
    }
    entries.splice(at, 0, entry);
    if (entry.rule === "") return own.map(addition);
    const isAppended = numbering.edits !== "insert" || (numbering.shows === "none" && isAppend(old, entry));
    const text = isAppended ? entry.rule : withNumber(numbering, entry.seq, entry.rule);
    const last = { text, adds: [...own.slice(-1), ...shifted.below], removes: shifted.alone };
    return [...own.slice(0, -1).map(addition), last];
  });
}

/** For the entries that stay. Only remarks with printed numbers can differ there. */
export function remarkSteps(numbering: Numbering, { old, goal }: Aligned): readonly ListStep[] {
  const bySeq = new Map(old.map((entry) => [entry.seq, entry]));
  return goal.flatMap((entry) => {
    const present = bySeq.get(entry.seq);
    if (present?.rule !== entry.rule) return [];
    const only = (own: ListEntry, other: ListEntry): readonly string[] =>
      own.remarks.filter((each) => !other.remarks.includes(each)).map((each) => withNumber(numbering, own.seq, each));
    return [...only(present, entry).map(removal), ...only(entry, present).map(addition)];
  });
}
