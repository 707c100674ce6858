/** The commands that turn one configuration into another. */
import { inLayoutOf } from "../../codec/cli/moved-lines.ts";
import type { Dialect } from "../../codec/cli/dialect.ts";
import { numbersText } from "../../codec/cli/number-set.ts";
import { UNMATCHED, hasAnyRule } from "../../codec/cli/pattern.ts";
import type { LineChange } from "../../codec/cli/predict/predict.ts";
import { stateOf } from "../../codec/cli/predict/state.ts";
import { numbersIn, ownText, statementsIn } from "../../codec/cli/statements.ts";
import { type CodedText, coded } from "../../model/coded-text.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { groupBy } from "../../model/grouped.ts";
import { type DataTree, childrenIn, findNode } from "../../model/tree.ts";
import { joinedCommands } from "./joined-commands.ts";
import { type LineEdit, lineEdits } from "./line-edits.ts";
import { listNotes } from "./lists/list-notes.ts";
import { isListEntry } from "./lists/write-list.ts";
import { differingMembers } from "./order/bundle-rules.ts";
import { collidingAddresses } from "./order/collisions.ts";
import { detourNotes } from "./order/detours.ts";
import { type Gap, replacementGap } from "./order/gaps.ts";
import { hiddenStateWarnings, temporaryValueNotes } from "./order/precautions.ts";
import { type Scheduled, type Stuck, schedule } from "./order/schedule.ts";
import type { Obstacle, Script } from "./order/script.ts";
import { type Command, runStep } from "./order/session.ts";
import { settingStep } from "./order/steps.ts";
import { pathOf, quotedLine, shownLine } from "./placed-lines.ts";
import { peerWarnings } from "./policy/peer-warnings.ts";
import { refreshAfter } from "./policy/refresh.ts";

export type { Command, Gap };

export interface Commands {
  readonly commands: readonly Command[];
  /** The lines whose effect and removal the dialect does not know. */
  readonly unmatched: readonly string[];
  readonly warnings: readonly CodedText[];
  /** The places of new entries, and the reason for temporary lists and values. */
  readonly affected: readonly CodedText[];
  readonly gaps: readonly Gap[];
  /** The commands that interrupt a path which Tenure's session may use. */
  readonly cuts: readonly Gap[];
}

export interface CommandOptions {
  /** The paths of lines in their author's order. */
  readonly written?: readonly string[] | undefined;
  /** Allows read-only lines with `%setup`: for the plan of a replacement, and to derive the commands of a plan again. */
  readonly writesSetup?: boolean | undefined;
}

export interface Undo {
  readonly commands: readonly Command[];
  readonly gaps: readonly Gap[];
  /** Why some lines are not restored. */
  readonly left: readonly CodedText[];
}

export type CommandDiagnosticCode = "cli-command";

/** Fails unless the commands are predicted to end in `after`. */
export function commandsBetween(
  dialect: Dialect,
  before: DataTree,
  after: DataTree,
  { written = [], writesSetup = false }: CommandOptions = {},
): Result<Commands> {
  const { script, stuck } = schedule({ dialect, before, after, written, refused: [], writesSetup });
  const edits = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
  const blocked = blockedEdits(differingMembers(after, edits), stuck);
  if (blocked.length > 0) return failure(blocked.map(diagnosticOf));
  const changes = script.commands.flatMap((command) => command.changes);
  const refresh = refreshAfter(script);
  const lists = listNotes(script.task, edits);
  return ok({
    commands: [...joinedCommands(script.commands), ...refresh.commands],
    affected: [
      ...lists.places,
      ...detourNotes(script),
      ...edits.flatMap((edit) => temporaryValueNotes(script.task, edit)),
    ],
    unmatched: changes.filter(isUnknown).map(shownLine),
    warnings: [
      ...edits.flatMap((edit) => [...numberWarnings(edit, before, after), ...addressWarnings(edit, before, after)]),
      ...hiddenStateWarnings(script.task, edits),
      ...lists.warnings,
      ...refresh.warnings,
      ...peerWarnings(script),
    ],
    gaps: distinct([...script.gaps, ...replacementGaps(script, edits)]),
    cuts: distinct(script.cuts),
  });
}

/** Goes as far towards `target` as is safe without the `refused` commands. */
export function undoCommands(
  dialect: Dialect,
  now: DataTree,
  target: DataTree,
  refused: readonly Command[] = [],
): Undo {
  const { script, stuck } = scheduleUndo(dialect, now, target, refused);
  const left = Array.from(stuck, ([edit, obstacle]) =>
    coded("not-restored", [edit.action, quotedLine(edit)], diagnosticOf([edit, obstacle]).message),
  );
  return {
    commands: [...joinedCommands(script.commands), ...refreshAfter(script).commands],
    gaps: distinct(script.gaps),
    left,
  };
}

export function scheduleUndo(
  dialect: Dialect,
  now: DataTree,
  target: DataTree,
  refused: readonly Command[],
): Scheduled {
  return schedule({ dialect, before: now, after: inLayoutOf(target, now), written: [], refused, writesSetup: true });
}

