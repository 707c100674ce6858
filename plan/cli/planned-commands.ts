/** What a plan section says about the commands for a CLI device. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type Result, mapOk, ok } from "../../model/diagnostic.ts";
import type { DataTree } from "../../model/tree.ts";
import type { SectionCli } from "../documents/section-write.ts";
import { commandLines, commandsBetween } from "./commands.ts";

/** Undefined for other devices. */
export function plannedCommands(before: DataTree, after: DataTree): Result<SectionCli | undefined> {
  const dialect = dialectOf(before.schema);
  if (dialect === undefined) return ok(undefined);
  return mapOk(commandsBetween(dialect, before, after), ({ commands, unmatched, warnings }) => {
    const inverse = commandsBetween(dialect, after, before);
    const unsure = [
      ...unmatched.map(
        (line) => `${JSON.stringify(line)} matches no pattern of the profile, so its effect and its undo are not known`,
      ),
      ...(inverse.kind === "ok" ? [] : inverse.diagnostics.map(({ message }) => `an undo by commands ${message}`)),
    ];
    return { commands: commandLines(commands), unsure: [...new Set(unsure)], warnings };
  });
}
