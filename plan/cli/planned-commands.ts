/** What a plan section says about the commands for a CLI device. */
import { type Dialect, dialectOf } from "../../codec/cli/dialect.ts";
import { formatInstancePath } from "../../model/path.ts";
import { type CodedText, coded } from "../../model/coded-text.ts";
import { type Result, mapOk, ok } from "../../model/diagnostic.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { DataTree } from "../../model/tree.ts";
import type { CodedEffect } from "../documents/plan-document.ts";
import type { CliNotes } from "../documents/cli-notes.ts";
import type { SectionCli } from "../documents/section-write.ts";
import { type Operation, operationPath } from "../operation.ts";
import {
  type CommandOptions,
  type Commands,
  type Gap,
  commandLines,
  commandsBetween,
  undoCommands,
} from "./commands.ts";
import { lineEdits } from "./line-edits.ts";
import { rivalHints } from "./rival-hints.ts";

export interface PlannedCommands
  extends Pick<SectionCli, "commands" | "written">,
    CliNotes,
    Pick<Commands, "affected" | "cuts"> {
  readonly gaps: readonly Gap[];
  readonly undoGaps: readonly Gap[];
}

/** Undefined for other devices. */
export function plannedCommands(
  before: DataTree,
  after: DataTree,
  options: CommandOptions = {},
): Result<PlannedCommands | undefined> {
  const dialect = dialectOf(before.schema);
  if (dialect === undefined) return ok(undefined);
  return mapOk(inBestOrder(dialect, before, after, options), (best) => {
    const { commands, unmatched, warnings, affected, gaps, cuts, written } = best;
    const undo = undoCommands(dialect, after, before);
    const hints = unmatched.length === 0 ? undefined : rivalHints(dialect, before, after);
    const unsure = [
      ...unmatched.map((line) => unmatchedReason(line, hints?.get(line))),
      ...undo.left.map((each) => ({ ...each, message: `an undo by commands ${each.message}` })),
    ];
    return {
      commands: commandLines(commands),
      unsure: [...new Map(unsure.map((each) => [each.message, each])).values()],
      warnings,
      ...(written && { written }),
      affected,
      gaps,
      cuts,
      undoGaps: undo.gaps,
    };
  });
}

function unmatchedReason(line: string, hint: string | undefined): CodedText {
  const reason = `${JSON.stringify(line)} matches no pattern of the profile, so its effect and its undo are not known`;
  return coded("unmatched-line", [line], hint === undefined ? reason : `${reason} (${hint})`);
}

/** The author's order, unless the default order has fewer gaps. `written` is set only if the writer needs it. */
function inBestOrder(
  dialect: Dialect,
  before: DataTree,
  after: DataTree,
  options: CommandOptions,
): Result<Commands & CommandOptions> {
  const usual = commandsBetween(dialect, before, after, { ...options, written: [] });
  const edits = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
  const changed = new Set(edits.map(({ id }) => id));
  const written = [...new Set(options.written)].filter((path) => changed.has(path));
  if (written.length < 2) return usual;
  const authors = commandsBetween(dialect, before, after, { ...options, written });
  if (authors.kind === "error") return usual;
  const textOf = ({ commands }: Commands): string => commandLines(commands).join("\n");
  const gapsOf = ({ gaps, cuts }: Commands): number => gaps.length + cuts.length;
  const isUsualAsGood =
    usual.kind === "ok" &&
    (gapsOf(usual.value) < gapsOf(authors.value) || textOf(usual.value) === textOf(authors.value));
  return isUsualAsGood ? usual : ok({ ...authors.value, written });
}

/** A gap makes the operations nearest to its cause disruptive. A gap that only the undo has is a warning. */
export function gapEffects(
  { gaps, undoGaps }: Pick<PlannedCommands, "gaps" | "undoGaps">,
  operations: readonly Operation[],
): readonly CodedEffect[] {
  const index = new PathIndex<string>();
  for (const operation of operations) index.add(operation.path, operationPath(operation));
  const nearest = (path: Gap["cause"]): readonly string[] => {
    const found = [...index.atOrAbove(path), ...index.below(path)];
    return found.length > 0 || path.length === 0 ? found : nearest(path.slice(0, -1));
  };
  if (gaps.length === 0)
    return undoGaps
      .slice(0, 1)
      .map((gap) => ({ kind: "gap", ...gapText("undo-gap", gap, "an undo would have a gap"), operations: [] }));
  return gaps.map((gap) => ({
    kind: "gap",
    ...gapText("gap", gap, "no order of commands avoids a gap"),
    operations: nearest(gap.cause),
  }));
}

function gapText(code: string, gap: Gap, heading: string): CodedText {
  const values = [gap.code, formatInstancePath(gap.cause), gap.paths.map(formatInstancePath)];
  return coded(code, values, `${heading}: ${gap.message}`);
}
