/** Removes lines one at a time: with the profile's command, and if that fails, with the others that a person would try. */
import { isBlock, hasAnyRule, needsChild } from "../../../codec/cli/pattern.ts";
import { predictNode, withoutLine } from "../../../codec/cli/predict/node-commands.ts";
import { chainOf, stateOf, treeOf } from "../../../codec/cli/predict/state.ts";
import { hasSecret, negation, statementsIn } from "../../../codec/cli/statements.ts";
import { childrenIn, findNode } from "../../../model/tree.ts";
import { isDeletableGroup } from "../../cli/line-edits.ts";
import { isListEntry } from "../../cli/lists/write-list.ts";
import { removalStep } from "../../cli/order/steps.ts";
import { isPermanent } from "../../cli/permanent-blocks.ts";
import { type PlacedLine, lineText, pathOf } from "../../cli/placed-lines.ts";
import { type Printed, type PrintedLine, type Typed, isGroup, predictTyped } from "./printed.ts";
import { type Walker, secretsOf } from "./walker.ts";

/** The command that Tenure would send. Undefined for a line that only disappears with others. */
export function profileRemoval({ tree }: Printed, { placed }: PrintedLine): Typed | undefined {
  if (placed === undefined || isListEntry(placed)) return undefined;
  const isEmptied = needsChild(placed.pattern) || isPermanent(placed);
  if (isEmptied && !hasAnyRule(placed.pattern, "remove")) return undefined;
  const { blocks, lines } = removalStep(stateOf(tree), placed);
  return { blocks: blocks.map(({ text }) => text), command: lines[0]?.text ?? "" };
}

/**
 * Removes the added lines, except those that `isKept` selects. A line that takes others with it waits for them, so that
 * each removal is seen alone. Returns false if it paused.
 */
export async function removeAdded(walker: Walker, isKept: (line: PrintedLine) => boolean): Promise<boolean> {
  const { start, device } = walker;
  const tried = new Set<string>();
  const isSurplus = (line: PrintedLine): boolean =>
    !tried.has(line.key) && !isKept(line) && (line.placed && findNode(start.tree, pathOf(line.placed))) === undefined;
  let allowsEffects = false;
  for (;;) {
    const { size } = tried;
    for (const { key } of walker.addedLines.filter(isSurplus)) {
      const line = walker.now.lines.find((each) => each.key === key);
      if (line === undefined || !isDue(walker, line, allowsEffects)) continue;
      tried.add(key);
      if ((await removeLine(walker, line)) && !device.hasTime()) return false;
      if (allowsEffects) break;
    }
    if (tried.size === size && allowsEffects) return true;
    allowsEffects = tried.size === size;
  }
}

function isDue({ device, now, start }: Walker, line: PrintedLine, allowsEffects: boolean): boolean {
  const { placed } = line;
  if (placed === undefined) return true;
  if (profileRemoval(now, line) === undefined) return false;
  const prediction = predictNode(device.dialect, stateOf(now.tree), { action: "remove", chain: chainOf(placed) });
  if (prediction.kind === "refused") return false;
  if (allowsEffects) return true;
  const group = placed.above.at(-1);
  // Tenure removes the last line of a neighbor by removing the neighbor.
  const isNewGroup = findNode(start.tree, pathOf(placed).slice(0, -1)) === undefined;
  if (group !== undefined && isDeletableGroup(group.pattern) && isNewGroup && linesIn(group) === 1) return false;
  const others = prediction.changes.filter(({ action, isDerived }) => action === "remove" && isDerived);
  return others.length === 0 && linesIn(placed) <= (isGroup(line) ? 1 : 0);
}

function linesIn({ pattern, node }: Pick<PlacedLine, "pattern" | "node">): number {
  return statementsIn(pattern, childrenIn(node)).length;
}

