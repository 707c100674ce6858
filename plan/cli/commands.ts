/** The commands that turn one configuration into another. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { numbersText } from "../../codec/cli/number-set.ts";
import { UNMATCHED, isBlock } from "../../codec/cli/pattern.ts";
import { withBody } from "../../codec/cli/print-lines.ts";
import {
  type Statement,
  hasSecret,
  inGroup,
  keysIn,
  negation,
  numbersIn,
  ownText,
} from "../../codec/cli/statements.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import { type DataTree, childrenIn, nodeKey, segmentOf } from "../../model/tree.ts";
import { characterProblem, editProblem } from "./edit-problems.ts";
import { type LineEdit, lineEdits } from "./line-edits.ts";

export interface Command {
  /** A text block has several rows. */
  readonly text: string;
  /** With a mask for its secret. */
  readonly shown: string;
  /** What it does to the mode. An unmatched line may or may not enter one. */
  readonly mode: "enters" | "leaves" | "stays" | "unknown";
  readonly depth: number;
  /** The key of the top-level node that it belongs to. */
  readonly top: string;
}

export interface Commands {
  readonly commands: readonly Command[];
  /** The lines whose effect and removal the dialect does not know. */
  readonly unmatched: readonly string[];
  readonly warnings: readonly string[];
}

export type CommandDiagnosticCode = "cli-command";

const MASK = "(secret)";

export function commandsBetween(dialect: Dialect, before: DataTree, after: DataTree): Result<Commands> {
  const edits = lineEdits(dialect.root, before.roots, after.roots);
  const problems: Diagnostic<CommandDiagnosticCode>[] = [];
  const commands: Command[] = [];
  const open: Command[][] = [];
  for (const edit of edits) {
    const own = commandsOf(dialect, edit, open);
    commands.push(...own);
    const firstRows = own.map(({ text }) => (edit.pattern.has.text === undefined ? text : text.replace(/\n.*/su, "")));
    const problem =
      [ownText(edit, edit.pattern.kind === "numbers" || edit.action === "remove" ? "" : undefined), ...firstRows]
        .map((text) => characterProblem(dialect, text))
        .find(Boolean) ?? editProblem(dialect, edit, after.roots);
    if (problem === undefined) continue;
    const path = formatInstancePath([...edit.above, edit].map(({ node }) => segmentOf(node)));
    const message = `cannot ${edit.action === "remove" ? "remove" : "write"} ${JSON.stringify(shownLine(edit))}: ${problem}`;
    problems.push({ code: "cli-command", severity: "error", message, places: [{ kind: "instance", path }] });
  }
  if (problems.length > 0) return failure(problems);
  const unmatched = edits.filter((edit) => edit.pattern.name === UNMATCHED && !isAclEntry(edit));
  return ok({
    commands: [...commands, ...leave(open, 0)],
    unmatched: unmatched.map(shownLine),
    warnings: edits.flatMap(warningsOf),
  });
}

function isAclEntry(edit: LineEdit): boolean {
  return edit.above.at(-1)?.pattern.has.ordered !== undefined && /^(?:permit|deny|remark) /u.test(ownText(edit));
}

/** Indented by mode. */
export function commandLines(commands: readonly Command[], form: "text" | "shown" = "shown"): readonly string[] {
  return commands.flatMap((command) => (" ".repeat(command.depth) + command[form]).split("\n"));
}

