/** Lists whose entries are lines with a pattern that ends in `seq <number> {rule}`, such as prefix lists. */
import { appendTo } from "../../../model/grouped.ts";
import type { Pattern } from "../pattern.ts";
import { type CliState, extended, lastOf, topOf } from "../predict/state.ts";
import { type Chain, type Entry, entriesOf } from "../predict/store.ts";
import { keysIn, ownText, valueText } from "../statements.ts";
import type { NumberedRule } from "./keep-numbers.ts";

export const SEQ = "seq";
export const SEQUENCED_STEP = 5;

export interface SequencedEntry extends NumberedRule {
  /** Such as `ip prefix-list A`, whether that is a block or the start of each line. */
  readonly list: string;
  readonly chain: Chain;
}

function isSequenced({ tokens, value }: Pattern): boolean {
  return tokens.at(-3) === SEQ && value?.name === "rule";
}

export function sequencedEntry(chain: Chain): SequencedEntry | undefined {
  const line = chain.at(-1);
  if (line === undefined || !isSequenced(line.pattern)) return undefined;
  const seq = keysIn(line.node).at(-1) ?? "";
  const start = chain.map((each) => ownText(each, each === line ? "" : undefined)).join(" ");
  return { list: start.slice(0, -` ${SEQ} ${seq}`.length), seq: Number(seq), rule: valueText(line) ?? "", chain };
}

/** Whether the command that states the entry has its number. */
export function givesNumber(command: string, { seq }: SequencedEntry): boolean {
  const words = command.toLowerCase().split(/\s+/u);
  return words.some((word, at) => SEQ.startsWith(word) && Number(words[at + 1]) === seq);
}

/** Another entry of the list, in the form of this one. */
export function entryBeside(state: CliState, { chain }: SequencedEntry, { seq, rule }: NumberedRule): Chain {
  const { pattern, node } = lastOf(chain);
  return extended(state, chain.slice(0, -1), [{ pattern, keys: keysIn(node).with(-1, String(seq)), value: rule }]);
}

/** Returns a function that gives the entries of a list, by number. */
export function sequencedLists(state: CliState): (list: string) => readonly SequencedEntry[] {
  const tops = new Map<string, Entry[]>();
  const holders = new Set(
    state.top.pattern.children.values().filter(({ children }) => children.values().some(isSequenced)),
  );
  for (const top of entriesOf(topOf(state)).values()) {
    const list = holders.has(top.pattern) ? ownText(top) : sequencedEntry(top.chain)?.list;
    if (list !== undefined) appendTo(tops, list, top);
  }
  return (list) => {
    topOf(state);
    const lines = (tops.get(list) ?? []).flatMap((top) => [top, ...entriesOf(top).values()]);
    return lines.flatMap(({ chain }) => sequencedEntry(chain) ?? []).sort((a, b) => a.seq - b.seq);
  };
}
