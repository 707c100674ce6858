/** A configuration as the device printed it, with the lines that a read drops because the profile calls them defaults. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { matchLine, wordsOf } from "../../../codec/cli/match-line.ts";
import type { Pattern } from "../../../codec/cli/pattern.ts";
import { type Prediction, predict } from "../../../codec/cli/predict/predict.ts";
import { type CliState, stateOf } from "../../../codec/cli/predict/state.ts";
import { treeOfLines } from "../../../codec/cli/read-lines.ts";
import { isOpaque } from "../../../codec/cli/secret-rules.ts";
import type { Line } from "../../../codec/cli/split-lines.ts";
import { bodyOf, statementsIn } from "../../../codec/cli/statements.ts";
import { type TextRun, runText } from "../../../codec/cli/typed/run-text.ts";
import { runnable, typedText } from "../../../codec/cli/typed/typed-text.ts";
import type { Schema } from "../../../model/schema.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { type Children, type DataTree, childrenIn } from "../../../model/tree.ts";
import { type PlacedLine, blocksAround, lineText, nestedText } from "../../cli/placed-lines.ts";

export interface PrintedLine {
  readonly blocks: readonly string[];
  readonly text: string;
  /** Equal for equal lines. It may hold a secret. */
  readonly key: string;
  /** With its blocks, and a mask for its secret. */
  readonly shown: string;
  /** Of its blocks and groups, and then its own. */
  readonly patterns: readonly Pattern[];
  /** Undefined for a dropped line. */
  readonly placed: PlacedLine | undefined;
}

export interface Printed {
  readonly top: readonly Line[];
  readonly tree: DataTree;
  /** In the device's order, but a block or group follows its lines. */
  readonly lines: readonly PrintedLine[];
  readonly keys: ReadonlySet<string>;
}

/** One command in its configuration mode. */
export interface Typed {
  readonly blocks: readonly string[];
  readonly command: string;
  /** Lines are indented below it. */
  readonly opens?: boolean | undefined;
}

export function printedOf(schema: Schema, dialect: Dialect, lines: readonly Line[]): Printed {
  const tree = treeOfLines(schema, dialect, lines);
  const globals = new Set(lines.map(({ text }) => text));
  const all = [...droppedLines(lines, { blocks: [], patterns: [] }, dialect.root, globals), ...linesOf(dialect, tree)];
  return { top: lines, tree, lines: all, keys: new Set(all.map(({ key }) => key)) };
}

export function linesOf(dialect: Dialect, { roots }: DataTree): readonly PrintedLine[] {
  const below = (parent: Pattern, children: Children, above: PlacedLine["above"]): readonly PrintedLine[] =>
    statementsIn(parent, children).flatMap((each) => [
      ...below(each.pattern, childrenIn(each.node), [...above, each]),
      printedLine(dialect, { ...each, above }),
    ]);
  return below(dialect.root, roots, []);
}

export function printedLine({ secrets }: Dialect, placed: PlacedLine): PrintedLine {
  const blocks = blocksAround(placed).map((block) => lineText(block));
  const [text, shown] = [lineText(placed), nestedText(placed)];
  const key = isOpaque(secrets, text) ? shown : [...blocks, text].join(" > ") + (bodyOf(placed.node) ?? "");
  return { blocks, text, key, shown, placed, patterns: [...placed.above, placed].map(({ pattern }) => pattern) };
}

/** Such as `neighbor 192.0.2.1`: the device prints it only as the start of other lines. */
export function isGroup({ patterns }: PrintedLine): boolean {
  return patterns.at(-1)?.has.inline !== undefined;
}

function droppedLines(
  lines: readonly Line[],
  around: Pick<PrintedLine, "blocks" | "patterns">,
  parent: Pattern,
  globals: ReadonlySet<string>,
): readonly PrintedLine[] {
  return lines.flatMap(({ text, children }) => {
    const match = matchLine(parent, wordsOf(text), { absence: "declared", globals, hasChildren: children.length > 0 });
    if (match === undefined) return [];
    const patterns = [...around.patterns, ...[...match.groups, match.step].map(({ pattern }) => pattern)];
    const blocks = [...around.blocks, text];
    if (!match.isAbsent) return droppedLines(children, { blocks, patterns }, match.step.pattern, globals);
    const key = blocks.join(" > ");
    return { blocks: around.blocks, text, key, shown: key, patterns, placed: undefined };
  });
}

export interface TypedPrediction {
  /** In the mode of the command. */
  readonly before: CliState;
  readonly prediction: Prediction;
}

/** If a block cannot be entered, the prediction is that refusal. */
export function predictTyped(dialect: Dialect, tree: DataTree, { blocks, command, opens }: Typed): TypedPrediction {
  let before = stateOf(tree);
  for (const block of blocks) {
    const prediction = predict(dialect, before, block, { opensBlock: true });
    if (prediction.kind === "refused") return { before, prediction: { ...prediction, cause: "precondition" } };
    before = prediction.state;
  }
  return { before, prediction: predict(dialect, before, command, { opensBlock: opens === true }) };
}

/** A text as `tenure load` runs it. Unlike a single prediction, that numbers and spells the entries of a rule list. */
export function loaded(dialect: Dialect, start: DataTree, text: string): TextRun {
  const target = { start, keepsFixedLines: true, refusesTypos: false };
  return withoutPauses(runText(dialect, runnable(typedText(text, dialect)), target));
}
