/** Applies a dialect's rules for hidden state to the edits of a plan. */
import type { HiddenStateRule } from "../../../codec/cli/hidden-state.ts";
import { needsChild } from "../../../codec/cli/pattern.ts";
import { exists, select } from "../../../codec/cli/predict/select.ts";
import { type CliState, lineAt, stateOf, topOf } from "../../../codec/cli/predict/state.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import type { LineEdit } from "../line-edits.ts";
import { blocksAround, quotedLine, shownLine } from "../placed-lines.ts";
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
export function hiddenStateWarnings(task: Task, edits: readonly LineEdit[]): readonly string[] {
  const found = edits.flatMap((edit) =>
    rulesFor(task, edit).flatMap(({ warning }) => (warning === undefined ? [] : { edit, warning })),
  );
  const byWarning = grouped(found, ({ warning }) => warning);
  return Array.from(byWarning, ([warning, causes]) => `${editsText(causes.map(({ edit }) => edit))}: ${warning}`);
}

/** A block stands for the lines in it. */
function editsText(edits: readonly LineEdit[]): string {
  const nodes = new Set(edits.map(({ node }) => node));
  return edits
    .filter(({ above }) => !above.some(({ node }) => nodes.has(node)))
    .map((edit) => `${edit.action === "set" ? "setting" : "removing"} ${quotedLine(edit)}`)
    .join(", ");
}

export function temporaryValueNotes(task: Task, edit: LineEdit): readonly string[] {
  if (findNode(task.before, edit.path) !== undefined) return [];
  const commands = rulesFor(task, edit).flatMap(({ first }) => first ?? []);
  return commands.map(
    (command) => `Without the temporary ${JSON.stringify(command)}, the device could ignore ${quotedLine(edit)}`,
  );
}

const states = new WeakMap<DataTree, CliState>();

/** A state indexes its lines at the first search, which is too costly to repeat for each edit. */
function sharedState(tree: DataTree): CliState {
  return getOrCreate(states, tree, () => stateOf(tree));
}

function rulesFor(task: Task, edit: LineEdit): readonly HiddenStateRule[] {
  const rules = task.dialect.hiddenState.filter(({ on }) => on === edit.action);
  if (rules.length === 0) return [];
  const text = [...blocksAround(edit), edit].map(shownLine).join(" > ");
  return rules.filter((rule) => applies(rule, text, task));
}

function applies({ line, ifBefore, unlessAfter }: HiddenStateRule, text: string, { before, after }: Task): boolean {
  const match = line.exec(text);
  if (match === null) return false;
  const scope = { top: topOf(sharedState(before)), block: [], variables: { ...match.groups } };
  const found = ifBefore === undefined ? [scope] : select(scope, ifBefore);
  if (unlessAfter === undefined) return found.length > 0;
  const top = topOf(sharedState(after));
  return found.some(({ variables }) => !exists({ top, block: [], variables }, unlessAfter));
}
