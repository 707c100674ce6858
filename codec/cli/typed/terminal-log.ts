/** Separates the configuration commands of a text from its prompts, its other commands and the device's output. */
import { getOrCreate } from "../../../model/grouped.ts";
import type { Dialect } from "../dialect.ts";
import type { Pattern } from "../pattern.ts";
import { keywordsIn } from "../predict/forms.ts";
import { isIgnoredRow, lastRowOf, printable } from "../split-lines.ts";
import { type Prompt, checkOneHost, isTopMode, promptOf } from "./prompts.ts";

export interface Log {
  /** Without prompts, and indented by their modes. The rows that configure nothing are empty. */
  readonly rows: readonly string[];
  /** The numbers of the rows that belong to a session and configure nothing. */
  readonly dropped: readonly number[];
  /** The numbers of the other rows that configure nothing: commands that act at once, such as `do clear`. */
  readonly actions: readonly number[];
  /** The numbers of the rows that leave a mode. Entering configuration mode counts as `end`. */
  readonly exits: ReadonlySet<number>;
  readonly prompted: ReadonlyMap<number, PromptedMode>;
}

/** The mode in which a command was typed. */
export interface PromptedMode {
  readonly isTop: boolean;
  /** The next prompt shows another. */
  readonly isLeft: boolean;
}

/** A row that is not empty, and not in the body of a text block. */
interface Row {
  readonly number: number;
  readonly prompt: Prompt | undefined;
  readonly command: string;
  /** No earlier row is indented less. */
  readonly isOuter: boolean;
  /** The number of the last row of its text block. */
  readonly last: number;
}

/** A prompt with its command, and the rows up to the next prompt. The rows before the first prompt have no `head`. */
interface Turn {
  readonly head: Row | undefined;
  readonly rest: Row[];
}

type Role = "configuration" | "exit" | "start" | "session" | "action" | "output";

