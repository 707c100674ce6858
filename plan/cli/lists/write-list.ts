/** Adds all commands for one rule list to a script. */
import { isFilter, readEntries } from "../../../codec/cli/lists/entries.ts";
import {
  editorOf,
  entryLines,
  entryTexts,
  isEntryOf,
  isInUse,
  isRuleList,
  listSetting,
  numberingOf,
  speller,
} from "../../../codec/cli/lists/rule-list.ts";
import { hasAnyRule } from "../../../codec/cli/pattern.ts";
import { type CliState, lastOf, pathOf, stateOf } from "../../../codec/cli/predict/state.ts";
import { type Chain, isGroup } from "../../../codec/cli/predict/store.ts";
import { inPatternOrder, ownText } from "../../../codec/cli/statements.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { formatInstancePath } from "../../../model/path.ts";
import type { Obstacle, Script, Tolerance } from "../order/script.ts";
import type { PlacedLine } from "../placed-lines.ts";
import { type ListStep, addition } from "./entry-commands.ts";
import { type ListChange, commonStart, hostProblem, listChange, listProblem } from "./list-change.ts";
import { blockingGap, leakingGap } from "./list-gaps.ts";
import { putInOrder, secretObstacle, stepsOf } from "./list-steps.ts";
import { writeWholeList } from "./whole-list.ts";

export function isListEntry(line: PlacedLine): boolean {
  return line.above.slice(-1).some((list) => isRuleList(list) && isEntryOf(list, line));
}

export function writeList(script: Script, entry: PlacedLine, tolerance: Tolerance): Obstacle | undefined {
  const { state } = script;
  const list = entry.above;
  const goal = stateOf(script.task.after);
  if (isGroup(lastOf(list)) && (editorOf(state, list) === undefined || entryLines(goal, list).length === 0))
    return writeWholeList(script, goal, entry, tolerance);
  const change = changeOf(state, list, inWrittenOrder(script, goal, list));
  if (typeof change === "string") return { kind: "impossible", reason: change };
  const obstacle =
    secretObstacle([state, goal], list, change.steps) ??
    script.allOrNone(stepsOf(state, list, change).map((step) => () => script.add(step, tolerance)));
  if (obstacle !== undefined) return obstacle;
  putInOrder(script, list, entryLines(goal, list));
  const blocked = change.blocked ?? missedWhileFilled(state, goal, list);
  const leaked = change.leaked ?? (blocked !== undefined && selectsDenied(script, list) ? blocked : undefined);
  if (leaked !== undefined) script.gaps.push(leakingGap(list, leaked));
  else if (blocked !== undefined) script.gaps.push(blockingGap(list, blocked));
  return undefined;
}

/** A `deny` entry of a route map passes more routes while its list permits fewer. */
function selectsDenied(script: Script, list: Chain): boolean {
  const lines = entryLines(script.state, list).map((line) => ({ ...line, above: list }));
  const filter = script.reader.readAll(lines)[0]?.unnumberedIn;
  return (
    filter !== undefined && script.judge.now.filters.usersOf(filter.id).some(({ part }) => part?.permits === false)
  );
}

const writtenPlaces = new WeakMap<readonly string[], ReadonlyMap<string, number>>();

/** A tree keeps no order among the remarks of one number. */
function inWrittenOrder({ task }: Script, goal: CliState, list: Chain): readonly string[] {
  const places = getOrCreate(writtenPlaces, task.written, () => new Map(task.written.map((id, at) => [id, at])));
  const lines = inPatternOrder(entryLines(goal, list)).map((line) => {
    const place = line.pattern.isOrdered ? Infinity : places.get(formatInstancePath(pathOf([...list, line])));
    return { text: ownText(line), place: Math.min(place ?? -1, task.written.length) };
  });
  return lines.sort((a, b) => a.place - b.place).map(({ text }) => text);
}

/** A string says why the change is impossible. */
function changeOf(state: CliState, list: Chain, wanted: readonly string[]): ListChange | string {
  const present = entryTexts(state, list);
  const numbering = numberingOf(state, list, wanted);
  const from = readEntries(numbering, present);
  const to = readEntries(numbering, wanted);
  const hashesHosts = hasAnyRule(lastOf(list).pattern, "hashes-hosts");
  const problem =
    listProblem(numbering, from, to, wanted) ?? (hashesHosts ? hostProblem(numbering, from, to) : undefined);
  if (problem !== undefined) return problem;
  if (numbering.shows === "none" && commonStart(present, wanted).length === present.length)
    return { steps: wanted.slice(present.length).map(addition) };
  const guard = listSetting(state, list, "guard");
  const change = listChange(numbering, from, to, {
    twin: listSetting(state, list, "twin"),
    guard: guard && speller(state, list, numbering)(guard),
    hashesHosts,
  });
  const isAmbiguous = ({ text }: ListStep): boolean =>
    text.startsWith("no remark") && present.filter((line) => `no ${line}` === text).length > 1;
  return change.steps.some(isAmbiguous)
    ? "a remark must be removed that no command can tell from an equal one; write a new list and bind that"
    : change;
}

/** An empty list permits everything. From its first entry on, it denies the packets that later entries will permit. */
function missedWhileFilled(state: CliState, goal: CliState, list: Chain): string | undefined {
  const rulesIn = (source: CliState): readonly string[] =>
    readEntries(numberingOf(source, list, []), entryTexts(source, list))
      .entries.filter(isFilter)
      .map(({ rule }) => rule);
  if (rulesIn(state).length > 0 || !isInUse(state, list)) return undefined;
  return rulesIn(goal).find((rule, at) => at > 0 && rule.startsWith("permit"));
}
