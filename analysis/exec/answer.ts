/** What `tenure exec` shows of a device's output. */
import { readDialect } from "../../codec/cli/dialect.ts";
import type { CliRules } from "../../plan/device/profile/cli-rules.ts";
import { rowsWithoutSecrets } from "./hide-secrets.ts";
import { type OutputFilter, filteredRows } from "./output-filter.ts";

export interface Answer {
  readonly text: string;
  /** The number of lines after the limit. */
  readonly omittedLines?: number | undefined;
}

const MAX_CHARACTERS = 1_000_000;
/** IOS prints a row with a caret first. */
const REFUSAL_ROWS = 3;

export function answerOf(output: string, { dialect = {} }: CliRules, filters: readonly OutputFilter[]): Answer {
  const rows = filters.reduce(filteredRows, rowsWithoutSecrets(output, readDialect(dialect)));
  const text = rows.join("\n").replace(/^\n+/u, "").trimEnd();
  if (text.length <= MAX_CHARACTERS) return { text };
  const lastBreak = text.lastIndexOf("\n", MAX_CHARACTERS);
  const end = lastBreak < 0 ? MAX_CHARACTERS : lastBreak;
  return { text: text.slice(0, end), omittedLines: text.slice(end + 1).split("\n").length };
}

/** The row with which the device refuses a command. Further down, such a row is a part of the answer, as in a log. */
export function refusalIn(output: string, { shell }: CliRules): string | undefined {
  const errors = (shell?.errors ?? []).map((each) => new RegExp(each, "u"));
  const rows = output.trimStart().split("\n", REFUSAL_ROWS);
  return rows.map((row) => row.trim()).find((row) => errors.some((each) => each.test(row)));
}
