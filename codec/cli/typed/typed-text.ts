/** Text as people type it, or copy it from a terminal. Line numbers stay those of the original. */
import type { Dialect } from "../dialect.ts";
import { CliTextError, type Line, checkTextLimit, splitLines } from "../split-lines.ts";
import { EXIT, type Log, readLog } from "./terminal-log.ts";
import { INPUT_LIMITS, linesMessage } from "../../../model/input-limits.ts";

export interface TypedText extends Omit<Log, "rows" | "exits"> {
  readonly lines: readonly Line[];
  /** By line number, the rows between that line and the one before it. */
  readonly gaps: ReadonlyMap<number, Gap>;
  /** The numbers of the lines that are indented more than another line of the same depth in their block. */
  readonly unaligned: ReadonlySet<number>;
  readonly isIndented: boolean;
  /** It has the frame of a device's output: a header or comment, indented lines, and `end`. */
  readonly looksPrinted: boolean;
}

export interface Gap {
  /** The commands that leave a mode. */
  readonly exits: readonly string[];
  /** One of them is `end`, or is indented less than the line. */
  readonly hasOuterExit: boolean;
  readonly hasComment: boolean;
  /** It leaves configuration mode, or has the heading of a ticket's rollback. */
  readonly endsSession: boolean;
}

