import type { OutputForm, Terminal } from "./terminal.ts";
import { visibleText } from "../../../model/visible-text.ts";

/** How far long work is, on standard error: one live line on a terminal, a line for each change elsewhere, nothing under `--json`. */
export interface Progress {
  show(text: string): void;
  /** A line of its own, whole, that stays; once for each text, whatever numbers are in it. */
  tell(text: string): void;
  /** Takes the live line away, so that what follows starts on a clean one. */
  clear(): void;
}

const ERASE_LINE = "\r\u001b[2K";
const LIVE_WIDTH = 78;

export function createProgress(terminal: Terminal, form: OutputForm): Progress {
  let shown: string | undefined;
  let live = false;
  const told = new Set<string>();
  return {
    show: (given) => {
      const text = visibleText(given);
      if (form === "json" || text === shown) return;
      shown = text;
      if (terminal.errIsTerminal) {
        // A line that wraps could not be erased as one.
        terminal.err(`${ERASE_LINE}${text.length > LIVE_WIDTH ? `${text.slice(0, LIVE_WIDTH - 1)}…` : text}`);
        live = true;
      } else {
        terminal.err(`${text}\n`);
      }
    },
    tell: (text) => {
      const kind = text.replaceAll(/\d+/gu, "#");
      if (form === "json" || told.has(kind)) return;
      told.add(kind);
      if (live) terminal.err(ERASE_LINE);
      live = false;
      shown = undefined;
      terminal.err(`${visibleText(text)}\n`);
    },
    clear: () => {
      if (live) terminal.err(ERASE_LINE);
      live = false;
    },
  };
}