export const EXIT = /^(?:end|ex|exit?|quit|exit-[a-z\d-]+)$/iu;
const CONFIGURE = /^conf(?:i|ig|igu|igur|igure)?(?:\s+t[erminal]*|\s+sess(?:ion)?(?:\s+\S+)?)?$/iu;
const SAVE = /^(?:do\s+)?(?:wr(?:i|it|ite)?(?:\s+(?:m[emory]*|file|integrated))?|copy\s+run\S*\s+start\S*)$/iu;
const SHOW = /^(?:do\s+)?(?:sh|sho|show)\s/iu;
const SHOW_CONFIGURATION = /^(?:do\s+)?(?:sh|sho|show)\s+(?:ru|star|conf|active|session-c|derived)/iu;
/** A script in a configuration may have `do` too, and some platforms print settings that start with `clear`. */
const ACTION = /^(?:do(?:-exec)?\s|clear\s+(?:ip(?:v6)?\s+)?(?:bgp|ospf|isis|arp|counters)\b)/iu;
const INDENTED_COMMAND = /^do\s+(?:sh|cle|wr|cop|ter|ping|trace|deb|undeb|reload|bash)/iu;
const SCRIPT_END = /^\s+(?:EOF|\})\s*$/u;
const LONGEST_SCRIPT = 500;
const SESSION_ROWS = [
  SHOW,
  /^(?:do\s+)?term(?:inal)?\s+len(?:gth)?\s/iu,
  /^commit(?:\s+timer\s+[\d:]+)?$/iu,
  // A log message on the terminal, with or without its number and time.
  /^(?:\d+: )?(?:[*.]?[A-Z][a-z]{2} [\w :.+-]+: )?%[A-Z\d_]+(?:-[A-Z\d_]+)?-\d-[A-Z\d_]+:/u,
  /^(?:Copy completed successfully|Destination filename \[|Compressed configuration from )/u,
  /^(?:do\s+)?clear\s.*\s(?:soft|in|out)$/iu,
  /^(?:Enter configuration commands|Building Configuration|\[OK\]$|(?:Integrated c|C)onfiguration saved|Note: )/u,
];
const FENCE = /^(?:```|~~~)[\w-]*$/u;
const LOGIN =
  /^(?:login as:|Username:|Using username |User Access Verification|Last login:|Password:$|\S+@\S+ [Pp]assword:)/u;
/** Later in a text, this may be a setting. */
const ENABLE = /^en(?:able)?$/u;
const INDENTED_BANNER = /^\s+(?=banner (?:motd|login|exec|incoming)\b)/u;
const BANNER_REQUEST = /^Enter TEXT message\./u;
/** A log without exits may have any number of modes. */
const DEEPEST_MODE = 8;

/** Throws CliTextError. */
export function readLog(original: readonly string[], dialect: Dialect): Log {
  const rows = original.map((row) => printable(row).replace(INDENTED_BANNER, ""));
  const turns = turnsOf(rows, dialect);
  const roles = rolesOf(turns, dialect);
  const isIgnored = ({ number, command }: Row): boolean =>
    command === "" || command === "!" || isIgnoredRow(dialect, original[number - 1]?.trimEnd() ?? "");
  const withRole = (...wanted: readonly Role[]): readonly number[] =>
    [...roles].flatMap(([row, role]) => (wanted.includes(role) && !isIgnored(row) ? row.number : []));
  if (turns.length > 1)
    checkOneHost(
      Array.from(roles, ([row, role]) => ({ ...row, isLoaded: role === "configuration" && !isIgnored(row) })),
    );
  const heads = turns.flatMap(({ head }) => head ?? []);
  for (const [head, indent] of indentsOf(heads)) rows[head.number - 1] = indent + head.command;
  for (const [row, role] of roles) {
    // The prompt above a device's output is its header.
    const isHeader = role === "session" && row.prompt?.mode === undefined && row.command !== "" && isIgnored(row);
    if (role !== "configuration" && role !== "exit") rows.fill("", row.number - 1, row.last);
    if (isHeader) rows[row.number - 1] = original[row.number - 1] ?? "";
    if (role === "start") rows[row.number - 1] = "end";
  }
  const dropped = withRole("start", "session", "output");
  const exits = new Set(
    [...roles].flatMap(([{ number }, role]) => (role === "exit" || role === "start" ? number : [])),
  );
  return { rows, dropped, exits, actions: withRole("action"), prompted: promptedModes(heads) };
}

/** Removes the prompts from `rows`, and the device's request for a text from that text. */
function turnsOf(rows: string[], dialect: Dialect): readonly Turn[] {
  const lacksHosts = rows.some((row) => promptOf(row)?.host === "");
  const turns: Turn[] = [{ head: undefined, rest: [] }];
  let margin = Infinity;
  for (let at = 0; at < rows.length; at += 1) {
    const row = rows[at] ?? "";
    const indent = row.search(/\S/u);
    if (indent < 0) continue;
    const found = promptOf(row, lacksHosts);
    const isOuter = indent <= margin || dialect.isComplete || found?.mode !== undefined;
    const prompt = isOuter ? found : undefined;
    margin = prompt === undefined ? Math.min(margin, indent) : Infinity;
    const isRequested = prompt !== undefined && BANNER_REQUEST.test(rows[at + 1] ?? "");
    if (isRequested) rows.splice(at + 1, 1);
    if (prompt !== undefined) rows[at] = prompt.typed;
    if (isHashComment(rows, at, dialect)) rows[at] = "!";
    const last = lastRowOf(rows, at, dialect, isOuter);
    if (isRequested) rows.splice(last + 1, 0, "");
    const own: Row = { number: at + 1, prompt, command: rows[at]?.trim() ?? "", isOuter, last: last + 1 };
    if (prompt === undefined) turns.at(-1)?.rest.push(own);
    else turns.push({ head: own, rest: [] });
    at = last;
  }
  return turns;
}

/** A device skips such a row, except in a script that it stores. A platform without patterns may print one as a setting. */
function isHashComment(rows: readonly string[], at: number, { root }: Dialect): boolean {
  if (root.children.size <= 1 || !/^\s*#/u.test(rows[at] ?? "")) return false;
  const end = rows.slice(at, at + LONGEST_SCRIPT).find((row) => /^\S/u.test(row) || SCRIPT_END.test(row));
  return !SCRIPT_END.test(end ?? "");
}

/** In the order of the text. */
function rolesOf(turns: readonly Turn[], dialect: Dialect): ReadonlyMap<Row, Role> {
  const inModes = turns.flatMap(({ head }) => (head?.prompt?.mode === undefined ? [] : head));
  const isChange = inModes.some((row) => !/^!?$/u.test(row.command) && roleOf(row) === "configuration");
  // On some platforms, the prompt of configuration mode names no mode either.
  const namesModes = dialect.isComplete || inModes.length > 0;
  const roles = new Map<Row, Role>();
  for (const [at, turn] of turns.entries()) {
    const { head, rest } = turn;
    const next = turns[at + 1]?.head;
    const isUnfinished = asksForHelp(turn, next) || isCompleted(turn, next, dialect);
    const isExec = namesModes && head?.prompt?.mode === undefined;
    const role = head && (isUnfinished ? "session" : headRole(head, isExec));
    if (head !== undefined && role !== undefined) roles.set(head, role);
    let isOutput = isUnfinished || hasOutput(head?.command ?? "", role, { isChange, isLast: next === undefined });
    for (const row of rest) {
      isOutput ||= next !== undefined && row.isOuter && LOGIN.test(row.command);
      roles.set(row, isOutput ? "output" : roleOf(row, roles.size === 0));
    }
  }
  return roles;
}

function headRole(head: Row, isExec: boolean): Role {
  const role = roleOf(head, head.prompt?.mode === undefined);
  return isExec && role !== "start" && role !== "exit" ? "session" : role;
}

/** In a block, a dialect may lack the pattern of a setting such as `terminal length`. */
function roleOf({ command, isOuter }: Row, isFirst = false): Role {
  if (CONFIGURE.test(command) && (isOuter || /\s/u.test(command))) return "start";
  // An indented `quit` ends a certificate.
  if (EXIT.test(command)) return isOuter || command !== "quit" ? "exit" : "configuration";
  if (SAVE.test(command) || FENCE.test(command) || (isFirst && ENABLE.test(command))) return "session";
  if (!isOuter && !INDENTED_COMMAND.test(command)) return "configuration";
  if (SESSION_ROWS.some((each) => each.test(command))) return "session";
  return ACTION.test(command) ? "action" : "configuration";
}

/** The output of `show running-config` is loaded only if the log changes nothing. People append lines to a last prompt. */
function hasOutput(command: string, role: Role | undefined, log: Record<"isChange" | "isLast", boolean>): boolean {
  if (SHOW.test(command)) return log.isChange || (!log.isLast && !SHOW_CONFIGURATION.test(command));
  return log.isChange && !log.isLast && command !== "" && (role === "session" || role === "action");
}

/** After the help, the device prints the unfinished command again. */
function asksForHelp({ head, rest }: Turn, next: Row | undefined): boolean {
  if (head?.command.endsWith("?") !== true) return false;
  return rest.length > 0 || next?.command.startsWith(head.command.slice(0, -1).trim()) === true;
}

/** After the tab key, the device prints the command again with its last keyword in full. */
function isCompleted({ head, rest }: Turn, next: Row | undefined, { root }: Dialect): boolean {
  if (head === undefined || next === undefined || rest.length > 0) return false;
  if (head.prompt?.mode !== next.prompt?.mode || !next.command.startsWith(head.command)) return false;
  const start = /[a-z][\w-]*$/iu.exec(head.command)?.[0];
  const end = /^\S+/u.exec(next.command.slice(head.command.length))?.[0];
  if (start === undefined || end === undefined) return false;
  return getOrCreate(dialectKeywords, root, () => new Set(keywordsBelow(root))).has(start + end);
}

const dialectKeywords = new WeakMap<Pattern, ReadonlySet<string>>();

function keywordsBelow({ tokens, children }: Pattern): readonly string[] {
  const own = tokens.flatMap((token) => (typeof token === "string" ? token : keywordsIn(token.accepts)));
  return [...own, ...[...children.values()].flatMap(keywordsBelow)];
}

/** A command after which the prompt shows a new mode has opened a block, even if it has no pattern. */
function indentsOf(heads: readonly Row[]): ReadonlyMap<Row, string> {
  const indents = new Map<Row, string>();
  let modes: readonly string[] = [];
  for (const head of heads) {
    const mode = head.prompt?.mode;
    if (mode === undefined || isTopMode(mode) === true) modes = [];
    else if (modes.includes(mode)) modes = modes.slice(0, modes.indexOf(mode) + 1);
    else modes = [...modes.slice(0, DEEPEST_MODE), mode];
    if (mode !== undefined && isTopMode(mode) !== undefined) indents.set(head, " ".repeat(modes.length));
  }
  return indents;
}

function promptedModes(heads: readonly Row[]): ReadonlyMap<number, PromptedMode> {
  const prompted = new Map<number, PromptedMode>();
  for (const [at, { number, prompt }] of heads.entries()) {
    const isTop = prompt?.mode === undefined ? undefined : isTopMode(prompt.mode);
    const next = heads[at + 1]?.prompt ?? prompt;
    if (isTop !== undefined) prompted.set(number, { isTop, isLeft: next?.mode !== prompt?.mode });
  }
  return prompted;
}
