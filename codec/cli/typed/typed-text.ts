/** Text as people type it, or copy it from a terminal. Line numbers stay those of the original. */
import type { Dialect } from "../dialect.ts";
import { CliTextError, type Line, checkTextLimit, splitLines } from "../split-lines.ts";
import { PROMPT, outputRows } from "./terminal-log.ts";
import { INPUT_LIMITS, linesMessage } from "../../../model/input-limits.ts";

export interface TypedText {
  readonly lines: readonly Line[];
  /** By line number, the rows between that line and the one before it. */
  readonly gaps: ReadonlyMap<number, Gap>;
  /** The numbers of the rows that belong to a session and configure nothing. */
  readonly dropped: readonly number[];
  /** The numbers of the rows whose prompt shows the top level of configuration mode. */
  readonly topRows: ReadonlySet<number>;
  readonly isIndented: boolean;
  /** It has the frame of a device's output: a header or comment, indented lines, and `end`. */
  readonly looksPrinted: boolean;
}

export interface Gap {
  /** The commands that leave a mode. */
  readonly exits: readonly string[];
  /** One of them is indented less than the line. */
  readonly hasOuterExit: boolean;
  readonly hasComment: boolean;
}

/** A pager erases its prompt with backspaces, carriage returns or an escape sequence. */
const PAGER = /^(?:\p{Cc}\[7m)? ?--More-- ?(?:\p{Cc}\[\d*m)?(?:[\b]+ +[\b]+|[\b]+|\r +\r|\r?\p{Cc}\[K|$)/gmu;
const COLOUR = /[^\P{Cc}\s]\[[\d;]*m/gu;
const CONTROL = /[^\P{Cc}\s]/u;
const LOG_HEADER = /^\uFEFF?(?:=~=~=.* log .*|Script (?:started|done) on .*)$/gmu;
const CONTROL_Z = /(?<=^|\)#)\^Z *$/gmu;
const TOP_PROMPT = /^\s*\w[\w.@/:-]*(?:\([\w:-]+\))*\(config\)#/u;
const EXEC_PROMPT = /^\w[\w.@/:-]*[#>]\s*[a-z]/iu;
const EXIT = /^(?:end|ex|exit?|quit|exit-[a-z-]+)$/iu;
const SESSION_ROWS = [
  /^conf(?:i|ig|igu|igur|igure)?(?:\s+t[erminal]*)?$/iu,
  /^(?:do\s+)?(?:wr(?:i|it|ite)?(?:\s+(?:m[emory]*|file|integrated))?|copy\s+run\S*\s+start\S*)$/iu,
  /^(?:do\s+)?(?:sh|sho|show|term(?:inal)?\s+len(?:gth)?)\s/iu,
  /^(?:conf[igure]*\s+sess(?:ion)?(?:\s+\S+)?|commit(?:\s+timer\s+[\d:]+)?)$/iu,
  // A log message on the terminal, with or without its number and time.
  /^(?:\d+: )?(?:[*.]?[A-Z][a-z]{2} [\w :.+-]+: )?%[A-Z\d_]+(?:-[A-Z\d_]+)?-\d-[A-Z\d_]+:/u,
  /^(?:Copy completed successfully|Destination filename \[|Compressed configuration from )/u,
  /^(?:do\s+)?clear\s.*\s(?:soft|in|out)$/iu,
  /^(?:Enter configuration commands|Building Configuration|\[OK\]$|(?:Integrated c|C)onfiguration saved|Note: )/u,
];
/** Rows of a terminal that leave the meaning of the text unclear. */
const REMNANTS = [
  { start: /^-+ ?More ?--/u, problem: "a pager's prompt hides the line's indentation; remove it and indent the line" },
  {
    start: /^% ?(?:Invalid input|Incomplete command|Ambiguous command)/u,
    problem: "the device rejected the command above this message; remove both",
  },
];
/** Later in a text, this may be a setting. */
const LOGIN = /^en(?:able)?$/u;

/** Without colours, the remnants of a pager, and the header of a terminal's log. */
function withoutCapture(text: string): string {
  return text.replace(PAGER, "").replace(COLOUR, "").replace(LOG_HEADER, "").replace(CONTROL_Z, "end");
}

/** Throws CliTextError. */
export function typedText(text: string, dialect: Dialect): TypedText {
  checkTextLimit(text);
  const rows = withoutCapture(text.replace(/^\uFEFF/u, "")).split(/\r{0,2}\n|\r/u);
  if (hasOwnLayout(dialect)) return printedText(rows, dialect);
  const kept = [...rows];
  const dropped: number[] = [];
  const topRows = new Set(rows.flatMap((row, at) => (TOP_PROMPT.test(row) ? at + 1 : [])));
  // On some platforms, the prompt of configuration mode names no mode either.
  const promptsNameModes = dialect.isComplete || topRows.size > 0;
  // Only a first split tells the lines from the rows of text blocks. In an unknown block, `quit` may be a line.
  const top = splitLines(rows.join("\n"), dialect);
  // A dialect ignores a prompt without a command, which also ends an output.
  const output = outputRows(splitLines(rows.join("\n"), { ignore: [], blocks: dialect.blocks }));
  for (const number of output) kept[number - 1] = "";
  for (const line of dialect.isComplete ? everyLine(top) : top) {
    const at = line.number - 1;
    const row = rows[at]?.replace(PROMPT, "") ?? "";
    const command = row.trim();
    const isExec = promptsNameModes && EXEC_PROMPT.test(line.text) && !EXIT.test(command);
    const isSession = isExec || output.has(line.number) || isSessionCommand(command, line === top[0]);
    if (isSession) dropped.push(line.number);
    rows[at] = row;
    kept[at] = isSession || EXIT.test(command) ? "" : row;
  }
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
  const looksPrinted = isIndented && hasHeader && hasEnd && dropped.length === 0;
  refuseRemnants(lines);
  if (!looksPrinted) refuseControls(lines, rows);
  return { lines, gaps, dropped, topRows, isIndented, looksPrinted };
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
  return { lines, gaps: new Map(), dropped: [], topRows: new Set(), isIndented: true, looksPrinted: true };
}

function isSessionCommand(command: string, isFirst: boolean): boolean {
  return SESSION_ROWS.some((each) => each.test(command)) || (isFirst && LOGIN.test(command));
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
  return {
    exits: exits.map((row) => row.trim().toLowerCase().replace(/^ex$/u, "exit")),
    hasOuterExit: exits.some((row) => row.search(/\S/u) < next.search(/\S/u)),
    hasComment: rows.some((row) => !EXIT.test(row.trim()) && isComment(row)),
  };
}

/** In the order of the text. */
export function everyLine<L extends { readonly children: readonly L[] }>(lines: readonly L[]): readonly L[] {
  return lines.flatMap((line) => [line, ...everyLine(line.children)]);
}
