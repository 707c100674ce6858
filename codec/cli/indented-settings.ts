/**
 * Some releases indent the rest of a block below its line with `%switches=indents`. Both forms are read as the first:
 *
 *     ip sla 1                  ip sla 1
 *      icmp-echo A               icmp-echo A
 *      frequency 5                frequency 5
 */
import { matchLine, wordsOf } from "./match-line.ts";
import type { Pattern } from "./pattern.ts";
import type { Line } from "./split-lines.ts";

export function indentsSettings(block: Pattern, text: string): boolean {
  // Top-level lines switch no prompt, and most blocks are there.
  if (block.tokens.length === 0) return false;
  return matchLine(block, wordsOf(text), { absence: "none" })?.step.pattern.has.switches === "indents";
}

export function unindented(block: Pattern, line: Line): readonly Line[] {
  if (line.children.length === 0 || !indentsSettings(block, line.text)) return [line];
  return [{ ...line, children: [] }, ...line.children];
}