/** The edits to report: those that only wait for others are left out, unless there is no other. */
export function blockedEdits(differing: Stuck, stuck: Stuck): readonly (readonly [LineEdit, Obstacle])[] {
  if (differing.size > 0) return [...differing];
  const causes = [...stuck].filter(([, obstacle]) => "reason" in obstacle);
  return causes.length > 0 ? causes : [...stuck];
}

export function reasonOf(obstacle: Obstacle): string {
  return "reason" in obstacle ? obstacle.reason : "it is safe only after another change, which cannot be made";
}

/** Indented by mode. */
export function commandLines(commands: readonly Command[], form: "text" | "shown" = "shown"): readonly string[] {
  return commands.flatMap((command) => (" ".repeat(command.depth) + command[form]).split("\n"));
}

function diagnosticOf([edit, obstacle]: readonly [LineEdit, Obstacle]): Diagnostic<CommandDiagnosticCode> {
  const message = `cannot ${edit.action === "remove" ? "remove" : "write"} ${quotedLine(edit)}: ${reasonOf(obstacle)}`;
  return { code: "cli-command", severity: "error", message, places: [{ kind: "instance", path: edit.id }] };
}

export function isUnknown(change: LineChange): boolean {
  const isAclEntry =
    change.above.at(-1)?.pattern.has.ordered !== undefined && /^(?:permit|deny|remark) /u.test(ownText(change));
  return change.pattern.name === UNMATCHED && !change.isDerived && !isAclEntry && !isListEntry(change);
}

/** A line that excludes its predecessor cannot be made before the break, in any order. */
function replacementGaps(
  { task: { dialect, before, after }, reader }: Script,
  edits: readonly LineEdit[],
): readonly Gap[] {
  const state = stateOf(before);
  return edits.flatMap((edit) => {
    const successor = collidingAddresses(edit, after).find((line) => findNode(before, pathOf(line)) === undefined);
    if (successor !== undefined) return replacementGap(successor, [edit]);
    if (edit.action === "remove" || !hasAnyRule(edit.pattern, "excludes")) return [];
    // Filters and their users are judged by their routes.
    const policy = reader.read(edit);
    if (policy !== undefined && (policy.part !== undefined || policy.uses.length > 0)) return [];
    const sent = runStep(dialect, { state, open: [] }, settingStep(dialect, state, edit));
    const blockers =
      sent.kind === "sent" ? [] : sent.blockers.filter(({ path }) => findNode(after, path) === undefined);
    return blockers.length === 0 ? [] : replacementGap(edit, blockers);
  });
}

function distinct(gaps: readonly Gap[]): readonly Gap[] {
  return groupBy(gaps, ({ subject }) => subject).map(([first]) => first);
}

/** The configuration does not show which address of a subnet is the primary one. */
function addressWarnings(edit: LineEdit, before: DataTree, after: DataTree): readonly CodedText[] {
  const kept = collidingAddresses(edit, after).find((line) => findNode(before, pathOf(line)) !== undefined);
  if (kept === undefined) return [];
  const message = `if ${quotedLine(edit)} is the primary address of its subnet, the port may also lose ${JSON.stringify(shownLine(kept))}; check it afterwards`;
  return [coded("primary-address", [quotedLine(edit), shownLine(kept)], message)];
}

function numberWarnings(edit: LineEdit, before: DataTree, after: DataTree): readonly CodedText[] {
  if (edit.pattern.kind !== "numbers" || (edit.action === "set" && findNode(before, edit.path) !== undefined))
    return [];
  if (!mayUseDefault(edit, edit.action === "set" ? before : after)) return [];
  const subject = [...edit.above, edit].map((each) => ownText(each, "")).join(": ");
  const listed = numbersText(numbersIn(edit.node));
  const hidden = edit.pattern.has.default;
  const usual = hidden === undefined ? "the default" : `the default (${String(hidden)})`;
  const values = [subject, listed];
  if (edit.action === "set")
    return [coded("only-numbers", values, `${subject} will be only ${listed}, instead of ${usual}`)];
  return [coded("default-numbers", values, `${subject} returns to ${usual}, instead of only ${listed}`)];
}

/** False if the block is absent or contradicts the set's `%with` line, as an access port or a routed port does. */
function mayUseDefault({ above, path, pattern }: LineEdit, tree: DataTree): boolean {
  const parent = above.at(-1)?.pattern;
  if (parent === undefined) return true;
  const block = findNode(tree, path.slice(0, -1));
  if (block === undefined) return false;
  const required = String(pattern.has.with ?? "");
  const setting = required.replace(/ \S+$/u, "");
  const lines = statementsIn(parent, childrenIn(block));
  if (lines.some((line) => `${pattern.negation} ${setting}`.startsWith(`${ownText(line)} `))) return false;
  const mode = lines.find((line) => ownText(line, "") === setting);
  return mode === undefined || ownText(mode).startsWith(required);
}
