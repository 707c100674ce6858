/** Reads the runnable examples of a manual page. docs/development/writing.md describes the notation. */

export type Step =
  | { readonly kind: "command"; readonly command: string; readonly shown: readonly string[]; readonly line: number }
  | { readonly kind: "hidden"; readonly command: string }
  | { readonly kind: "file"; readonly name: string; readonly language: string; readonly lines: readonly string[] }
  | { readonly kind: "restart" };

export interface Session {
  /** The state of the lab before the first step. */
  readonly start: string;
  /** Arguments of `tenure simulate`. */
  readonly devices: string;
  readonly line: number;
  readonly steps: Step[];
}

const DIRECTIVE = /^<!-- (lab|run|file|restart|not run)(?:: (.*?))? -->$/su;
const DIRECTIVE_OR_BLOCK = /^<!-- .*? -->$|^```(\w*)\n(.*?)^```$/gmsu;

/** Throws for a `console` block that is neither in a lab nor marked as not run. */
export function sessionsOf(page: string): readonly Session[] {
  const sessions: Session[] = [];
  let previous: readonly string[] = [];
  for (const match of page.matchAll(DIRECTIVE_OR_BLOCK)) {
    const line = page.slice(0, match.index).split("\n").length;
    const [, directive, argument = ""] = DIRECTIVE.exec(match[0]) ?? [];
    const steps = directive === undefined ? blockSteps(match, line, previous) : directiveSteps(directive, argument);
    if (directive === "lab") {
      const [start, ...devices] = argument.split(" ");
      sessions.push({ start, devices: devices.join(" "), line, steps: [] });
    }
    if (steps.length > 0 && sessions.length === 0)
      throw new Error(`line ${line}: put <!-- lab: STATE --> or <!-- not run: REASON --> before this example`);
    sessions.at(-1)?.steps.push(...steps);
    previous = [directive, argument];
  }
  return sessions;
}

function directiveSteps(directive: string, argument: string): readonly Step[] {
  if (directive === "run") return [{ kind: "hidden", command: argument }];
  return directive === "restart" ? [{ kind: "restart" }] : [];
}

function blockSteps(block: RegExpExecArray, line: number, [directive, name]: readonly string[]): readonly Step[] {
  const [, language, body = ""] = block;
  const lines = body.split("\n").slice(0, -1);
  if (directive === "file") return [{ kind: "file", name, language, lines }];
  return language === "console" && directive !== "not run" ? commandsOf(lines, line + 1) : [];
}

/** A command's `line` is that of its first line of output. */
function commandsOf(lines: readonly string[], firstLine: number): readonly Step[] {
  const commands = [];
  for (const [index, text] of lines.entries()) {
    const last = commands.at(-1);
    const line = firstLine + index + 1;
    if (last?.command.endsWith("\\")) Object.assign(last, { command: `${last.command}\n${text}`, line });
    else if (text.startsWith("$ ")) commands.push({ kind: "command", command: text.slice(2), shown: [], line });
    else if (last === undefined) throw new Error(`line ${firstLine}: a console block starts with "$ "`);
    else last.shown.push(text);
  }
  return commands;
}

/** A test has no terminal, so `tenure approve` gets the printed digest in place of the answer "y". */
export function withDigest(command: string): string {
  return command.replace(/\bapprove (?:PLAN|p-[a-z0-9]{8})\b(?!.*--digest)/gu, "$& --digest DIGEST");
}