/** `open` holds the commands that enter and leave each current mode. */
function commandsOf(dialect: Dialect, edit: LineEdit, open: Command[][]): readonly Command[] {
  const top = nodeKey((edit.above[0] ?? edit).node);
  const isUnmatched = edit.pattern.name === UNMATCHED;
  const enters = edit.action === "set" && isBlock(edit.pattern) && !(isUnmatched && childrenIn(edit.node).size === 0);
  const chain = enters ? [...edit.above, edit] : edit.above;
  const blocks = chain.flatMap((each, at) => (isBlock(each.pattern) ? { ...each, above: chain.slice(0, at) } : []));
  const modes = blocks.map((block, depth): Command[] => {
    const exit = String(block.pattern.has.exit ?? "exit");
    return [
      { text: inGroup(groupOf(block), ownText(block)), shown: shownLine(block), mode: "enters", depth, top },
      { text: exit, shown: exit, mode: "leaves", depth, top },
    ];
  });
  let shared = 0;
  while (shared < modes.length && open[shared]?.[0]?.text === modes[shared]?.[0]?.text) shared += 1;
  const moves = [...leave(open, shared), ...modes.slice(shared).flatMap((mode) => mode.slice(0, 1))];
  open.push(...modes.slice(shared));
  if (enters) return moves;
  const masked = hasSecret(edit) ? textsOf(dialect, edit, MASK) : [];
  const place = { mode: isUnmatched ? "unknown" : "stays", depth: modes.length, top } as const;
  return [...moves, ...textsOf(dialect, edit).map((text, at) => ({ ...place, text, shown: masked[at] ?? text }))];
}

function leave(open: Command[][], depth: number): readonly Command[] {
  return open
    .splice(depth)
    .reverse()
    .flatMap((mode) => mode.slice(1));
}

function groupOf({ above }: Pick<LineEdit, "above">): string {
  return above.reduce((group, each) => (isBlock(each.pattern) ? "" : inGroup(group, ownText(each))), "");
}

function shownLine(edit: Statement & Pick<LineEdit, "above">): string {
  return inGroup(groupOf(edit), ownText(edit, hasSecret(edit) ? MASK : undefined));
}

function textsOf(dialect: Dialect, edit: LineEdit, mask?: string): readonly string[] {
  const {
    pattern: { has, kind, keys, tokens, value },
    node,
  } = edit;
  const group = groupOf(edit);
  const line = (instead: string | undefined): string => inGroup(group, ownText(edit, instead));
  if (edit.action !== "remove")
    return kind === "numbers"
      ? numberChanges(edit).map(line)
      : [withBody(dialect, { ...edit, group, text: line(mask) }, ["^"])];
  // In EOS, `no` overrides what a neighbor inherits, and `default` removes the line.
  const verb = edit.above.at(-1)?.pattern.has.negate;
  const removal = (text: string): string =>
    verb === undefined ? negation(text) : `${String(verb)} ${text.replace(/^no /u, "")}`;
  if (has.remove === undefined) return [removal(line(has.full === undefined && tokens.at(-1) === value ? "" : mask))];
  const keyOf = (_: string, name: string): string => keysIn(node)[keys.findIndex((key) => key.name === name)] ?? "";
  return [inGroup(group, String(has.remove).replace(/<([\w-]+)>/gu, keyOf))];
}

/** Without `add`, the command replaces the whole set. */
function numberChanges({ node, old }: LineEdit): readonly string[] {
  const parts = (numbers: readonly number[]): readonly string[] =>
    numbersText(numbers).match(/\w.{0,150}(?=,|$)/gu) ?? [];
  if (old === undefined) return parts(numbersIn(node)).map((part, at) => (at === 0 ? part : `add ${part}`));
  const change = (verb: string, from: readonly number[], without: ReadonlySet<number>): readonly string[] =>
    parts(from.filter((each) => !without.has(each))).flatMap((part) => (part === "none" ? [] : `${verb} ${part}`));
  return [
    ...change("add", numbersIn(node), new Set(numbersIn(old))),
    ...change("remove", numbersIn(old), new Set(numbersIn(node))),
  ];
}

function warningsOf(edit: LineEdit): readonly string[] {
  if (edit.pattern.kind !== "numbers" || edit.old !== undefined) return [];
  const subject = [...edit.above, edit].map((each) => ownText(each, "")).join(": ");
  const [listed, hidden] = [numbersText(numbersIn(edit.node)), String(edit.pattern.has.default ?? "its default")];
  return [`${subject} changes from ${edit.action === "set" ? `${hidden} to ${listed}` : `${listed} to ${hidden}`}`];
}
