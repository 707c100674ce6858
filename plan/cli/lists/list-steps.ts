/** The commands of a list as steps of a script. */
import { STEP } from "../../../codec/cli/lists/entries.ts";
import { ListNodes } from "../../../codec/cli/lists/list-nodes.ts";
import { editorOf, entryLines, listSetting, numberingOf } from "../../../codec/cli/lists/rule-list.ts";
import type { NodeCommand } from "../../../codec/cli/predict/node-commands.ts";
import { type CliState, lastOf, pathOf } from "../../../codec/cli/predict/state.ts";
import { type Chain, isGroup } from "../../../codec/cli/predict/store.ts";
import { type Statement, hasSecret, inGroup, ownText, wholeText } from "../../../codec/cli/statements.ts";
import type { Obstacle, Script } from "../order/script.ts";
import { type Step, type Typed, typed } from "../order/steps.ts";
import type { ListStep } from "./entry-commands.ts";
import type { ListChange } from "./list-change.ts";

/** An entry of a group is never negated at the top level, where that deletes the whole list. */
export function stepsOf(state: CliState, list: Chain, { steps, spacing }: ListChange): readonly Step[] {
  const path = pathOf(list);
  const editor = editorOf(state, list);
  const onlyAppends = spacing === undefined && steps.every(({ removes }) => removes.length === 0);
  if (isGroup(lastOf(list)) && onlyAppends) return [topLevelStep(state, list, steps)];
  if (steps.length === 0) return [];
  const block = { ...typed(wholeText(editor ?? list)), path, exit: "exit", ...(editor && { effect: [] }) };
  const edit = { blocks: [block], lines: typedLines(state, list, steps) };
  const renumber = listSetting(state, list, "renumber");
  const isHidden = numberingOf(state, list, []).shows === "none";
  if (renumber === undefined || !isHidden || onlyAppends) return [edit];
  const renumbering = (step: number): Step => ({
    blocks: [],
    lines: [{ ...typed([renumber, step, step].join(" ")), path, effect: [] }],
  });
  return [...(spacing === undefined ? [] : [renumbering(spacing)]), edit, renumbering(STEP)];
}

export function topLevelStep(state: CliState, group: Chain, steps: readonly ListStep[]): Step {
  const header = wholeText(group);
  const lines = typedLines(state, group, steps);
  return { blocks: [], lines: lines.map((line) => ({ ...line, ...typed(inGroup(header, line.text).trimEnd()) })) };
}

function typedLines(state: CliState, list: Chain, steps: readonly ListStep[]): readonly Typed[] {
  const nodes = new ListNodes(state, list);
  return steps.map(({ text, adds, removes }) => ({
    ...typed(text.replace(/^((?:no |\d+ )?deny) +/u, "$1 ")),
    effect: [...removes.map((line) => nodes.remove(line)), ...adds.map((line) => nodes.set(line))],
  }));
}

export function secretObstacle(
  states: readonly CliState[],
  list: Chain,
  steps: readonly ListStep[],
): Obstacle | undefined {
  const secret = states.flatMap((each) => entryLines(each, list)).filter(hasSecret);
  if (!secret.some((line) => steps.some(({ text }) => text.endsWith(ownText(line))))) return undefined;
  return { kind: "impossible", reason: "a line of the list looks like a secret; avoid words such as key and password" };
}

export function putInOrder(script: Script, list: Chain, ordered: readonly Statement[]): void {
  const all = (action: NodeCommand["action"], lines: readonly Statement[]): readonly NodeCommand[] =>
    lines.map((line) => ({ action, chain: [...list, line] }));
  script.reorder([...all("remove", entryLines(script.state, list)), ...all("set", ordered)]);
}
