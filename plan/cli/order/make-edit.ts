/** Adds the commands for one edit to a script, and checks that they have the intended effect. */
import { UNMATCHED, needsChild, hasAnyRule } from "../../../codec/cli/pattern.ts";
import { type CliState, lineAt, nodeAt } from "../../../codec/cli/predict/state.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { findNode } from "../../../model/tree.ts";
import { editProblem } from "../edit-problems.ts";
import { type LineEdit, editOf, isDeletableGroup } from "../line-edits.ts";
import { isListEntry, writeList } from "../lists/write-list.ts";
import { type PlacedLine, blocksAround, isSameLine, pathOf, quotedLine } from "../placed-lines.ts";
import { withLongerLines } from "./longer-lines.ts";
import { awaitsUnbinding, mapRemovalStep } from "./map-removal.ts";
import { withPrecautions } from "./precautions.ts";
import type { Obstacle, Script, Tolerance } from "./script.ts";
import type { Sent } from "./session.ts";
import { type Step, removalStep, settingStep } from "./steps.ts";

export function isDone(state: CliState, edit: LineEdit): boolean {
  if (edit.action === "remove") return lineAt(state, edit.path) === undefined;
  const node = edit.pattern.kind === "numbers" ? nodeAt(state, edit.path) : lineAt(state, edit.path)?.node;
  return edit.problem === undefined && isSameLine(edit, node);
}

/** The blockers of a new line are removed first, if they are its old value or the goal lacks them. */
export function makeEdit(script: Script, edit: LineEdit, tolerance: Tolerance = []): Obstacle | undefined {
  if (isDone(script.state, edit)) return undefined;
  if (isListEntry(edit)) return lacksBlock(script.state, edit) ? { kind: "waits" } : writeList(script, edit, tolerance);
  const problem = edit.problem ?? editProblem(script.task.dialect, edit, script.task.writesSetup);
  if (problem !== undefined) return { kind: "impossible", reason: problem };
  if (lacksBlock(script.state, edit) || awaitsUnbinding(script, edit)) return { kind: "waits" };
  const start = script.commands.length;
  const send = (): Obstacle | undefined => script.add(withPrecautions(script, edit, stepOf(script, edit)), tolerance);
  const sendOrReplace = (): Obstacle | undefined => {
    const obstacle = send();
    if (obstacle?.kind !== "refused" || !replaces(script, edit, obstacle.blockers)) return obstacle;
    return removeLines(script, obstacle.blockers, tolerance) ?? makeEdit(script, edit, tolerance);
  };
  return script.allOrNone([sendOrReplace, () => otherEffect(script, edit, start)]);
}

export function removeLines(script: Script, lines: readonly PlacedLine[], tolerance: Tolerance): Obstacle | undefined {
  return script.allOrNone(lines.map((line) => () => makeEdit(script, editOf("remove", line), tolerance)));
}

/** What its first command would do now, whatever the harm. */
export function previewEdit(script: Script, edit: LineEdit): Sent | undefined {
  const sent = script.preview(stepOf(script, edit));
  if (sent.kind === "sent") return sent;
  const old =
    edit.action === "set" ? sent.blockers.find(({ path }) => formatInstancePath(path) === edit.id) : undefined;
  return old && previewEdit(script, editOf("remove", old));
}

function replaces({ task }: Script, edit: LineEdit, blockers: readonly PlacedLine[]): boolean {
  if (edit.action === "remove" || blockers.length === 0) return false;
  return blockers
    .map(pathOf)
    .every((path) => formatInstancePath(path) === edit.id || findNode(task.after, path) === undefined);
}

function lacksBlock(state: CliState, edit: LineEdit): boolean {
  return blocksAround(edit).some((block) => !needsChild(block.pattern) && lineAt(state, pathOf(block)) === undefined);
}

/** If a removal would delete its whole group, the command says so: `no neighbor X`. */
function stepOf(script: Script, edit: LineEdit): Step {
  const { state, task } = script;
  if (edit.action === "set") return settingStep(task.dialect, state, edit);
  const step = mapRemovalStep(script, edit) ?? withLongerLines(script, edit, removalStep(state, edit));
  const group = hasAnyRule(edit.pattern, "owns") ? lineAt(state, edit.path.slice(0, -1)) : undefined;
  if (group === undefined || !isDeletableGroup(group.pattern)) return step;
  const sent = script.preview(step);
  if (sent.kind !== "sent" || lineAt(sent.state, group.path) !== undefined) return step;
  const whole = removalStep(state, group);
  return isHeldBy(script, whole, edit) ? step : whole;
}

function isHeldBy(script: Script, step: Step, { id }: LineEdit): boolean {
  const sent = script.preview(step);
  return sent.kind === "refused" && sent.blockers.some(({ path }) => formatInstancePath(path) === id);
}

function otherEffect({ state, commands }: Script, edit: LineEdit, start: number): Obstacle | undefined {
  if (isDone(state, edit)) return undefined;
  const present = lineAt(state, edit.path);
  const [removed] = commands.at(-1)?.changes ?? [];
  if (edit.pattern.name === UNMATCHED && edit.action === "set" && removed?.action === "remove")
    return { kind: "refused", reason: `it would remove the line ${removed.text}; delete that line`, blockers: [] };
  if (edit.action === "remove")
    return {
      kind: "refused",
      reason: `the device would still show ${quotedLine(present ?? edit)}; keep that line`,
      blockers: [],
    };
  const stored = commands
    .slice(start)
    .flatMap(({ changes }) => changes)
    .filter(({ action, pattern }) => action === "set" && !needsChild(pattern));
  const reason =
    stored.length === 0
      ? "the device would not show it, because it is a default or repeats another line; leave it out"
      : `the device would store it as ${stored.map(quotedLine).join(" and ")}; load the line in that form with tenure load`;
  return { kind: "refused", reason, blockers: present === undefined ? [] : [present] };
}
