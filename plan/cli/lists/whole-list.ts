/** Writes a list whose entries cannot be removed singly. One that does not only grow is deleted and written again. */
import { byListName, holdsNamedLists, listName } from "../../../codec/cli/lists/named-lists.ts";
import { entryLines, entryTexts } from "../../../codec/cli/lists/rule-list.ts";
import { type CliState, lastOf } from "../../../codec/cli/predict/state.ts";
import type { Chain } from "../../../codec/cli/predict/store.ts";
import { ownText } from "../../../codec/cli/statements.ts";
import type { Obstacle, Script, Tolerance } from "../order/script.ts";
import type { PlacedLine } from "../placed-lines.ts";
import { addition } from "./entry-commands.ts";
import { commonStart } from "./list-change.ts";
import { rewriteBehindCopy } from "./list-copy.ts";
import { leakingGap } from "./list-gaps.ts";
import { putInOrder, secretObstacle, topLevelStep } from "./list-steps.ts";

/** Of a group with several lists, only that of `entry` is written. */
export function writeWholeList(
  script: Script,
  goal: CliState,
  entry: PlacedLine,
  tolerance: Tolerance,
): Obstacle | undefined {
  const group = entry.above;
  const all = entryTexts(goal, group);
  if (byListName(all, (line) => line).some((line, at) => line !== all[at]))
    return {
      kind: "impossible",
      reason: "these lists are stored in the order of their names; edit them with tenure load",
    };
  const name = nameOf(group, ownText(entry));
  const obstacle = writeNamed(script, goal, { group, name }, tolerance);
  if (obstacle === undefined)
    putInOrder(
      script,
      group,
      byListName(entryLines(script.state, group), (line) => ownText(line)),
    );
  return obstacle;
}

interface WholeList {
  readonly group: Chain;
  /** Empty if the group is one list. */
  readonly name: string;
}

function writeNamed(script: Script, goal: CliState, list: WholeList, tolerance: Tolerance): Obstacle | undefined {
  const { group, name } = list;
  const present = linesOf(script.state, list);
  const from = present.map((line) => ownText(line));
  const to = linesOf(goal, list).map((line) => ownText(line));
  const grows = commonStart(from, to).length === from.length;
  const deletion = { text: `no ${name}`, adds: [], removes: from };
  const steps = grows ? to.slice(from.length).map(addition) : [deletion, ...to.map(addition)];
  const secret = secretObstacle([script.state, goal], group, steps);
  if (secret !== undefined) return secret;
  const step = topLevelStep(script.state, group, steps);
  const entries = script.reader.readAll(present);
  const filter = entries[0]?.unnumberedIn;
  const isUnused = filter !== undefined && script.judge.now.filters.usersOf(filter.id).length === 0;
  const [first] = to;
  if (grows || first === undefined || isUnused) return script.add(step, tolerance);
  if (rewriteBehindCopy(script, entries, step)) return undefined;
  const obstacle = script.add(step, tolerance);
  if (obstacle === undefined) script.gaps.push(leakingGap(group, first));
  return obstacle;
}

function linesOf(state: CliState, { group, name }: WholeList): readonly PlacedLine[] {
  const own = entryLines(state, group).filter((line) => nameOf(group, ownText(line)) === name);
  return own.map((line) => ({ ...line, above: group }));
}

function nameOf(group: Chain, line: string): string {
  return holdsNamedLists(lastOf(group)) ? listName(line) : "";
}
