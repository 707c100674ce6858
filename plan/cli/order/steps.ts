/** The commands for one line, with the blocks that they are sent in. */
import { type Dialect, secretCommand } from "../../../codec/cli/dialect.ts";
import { numberLists, otherVlans } from "../../../codec/cli/number-set.ts";
import { UNMATCHED, isBlock } from "../../../codec/cli/pattern.ts";
import type { NodeCommand } from "../../../codec/cli/predict/node-commands.ts";
import { related, removalOf, sentForm } from "../../../codec/cli/predict/relations.ts";
import { type CliState, lineAt, nodeAt } from "../../../codec/cli/predict/state.ts";
import type { Chain } from "../../../codec/cli/predict/store.ts";
import { TYPED_DELIMITERS, withBody } from "../../../codec/cli/print-lines.ts";
import { MASK, groupText, hasSecret, numbersIn, valueIn, valueText } from "../../../codec/cli/statements.ts";
import type { InstancePath } from "../../../model/path.ts";
import { type DataNode, childrenIn } from "../../../model/tree.ts";
import type { Value } from "../../../model/value.ts";
import type { LineEdit } from "../line-edits.ts";
import { type PlacedLine, blocksAround, lineText, pathOf, shownLine } from "../placed-lines.ts";
import { wordChanges } from "./word-changes.ts";

export interface Typed {
  readonly text: string;
  readonly shown: string;
  /** Of the line that it addresses. Without one, its first change counts. */
  readonly path?: InstancePath;
  readonly secret?: Value | undefined;
  /** Replaces the prediction, for a command whose effect depends on numbers that the configuration lacks. */
  readonly effect?: readonly NodeCommand[];
  /** The line as the device prints it, if the command has other words. It is predicted in place of the command. */
  readonly printed?: string;
  readonly retraction?: Retraction | undefined;
  /** Further lines that count as removed, although the device may keep them. */
  readonly mayRemove?: readonly Chain[];
}

/** The command that removes a line which the device has accepted and does not show. */
export interface Retraction {
  readonly text: string;
  readonly shown: string;
  readonly reason: string;
}

export interface Block extends Typed {
  readonly exit: string;
  /** A command inside it removes it, so a later step must enter it again. */
  readonly isRemoved?: boolean;
}

export interface Step {
  readonly blocks: readonly Block[];
  readonly lines: readonly Typed[];
  /** Set if its purpose is to remove this line. */
  readonly removes?: InstancePath;
  /** It exchanges a list for its old or new version under another name, which the policy judge cannot recognise. */
  readonly keepsPolicy?: true;
}

export function settingStep(dialect: Dialect, state: CliState, edit: LineEdit): Step {
  const { pattern, node, path } = edit;
  const blocks = openBlocks(state, edit);
  const hasMode = isBlock(pattern) && (pattern.name !== UNMATCHED || childrenIn(node).size > 0);
  if (hasMode) return { blocks: [...blocks, blockOf(edit)], lines: [] };
  if (pattern.kind === "numbers")
    return {
      blocks,
      lines: numberChanges(edit, nodeAt(state, path)).map((part) => ({ ...typed(lineText(edit, part)), path })),
    };
  const old = lineAt(state, path);
  if (old !== undefined && !hasSecret(edit) && related(state, path, "additive").length > 0) {
    const texts = wordChanges(edit, valueText(old) ?? "", valueText(edit) ?? "");
    return { blocks, lines: texts.map((text) => ({ ...typed(text), path })) };
  }
  const sent = hasSecret(edit) ? undefined : sentForm(state, [...edit.above, edit]);
  if (sent !== undefined) return { blocks, lines: [{ ...typed(sent), path, printed: lineText(edit) }] };
  const whole = (text: string): string =>
    withBody(dialect, { ...edit, group: groupText(edit.above), text }, TYPED_DELIMITERS);
  return {
    blocks,
    lines: [{ text: whole(commandText(dialect, edit)), shown: whole(shownLine(edit)), path, secret: secretOf(edit) }],
  };
}

function commandText(dialect: Dialect, edit: LineEdit): string {
  return hasSecret(edit) ? secretCommand(dialect, lineText(edit)) : lineText(edit);
}

export function removalStep(state: CliState, line: PlacedLine): Step {
  const path = pathOf(line);
  const masked = removalOf(state, path, MASK);
  const commands = removalOf(state, path).map((text, at) => ({
    text,
    shown: masked[at] ?? text,
    path,
    secret: secretOf(line),
  }));
  const entered = commands.slice(0, -1).map((command) => ({ ...command, exit: exitOf(line), isRemoved: true }));
  return { blocks: [...openBlocks(state, line), ...entered], lines: commands.slice(-1), removes: path };
}

/** Sends `text`, which has no secret, in the block of the line. */
export function stepBeside(state: CliState, line: PlacedLine, text: string): Step {
  const blocks = openBlocks(state, line);
  if (!isBlock(line.pattern) || line.pattern.name === UNMATCHED) return { blocks, lines: [typed(text)] };
  return { blocks: [...blocks, { ...typed(text), exit: exitOf(line) }], lines: [] };
}

/** Turns a present line, additive or not, from `text` into `wanted`. They differ only in the value. */
export function rewordingStep(state: CliState, line: PlacedLine, text: string, wanted: string): Step {
  const step = stepBeside(state, line, wanted);
  if (related(state, pathOf(line), "additive").length === 0) return step;
  const value = valueText(line) ?? "";
  return { ...step, lines: wordChanges(line, value, wanted.slice(text.length - value.length)).map(typed) };
}

export function typed(text: string): Typed {
  return { text, shown: text };
}

/** A block is entered as the device has it now: `route-map M permit 10` would change a `deny` entry. */
function openBlocks(state: CliState, line: PlacedLine): readonly Block[] {
  return blocksAround(line).map((block) => {
    const present = block.pattern.value && lineAt(state, pathOf(block));
    return blockOf(present ?? block);
  });
}

function blockOf(line: PlacedLine): Block {
  return {
    text: lineText(line),
    shown: shownLine(line),
    path: pathOf(line),
    secret: secretOf(line),
    exit: exitOf(line),
  };
}

function exitOf({ pattern }: PlacedLine): string {
  return String(pattern.has.exit ?? "exit");
}

function secretOf(line: PlacedLine): Value | undefined {
  return hasSecret(line) ? valueIn(line) : undefined;
}

/** Without `add`, a command replaces the whole set. In place of all numbers, a first part would lose the later parts. */
function firstNumbers({ pattern, node }: PlacedLine): readonly string[] {
  const parts = numberLists(numbersIn(node));
  if (parts.length === 1 || pattern.has.default !== "all")
    return parts.map((part, at) => (at === 0 ? part : `add ${part}`));
  return numberLists(otherVlans(numbersIn(node))).map((part) => `remove ${part}`);
}

function numberChanges(line: PlacedLine, old: DataNode | undefined): readonly string[] {
  if (old === undefined) return firstNumbers(line);
  const { node } = line;
  const change = (verb: string, from: readonly number[], without: ReadonlySet<number>): readonly string[] =>
    numberLists(from.filter((each) => !without.has(each))).flatMap((part) =>
      part === "none" ? [] : `${verb} ${part}`,
    );
  return [
    ...change("add", numbersIn(node), new Set(numbersIn(old))),
    ...change("remove", numbersIn(old), new Set(numbersIn(node))),
  ];
}
