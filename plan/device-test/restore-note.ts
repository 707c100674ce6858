/** A device test always undoes its change, so its approver also sees the commands of the undo. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type CodedText, coded } from "../../model/coded-text.ts";
import type { DataTree } from "../../model/tree.ts";
import { commandLines, undoCommands } from "../cli/commands.ts";

export function restoreNotes(before: DataTree, after: DataTree): readonly CodedText[] {
  const dialect = dialectOf(before.schema);
  if (dialect === undefined) return [];
  const lines = commandLines(undoCommands(dialect, after, before).commands).map((line) => line.trim());
  return [coded("test-commands", [lines], `the test ends with these commands: ${lines.join("; ")}`)];
}
