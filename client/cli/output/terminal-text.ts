/** The one place where lines become terminal output. Colour is added after escaping. */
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

export function hasColour({ outIsTerminal, environment }: Terminal): boolean {
  return outIsTerminal && (environment["NO_COLOR"] ?? "") === "" && environment["TERM"] !== "dumb";
}

/** One line of output for each, whatever it contains. */
export function linesText(lines: readonly TextLine[], { colour } = { colour: false }): string {
  return lines
    .map((line) => {
      if (typeof line === "string") return `${visibleText(line)}\n`;
      return colour ? `\u001b[${SGR[line.style]}m${visibleText(line.text)}\u001b[0m\n` : `${visibleText(line.text)}\n`;
    })
    .join("");
}

/** For text whose line breaks and tabs are meant. */
export function blockText(text: string): string {
  return text.replace(/[^\n\t]+/gu, visibleText);
}

/** XML, JSON and the like: exact in a pipe, escaped and with a final newline on a terminal. */
export function printDocument(terminal: Terminal, text: string): void {
  terminal.out(terminal.outIsTerminal ? withNewline(blockText(text)) : text);
}

export function withNewline(text: string): string {
  return text === "" || text.endsWith("\n") ? text : `${text}\n`;
}
