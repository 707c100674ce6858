/** The answer to `tenure exec`, in the terminal and the console. */
import { counted } from "./value-text.ts";

const TAB_WIDTH = 8;

export function omittedText(lines: number): string {
  return `The answer is too long, and lacks its last ${counted(lines, "line")}. Narrow it with | include or | begin.`;
}

/** With the spaces that a terminal would show. */
export function withoutTabs(text: string): string {
  return text.replace(/([^\t\n]*)(\t?)/gu, (_, cell: string, tab: string) =>
    tab === "" ? cell : cell + " ".repeat(TAB_WIDTH - (cell.length % TAB_WIDTH)),
  );
}