/** A pager erases its prompt with backspaces, carriage returns or an escape sequence. */
const PAGER = /^(?:\p{Cc}\[7m)? ?--More-- ?(?:\p{Cc}\[\d*m)?(?:[\b]+ +[\b]+|[\b]+|\r +\r|\r?\p{Cc}\[K|$)/gmu;
const COLOUR = /[^\P{Cc}\s]\[[\d;]*m/gu;
const CONTROL = /[^\P{Cc}\s]/u;
const LOG_HEADER = /^\uFEFF?(?:=~=~=.* log .*|Script (?:started|done) on .*)$/gmu;
const CONTROL_Z = /(?<=^|\)#)\^Z *$/gmu;
const SHELL_SCRIPT = /^#!\/.*sh\b/u;
const QUOTE_MARK = /^ ?> ?/u;
const ROLLBACK_HEADING = /^[\s!#*=-]+(?:roll|back|fall)[ -]?(?:back|out)\b/iu;
/** Rows of a terminal that leave the meaning of the text unclear. */
const REMNANTS = [
  { start: /^-+ ?More ?--/u, problem: "a pager's prompt hides the line's indentation; remove it and indent the line" },
  {
    start: /^% ?(?:Invalid input|Incomplete command|Ambiguous command)/u,
    problem: "the device rejected the command above this message; remove both",
  },
  { start: /^>/u, problem: "the line is quoted, and others are not; remove the line or its quote mark" },
  {
    start:
      /^(?:(?:(?:Standard|Extended|Zebra) )?(?:IP|IPv6|MAC) access list |(?:\w+: )?ip(?:v6)? prefix-list \S+: \d+ entries|route-map:? \S+, (?:permit|deny), sequence )/iu,
    problem: "this is the output of a show command, not configuration; use the lines of show running-config",
  },
];

/** Without colours, the remnants of a pager, and the header of a terminal's log. */
function withoutCapture(text: string): string {
  return text.replace(PAGER, "").replace(COLOUR, "").replace(LOG_HEADER, "").replace(CONTROL_Z, "end");
}

/** Throws CliTextError. */
export function typedText(text: string, dialect: Dialect): TypedText {
  checkTextLimit(text);
  const original = unquoted(withoutCapture(text.replace(/^\uFEFF/u, "")).split(/\r{0,2}\n|\r/u));
  if (hasOwnLayout(dialect)) return printedText(original, dialect);
  if (SHELL_SCRIPT.test(text))
    throw new CliTextError({ number: 1 }, "this is a shell script; load only the configuration that it contains");
  const { rows, exits, ...log } = readLog(original, dialect);
  const kept = rows.map((row, at) => (exits.has(at + 1) ? "" : row));
  const lines = splitLines(kept.join("\n"), dialect);
  const isComment = (row: string): boolean => dialect.ignore.some((each) => each.test(row.trimEnd()));
  const isSkipped = (row: string | undefined): boolean => row !== undefined && (row.trim() === "" || isComment(row));
  const gaps = new Map<number, Gap>();
  for (const { number } of everyLine(lines)) {
    let start = number - 1;
    while (isSkipped(kept[start - 1])) start -= 1;
    if (start < number - 1) gaps.set(number, gapOf(rows.slice(start, number - 1), rows[number - 1] ?? "", isComment));
  }
  const isIndented = lines.some(({ children }) => children.length > 0);
  const hasHeader = gaps.get(lines[0]?.number ?? 0)?.hasComment === true;
  const hasEnd = rows.slice(lines.at(-1)?.number).some((row) => row.trimEnd() === "end");
  const looksPrinted = isIndented && hasHeader && hasEnd && log.dropped.length + log.actions.length === 0;
  refuseRemnants(lines);
  if (!looksPrinted) refuseControls(lines, original);
  return { ...log, lines, gaps, unaligned: new Set(unalignedIn(lines, rows)), isIndented, looksPrinted };
}

/** A text that is quoted as a whole, as in a mail. */
function unquoted(rows: readonly string[]): readonly string[] {
  const isQuoted = rows.every((row) => row.trim() === "" || QUOTE_MARK.test(row));
  return isQuoted ? rows.map((row) => row.replace(QUOTE_MARK, "")) : rows;
}

/** The last line of a block is indented least. */
function unalignedIn(lines: readonly Line[], rows: readonly string[]): readonly number[] {
  const indentOf = (line: Line | undefined): number | undefined => rows[(line?.number ?? 0) - 1]?.search(/\S/u);
  const least = indentOf(lines.at(-1));
  return lines.flatMap((line) => [
    ...(indentOf(line) === least ? [] : [line.number]),
    ...unalignedIn(line.children, rows),
  ]);
}

/** Running a line takes several times the memory of reading it. Returns the text, or throws CliTextError. */
export function runnable(text: TypedText): TypedText {
  const { lines, remedy } = INPUT_LIMITS.cliCommands;
  const beyond = everyLine(text.lines)[lines];
  if (beyond === undefined) return text;
  throw new CliTextError(beyond, `${linesMessage(lines, INPUT_LIMITS.cliCommands)}; ${remedy}`);
}

/** Such a platform is only read, and `exit` or `end` is a part of its configuration. */
function hasOwnLayout({ brackets = [], keep = [], separator }: Dialect): boolean {
  return brackets.length + keep.length > 0 || separator !== undefined;
}

/** A text that ends none of its blocks, such as a compliance rule, is nested by its indentation. */
function printedText(rows: readonly string[], dialect: Dialect): TypedText {
  const hasEnds = rows.some((row) => dialect.brackets?.some(({ end }) => row.trim() === end) === true);
  const lines = splitLines(rows.join("\n"), hasEnds ? dialect : { ...dialect, brackets: [] });
  const log = { dropped: [], actions: [], prompted: new Map<number, never>() };
  return { ...log, lines, gaps: new Map(), unaligned: new Set(), isIndented: true, looksPrinted: true };
}

function refuseRemnants(lines: readonly Line[]): void {
  for (const line of everyLine(lines)) {
    const remnant = REMNANTS.find(({ start }) => start.test(line.text));
    if (remnant !== undefined) throw new CliTextError(line, remnant.problem);
  }
}

/** A line has them in caret notation, which would be sent as ordinary text. */
function refuseControls(lines: readonly Line[], rows: readonly string[]): void {
  const line = everyLine(lines).find(({ body, number }) => body === undefined && CONTROL.test(rows[number - 1] ?? ""));
  if (line !== undefined) throw new CliTextError(line, "the line has a control character; remove it");
}

function gapOf(rows: readonly string[], next: string, isComment: (row: string) => boolean): Gap {
  const exits = rows.filter((row) => EXIT.test(row.trim()));
  const words = exits.map((row) => row.trim().toLowerCase().replace(/^ex$/u, "exit"));
  return {
    exits: words,
    hasOuterExit: words.includes("end") || exits.some((row) => row.search(/\S/u) < next.search(/\S/u)),
    hasComment: rows.some((row) => !EXIT.test(row.trim()) && isComment(row)),
    endsSession: words.includes("end") || rows.some((row) => ROLLBACK_HEADING.test(row)),
  };
}

/** In the order of the text. */
export function everyLine<L extends { readonly children: readonly L[] }>(lines: readonly L[]): readonly L[] {
  return lines.flatMap((line) => [line, ...everyLine(line.children)]);
}
