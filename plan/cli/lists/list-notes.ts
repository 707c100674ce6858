/** What a plan says about new entries of rule lists: their neighbours, and whether they can match. */
import { type ListEntry, isFilter, readEntries, withNumber } from "../../../codec/cli/lists/entries.ts";
import { entryLines, numberingOf, speller } from "../../../codec/cli/lists/rule-list.ts";
import { hasLine } from "../../../codec/cli/predict/node-commands.ts";
import { type CliState, stateOf } from "../../../codec/cli/predict/state.ts";
import type { Chain } from "../../../codec/cli/predict/store.ts";
import { singleSpaced } from "../../../codec/cli/single-spaced.ts";
import { maskedText } from "../../../codec/cli/statements.ts";
import { type CodedText, coded } from "../../../model/coded-text.ts";
import { groupBy } from "../../../model/grouped.ts";
import type { LineEdit } from "../line-edits.ts";
import type { Task } from "../order/script.ts";
import { alignEntries } from "./align-entries.ts";
import { covers, packetsOf } from "./packets.ts";
import { isListEntry } from "./write-list.ts";

interface ListNotes {
  readonly places: readonly CodedText[];
  readonly warnings: readonly CodedText[];
}

const MOST_NOTES = 10;

export function listNotes({ before, after }: Task, edits: readonly LineEdit[]): ListNotes {
  const old = stateOf(before);
  const goal = stateOf(after);
  const lists = groupBy(edits.filter(isListEntry), ({ above }) => maskedText(above));
  const notes = lists.map(([{ above }]) => notesOf(old, goal, above));
  return { places: notes.flatMap(({ places }) => places), warnings: notes.flatMap(({ warnings }) => warnings) };
}

function notesOf(before: CliState, after: CliState, list: Chain): ListNotes {
  const textsIn = (state: CliState): readonly string[] => entryLines(state, list).map((line) => maskedText([line]));
  const numbering = numberingOf(before, list, textsIn(after));
  const filtersIn = (state: CliState): readonly ListEntry[] =>
    readEntries(numbering, textsIn(state))
      .entries.filter(isFilter)
      .map((entry) => ({ ...entry, remarks: [] }));
  const { old, goal } = alignEntries({ ...numbering, edits: "insert" }, filtersIn(before), filtersIn(after));
  const oldRules = new Map(old.map(({ seq, rule }) => [seq, rule]));
  const rows = goal.map(({ seq, rule }, at) => ({
    at,
    rule,
    name: JSON.stringify(singleSpaced(numbering.shows === "all" ? withNumber(numbering, seq, rule) : rule)),
    packets: packetsOf(rule),
    isNew: oldRules.get(seq) !== rule,
  }));
  const added = rows.filter(({ isNew }) => isNew);
  const places = added.map(({ name, at }) => {
    const above = rows[at - 1]?.name;
    const below = rows[at + 1]?.name;
    return coded(
      "entry-position",
      [name, above, below],
      `${name} is between ${above ?? "the start"} and ${below ?? "the end"}`,
    );
  });
  const shadowed = rows.flatMap(({ name, at, packets, isNew }) => {
    const first = (isNew ? rows : added).find((other) => other.at >= at || covers(other.packets, packets));
    if (first === undefined || first.at >= at) return [];
    return coded("shadowed-entry", [name, first.name], `${name} can never match, because ${first.name} is above it`);
  });
  const spell = speller(before, list, numbering);
  const misspelt = added.flatMap(({ name, rule }) => {
    const stored = spell(rule) ?? rule;
    const message = `${name} fails verification if the device prints it as ${JSON.stringify(stored)}`;
    return stored === rule ? [] : coded("respelled-entry", [name, stored], message);
  });
  const unordered = readEntries(numbering, textsIn(after))
    .entries.filter(
      ({ seq, rule, remarks }) => numbering.shows === "all" && remarks.length > 1 && oldRules.get(seq) !== rule,
    )
    .map(({ seq }) =>
      coded(
        "unordered-remarks",
        [seq],
        `the remarks of entry ${String(seq)} are stored without their order; check them in the commands`,
      ),
    );
  const isEmptied = goal.length === 0 && old.length > 0 && hasLine(after, list);
  const emptied = isEmptied ? [coded("emptied-list", [], "no entry is left, so it no longer filters anything")] : [];
  return {
    places: limited(list, old.length === 0 ? [] : places),
    warnings: limited(list, [...emptied, ...shadowed, ...misspelt, ...unordered]),
  };
}

function limited(list: Chain, notes: readonly CodedText[]): readonly CodedText[] {
  const name = maskedText(list);
  const more = notes.length - MOST_NOTES;
  const rest = more > 0 ? [coded("more-entries", [more], `and ${String(more)} more such entries`)] : [];
  return [...notes.slice(0, MOST_NOTES), ...rest].map(({ code, values, message }) =>
    coded(code, [name, ...values], `${name}: ${message}`),
  );
}
