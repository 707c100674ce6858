/** Applies a dialect's rules for hidden state to the edits of a plan. */
import type { Variables } from "../../../codec/cli/grammar/term.ts";
import type { HiddenStateRule } from "../../../codec/cli/hidden-state.ts";
import { needsChild } from "../../../codec/cli/pattern.ts";
import type { Selector } from "../../../codec/cli/patterns/selector.ts";
import { exists, select } from "../../../codec/cli/predict/select.ts";
import { type CliState, configLine, lineAt, stateOf, topOf } from "../../../codec/cli/predict/state.ts";
import { type CodedText, coded } from "../../../model/coded-text.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import type { InstancePath } from "../../../model/path.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import type { LineEdit } from "../line-edits.ts";
import { type PlacedLine, blocksAround, quotedLine, shownLine } from "../placed-lines.ts";
import type { Script, Task } from "./script.ts";
import { type Step, removalStep, typed } from "./steps.ts";

/** `step` makes the edit. */
export function withPrecautions(script: Script, edit: LineEdit, step: Step): Step {
  const rules = rulesFor(script.task, edit);
  if (rules.length === 0 || step.lines.length === 0) return step;
  if (rules.some(({ negateErased }) => negateErased === true)) return withErasedNegated(script, edit, step);
  return lineAt(script.state, edit.path) === undefined ? forNewLine(script.task, rules, edit, step) : step;
}

function withErasedNegated(script: Script, edit: LineEdit, step: Step): Step {
  const sent = script.preview(step);
  if (sent.kind === "refused") return step;
  const block = blocksAround(edit).map(shownLine).join();
  const erased = sent.commands
    .flatMap(({ changes }) => changes)
    .filter(({ action, isDerived }) => action === "remove" && isDerived)
    .filter(({ pattern, blocks }) => !needsChild(pattern) && blocks.join() === block);
  const negations = erased.flatMap((line) => removalStep(script.state, line).lines);
  return { ...step, lines: [...step.lines, ...negations] };
}

function forNewLine(task: Task, rules: readonly HiddenStateRule[], edit: LineEdit, step: Step): Step {
  const temporary = rules.flatMap(({ first }) => (first === undefined ? [] : typed(first)));
  const reason = rules.find(({ verify }) => verify !== undefined)?.verify;
  const [removal] = reason === undefined ? [] : removalStep(sharedState(task.after), edit).lines;
  const retraction = removal && reason !== undefined ? { text: removal.text, shown: removal.shown, reason } : undefined;
  return { ...step, lines: [...temporary, ...step.lines.map((line) => ({ ...line, retraction }))] };
}

/** Each warning appears once, with all its lines. */
export function hiddenStateWarnings(task: Task, edits: readonly LineEdit[]): readonly CodedText[] {
  const found = edits.flatMap((edit) =>
    rulesFor(task, edit).flatMap((rule) => (rule.warning === undefined ? [] : { edit, rule, warning: rule.warning })),
  );
  const byWarning = grouped(found, ({ warning }) => warning);
  return Array.from(byWarning, ([warning, causes]) => {
    const own = [...new Set(causes.map(({ edit }) => edit))];
    const rules = [...new Set(causes.map(({ rule }) => rule.identity))];
    const values = [rules, own.map(({ action }) => action), own.map(quotedLine)];
    const losses = [...new Set(causes.flatMap(({ edit, rule }) => lossOf(rule, edit) ?? []))];
    const message = `${editsText(own)}: ${warning}`;
    return losses.length === 0
      ? coded("hidden-state", values, message)
      : coded("hidden-loss", [losses, ...values], message);
  });
}

/** The statement that the edit needs, with the groups of the rule's `line` filled in. */
function lossOf({ line, loss }: HiddenStateRule, edit: LineEdit): string | undefined {
  return loss?.replaceAll(/\$(\w+)/gu, (word, name: string) => line.exec(fullText(edit))?.groups?.[name] ?? word);
}

/** A block stands for the lines in it. */
function editsText(edits: readonly LineEdit[]): string {
  const nodes = new Set(edits.map(({ node }) => node));
  return edits
    .filter(({ above }) => !above.some(({ node }) => nodes.has(node)))
    .map((edit) => `${edit.action === "set" ? "setting" : "removing"} ${quotedLine(edit)}`)
    .join(", ");
}

export function temporaryValueNotes(task: Task, edit: LineEdit): readonly CodedText[] {
  if (findNode(task.before, edit.path) !== undefined) return [];
  const commands = rulesFor(task, edit).flatMap(({ first }) => first ?? []);
  return commands.map((command) =>
    coded(
      "temporary-value",
      [command, quotedLine(edit)],
      `Without the temporary ${JSON.stringify(command)}, the device could ignore ${quotedLine(edit)}`,
    ),
  );
}

const states = new WeakMap<DataTree, CliState>();

/** A state indexes its lines at the first search, which is too costly to repeat for each edit. */
function sharedState(tree: DataTree): CliState {
  return getOrCreate(states, tree, () => stateOf(tree));
}

/** The paths of the desired lines that the device forgets when this one is removed. */
export function linesToRewrite(task: Task, removed: PlacedLine): readonly InstancePath[] {
  const top = topOf(sharedState(task.after));
  const text = fullText(removed);
  return task.dialect.hiddenState.flatMap(({ rewrite, ...rule }) => {
    if (rewrite === undefined) return [];
    const found = bindingsOf(rule, text, task).flatMap((variables) => select({ top, block: [], variables }, rewrite));
    return found.map(({ entry }) => configLine(entry.chain).path);
  });
}

function rulesFor(task: Task, edit: LineEdit): readonly HiddenStateRule[] {
  const rules = task.dialect.hiddenState.filter(({ on }) => on === edit.action);
  if (rules.length === 0) return [];
  const text = fullText(edit);
  return rules.filter((rule) => bindingsOf(rule, text, task).length > 0);
}

function fullText(line: PlacedLine): string {
  return [...blocksAround(line), line].map(shownLine).join(" > ");
}

/** The values of its variables for which the rule applies. */
function bindingsOf(
  rule: Omit<HiddenStateRule, "rewrite">,
  text: string,
  { before, after }: Task,
): readonly Variables[] {
  const { line, ifBefore, ifAfter, unlessAfter } = rule;
  const match = line.exec(text);
  if (match === null) return [];
  const scope = { top: topOf(sharedState(before)), block: [], variables: { ...match.groups } };
  const found = (ifBefore === undefined ? [scope] : select(scope, ifBefore)).map(({ variables }) => variables);
  const holdsAfter = (variables: Variables, selector: Selector): boolean =>
    exists({ top: topOf(sharedState(after)), block: [], variables }, selector);
  return found
    .filter((variables) => ifAfter === undefined || holdsAfter(variables, ifAfter))
    .filter((variables) => unlessAfter === undefined || !holdsAfter(variables, unlessAfter));
}
