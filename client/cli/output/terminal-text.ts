/** Lines and documents as output. */
import { visibleText } from "../../../model/visible-text.ts";
import type { LineStyle, TextLine } from "../../../plan/review/review-text.ts";
import type { Terminal } from "./terminal.ts";

const SGR: Readonly<Record<LineStyle, string>> = {
  create: "32",
  update: "33",
  delete: "31",
  move: "36",
  heading: "1",
  warning: "1;33",
};

function hasColour({ outIsTerminal, environment }: Terminal): boolean {
  return outIsTerminal && (environment["NO_COLOR"] ?? "") === "" && environment["TERM"] !== "dumb";
}

/** One line of output for each, whatever it contains. */
export function linesText(lines: readonly TextLine[]): string {
  return lines.map((line) => `${visibleText(typeof line === "string" ? line : line.text)}\n`).join("");
}

export function printLines(terminal: Terminal, lines: readonly TextLine[]): void {
  if (!hasColour(terminal)) {
    terminal.out(linesText(lines));
    return;
  }
  for (const line of lines) {
    if (typeof line === "string") terminal.out(linesText([line]));
    else terminal.out(visibleText(line.text), { before: `\u001b[${SGR[line.style]}m`, after: "\u001b[0m\n" });
  }
}

/** XML, JSON and the like: exact in a pipe, with a final newline on a terminal. */
export function printDocument(terminal: Terminal, text: string): void {
  terminal.out(terminal.outIsTerminal ? withNewline(text) : text);
}

export function withNewline(text: string): string {
  return text === "" || text.endsWith("\n") ? text : `${text}\n`;
}
