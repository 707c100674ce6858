/**
 * A saved configuration is nested by its indentation, but a device that loads it ignores that. So the filters of a file
 * in which somebody has left a list's entries unindented are those that its commands make.
 */
import { type Dialect, dialectOf } from "../../../codec/cli/dialect.ts";
import { treeOf } from "../../../codec/cli/predict/state.ts";
import { located } from "../../../codec/cli/split-lines.ts";
import { type TextRun, runText } from "../../../codec/cli/typed/run-text.ts";
import { isSameMode } from "../../../codec/cli/typed/type-lines.ts";
import { runnable, typedText } from "../../../codec/cli/typed/typed-text.ts";
import type { Schema } from "../../../model/schema.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { type DataTree, emptyTree } from "../../../model/tree.ts";
import { isCliText } from "../../../plan/device/read-data-file.ts";
import { type Sides, onSides } from "../../../plan/filters/sides.ts";
import type { TextFile } from "../../text-file.ts";

const MAY_CONCERN_FILTER = /permit|deny|match|set |continue|-map|-list|access|filter|group|neighbor|vrf|family/u;

/** Undefined if the indentation of both files is right, or if a line that may matter is no valid command. */
export function asCommands(schema: Schema, files: Sides<TextFile>): Sides<DataTree> | undefined {
  const dialect = dialectOf(schema);
  if (dialect === undefined) return undefined;
  const { before, after } = onSides((side) => runFile(schema, dialect, files[side]));
  if (before === undefined || after === undefined || ![before, after].some(isMisindented)) return undefined;
  return { before: treeOf(before.state), after: treeOf(after.state) };
}

function runFile(schema: Schema, dialect: Dialect, { name, text }: TextFile): TextRun | undefined {
  if (!isCliText(text)) return undefined;
  const lines = located(name, () => runnable(typedText(text, dialect)));
  if (lines.kind === "error") return undefined;
  const target = { start: emptyTree(schema), keepsFixedLines: false, refusesTypos: false };
  const run = withoutPauses(runText(dialect, { ...lines.value, looksPrinted: false }, target));
  const refused = run.typed.filter(({ prediction }) => prediction.kind === "refused");
  return refused.some(({ line }) => line.children.length > 0 || MAY_CONCERN_FILTER.test(line.text)) ? undefined : run;
}

function isMisindented({ typed }: TextRun): boolean {
  return typed.some(({ before, indented }) => indented !== undefined && !isSameMode(before.modeChain, indented));
}
