import type { OutputForm, Terminal } from "./terminal.ts";
import { visibleText } from "../../../model/visible-text.ts";

/** Progress on standard error: one live line on a terminal, a line per change elsewhere, nothing under `--json`. */
export interface Progress {
  show(text: string): void;
  /** Prints a permanent line, once per text. Numbers in the text are ignored when comparing. */
  notice(text: string): void;
  /** As `show`, but the whole line stays on a terminal. */
  keep(text: string): void;
  /** Erases the live line. */
  clear(): void;
}

const ERASE_LINE = { before: "\r\u001b[2K" };
const LIVE_WIDTH = 78;

export function createProgress(terminal: Terminal, form: OutputForm): Progress {
  let shown: string | undefined;
  let live = false;
  const printed = new Set<string>();
  return {
    show: (given) => {
      const text = visibleText(given);
      if (form === "json" || text === shown) return;
      shown = text;
      if (terminal.errIsTerminal) {
        // A line that wraps could not be erased as one.
        terminal.err(text.length > LIVE_WIDTH ? `${text.slice(0, LIVE_WIDTH - 1)}…` : text, ERASE_LINE);
        live = true;
      } else {
        terminal.err(`${text}\n`);
      }
    },
    notice: (text) => {
      const kind = text.replaceAll(/\d+/gu, "#");
      if (form === "json" || printed.has(kind)) return;
      printed.add(kind);
      if (live) terminal.err("", ERASE_LINE);
      live = false;
      shown = undefined;
      terminal.err(`${visibleText(text)}\n`);
    },
    keep: (given) => {
      const text = visibleText(given);
      if (form === "json" || text === shown) return;
      if (live) terminal.err("", ERASE_LINE);
      live = false;
      shown = text;
      terminal.err(`${text}\n`);
    },
    clear: () => {
      if (live) terminal.err("", ERASE_LINE);
      live = false;
    },
  };
}