/** Returns whether the line is gone. */
export async function removeLine(walker: Walker, line: PrintedLine): Promise<boolean> {
  const own = profileRemoval(walker.now, line);
  const secrets = secretsOf(line);
  if (own !== undefined) await walker.send({ ...own, purpose: "remove", secrets });
  for (const command of otherRemovals(walker, line)) {
    if (!walker.now.keys.has(line.key)) break;
    const trial = { blocks: line.blocks, command };
    if (command !== own?.command && isHarmless(walker, trial))
      await walker.send({ ...trial, purpose: "trial", secrets });
  }
  return !walker.now.keys.has(line.key);
}

/** The whole negation, then shorter ones, then the default. A short one must not fit another line too. */
function otherRemovals({ device: { dialect }, now }: Walker, line: PrintedLine): readonly string[] {
  const { placed, text, blocks } = line;
  const pattern = line.patterns.at(-1);
  const neighbours = now.lines.filter((each) => each.key !== line.key && each.blocks.join() === blocks.join());
  const isAbout = (each: PrintedLine): boolean => !isGroup(each) && !(isGroup(line) && each.text.includes(`${text} `));
  const fitsOthers = (start: string): boolean =>
    neighbours.some((each) => isAbout(each) && `${each.text} `.startsWith(`${start} `));
  const [open = ""] = placed !== undefined && hasSecret(placed) ? lineText(placed, "\n").split(" \n") : [text];
  const words = open.split(" ");
  const groupWords = line.patterns.slice(0, -1).flatMap(({ has, tokens }) => (has.inline === undefined ? [] : tokens));
  const starts = words
    .map((_, at) => words.slice(0, words.length - at).join(" "))
    .slice(0, words.length - groupWords.length);
  const bare = placed === undefined ? [] : [lineText(placed, "")];
  const stems = [...bare, ...starts].filter((each) => each !== dialect.negation && !fitsOthers(each));
  const defaults = (pattern?.rules ?? [])
    .filter(({ name }) => name === "default")
    .map(({ argument }) => String(argument));
  const commands = [
    ...[text, ...stems].map((each) => negation(each, dialect.negation)),
    ...(dialect.reset === undefined ? [] : stems.map((each) => `${dialect.reset ?? ""} ${each}`)),
    ...(placed?.pattern.value === undefined ? [] : defaults.map((value) => lineText(placed, value))),
  ];
  return [...new Set(commands)];
}

/** As far as the profile knows, it changes no line that was there before the walk, and cannot end the session. */
function isHarmless({ device, now, start }: Walker, trial: Typed): boolean {
  const { prediction } = predictTyped(device.dialect, now.tree, trial);
  if (prediction.kind === "refused") return prediction.cause !== "precondition";
  if (prediction.changes.some(({ path }) => findNode(start.tree, path) !== undefined)) return false;
  return prediction.kind === "unknown" || !device.isRisky(now.tree, treeOf(prediction.state));
}

/** For a line that no command removes: removes the innermost block around it that can go, with all its lines. */
export async function removeBlockOf(walker: Walker, { key, placed }: PrintedLine): Promise<void> {
  const above = placed?.above ?? [];
  for (const [at, block] of [...above.entries()].reverse()) {
    if (!walker.now.keys.has(key)) return;
    const { device, now } = walker;
    const around = { ...block, above: above.slice(0, at) };
    const line = now.lines.find(
      (each) => each.placed && lineText(each.placed) === lineText(around) && key.startsWith(each.key),
    );
    const isRemovable = isBlock(block.pattern) || isDeletableGroup(block.pattern);
    if (line === undefined || !isRemovable || isPermanent(block)) continue;
    if (device.isRisky(now.tree, treeOf(withoutLine(stateOf(now.tree), chainOf(around))))) return;
    const removal = profileRemoval(now, line) ?? {
      blocks: line.blocks,
      command: negation(line.text, device.dialect.negation),
    };
    await walker.send({ ...removal, purpose: "restore", secrets: secretsOf(line) });
  }
}
