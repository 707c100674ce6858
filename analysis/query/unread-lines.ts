/**
 * Whether an answer may depend on lines that were not read. It compares first words, and errs towards yes.
 *
 *     unread lines           depends on them                         does not
 *     snmp-server user {key} snmp-server *, /snmp-server-user        snmp-server community *
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type ExtraRead, isNeeded } from "../../codec/cli/extra-reads.ts";
import { linesIn } from "../../codec/cli/print-lines.ts";
import { localName } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { FORBIDDEN } from "./line-verdicts.ts";
import type { Answer, Gap, LinesSubject, QueryNode, SchemaPaths, Subject } from "./subject.ts";

/** Those that would run for this configuration. */
export function neededReads(reads: readonly ExtraRead[], { schema, roots }: DataTree): readonly ExtraRead[] {
  const dialect = dialectOf(schema);
  if (dialect === undefined || reads.length === 0) return [];
  const texts = linesIn(dialect.root, roots).map(({ text }) => text);
  return reads.filter((each) => isNeeded(each, texts));
}

/** A line that was not read is neither missing nor absent. The nodes of a rule have the device's spelling of its lines. */
export function withUnreadLines(
  answer: Answer,
  skipped: readonly ExtraRead[],
  subject: Subject | LinesSubject,
  paths: SchemaPaths,
): Answer {
  if (skipped.length === 0) return answer;
  if (!("lines" in subject)) return { ...answer, gaps: [...answer.gaps, ...unreadLineGaps(skipped, subject, paths)] };
  const gapsOf = (lines: string): readonly Gap[] => unreadLineGaps(skipped, { lines, forbidden: false }, paths);
  const outermost = ({ path }: QueryNode): string => path.split(" > ")[0] ?? "";
  const spelled = answer.nodes.map(outermost).join("\n");
  const named = [...unreadLineGaps(skipped, subject, paths), ...gapsOf(spelled)];
  const gaps = new Map(named.map((gap) => [gap.message, gap]));
  const nodes = answer.nodes.filter((node) => node.value === FORBIDDEN || gapsOf(outermost(node)).length === 0);
  return { ...answer, nodes, gaps: [...answer.gaps, ...gaps.values()] };
}

/** `paths` are those that the answer has consulted. */
export function unreadLineGaps(
  skipped: readonly ExtraRead[],
  subject: Subject | LinesSubject | undefined,
  paths: SchemaPaths,
): readonly Gap[] {
  if (skipped.length === 0) return [];
  const asked =
    subject !== undefined && "lines" in subject
      ? [subject.lines, subject.noOther ?? ""].flatMap(firstWords)
      : rootNames(paths);
  const isAsked = (start: string): boolean => asked.some((each) => each.startsWith(start) || start.startsWith(each));
  return skipped
    .filter(({ commands }) => commands.some(({ lines }) => firstWords(lines.join("\n")).some(isAsked)))
    .map(({ name }) => ({ reason: "unmanaged", message: `the separate read ${name} is skipped (skipReads)` }));
}

/** Of each top-level line, what precedes a wildcard or a value, joined like the name of its node. */
function firstWords(text: string): readonly string[] {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const depth = (line: string): number => line.search(/\S/u);
  const top = Math.min(...lines.map(depth));
  const fixedPart = (line: string): string => line.trim().replace(/^no |\s*[*{[].*/gu, "");
  return lines.filter((line) => depth(line) === top).map((line) => fixedPart(line).replaceAll(/\s+/gu, "-"));
}

function rootNames(paths: SchemaPaths): readonly string[] {
  return paths === "all" ? [""] : Array.from(paths, (path) => localName(path.split("/")[1] ?? ""));
}
