/** Temporary entries that do the work of an ACL entry while it is removed. A device drops an exact copy. */
import type { ListEntry } from "../../../codec/cli/lists/entries.ts";
import { type Range, packetsOf } from "./packets.ts";

export interface StandIn {
  readonly entries: readonly ListEntry[];
  /** It also denies packets that the entry does not match. */
  readonly isWider?: true;
}

/** The addresses of a standard entry. */
const STANDARD = /(?<=^(?:permit|deny) +)(?:any|[\d.]+(?: [\d.]+)?)(?=(?: log)?$)/u;
const ANY: Range = { bits: 0, ignored: 2 ** 32 - 1 };

/** The best first. */
export function standInsFor(entry: ListEntry, twin: string | undefined): readonly StandIn[] {
  return twin === undefined ? otherRanges(entry) : twins(entry, twin);
}

function twins({ seq, rule }: ListEntry, word: string): readonly StandIn[] {
  if (rule.includes(` ${word}-`) || rule.includes(` ${word} `)) return [];
  return beside(seq, [rule.endsWith(` ${word}`) ? rule.slice(0, -word.length - 1) : `${rule} ${word}`]);
}

/** For a standard entry: the two halves of its range, or the smallest range around a denied host. */
function otherRanges({ seq, rule }: ListEntry): readonly StandIn[] {
  const range = rangeOf(rule);
  if (range === undefined) return [];
  if (range.ignored > 0) return beside(seq, halvesOf(rule));
  const wider = rule.startsWith("deny") ? beside(seq, [withRange(rule, { ...range, ignored: 1 })]) : [];
  return wider.map(({ entries }) => ({ entries, isWider: true }));
}

/** None unless the rule is a standard entry for several addresses. */
export function halvesOf(rule: string): readonly string[] {
  const range = rangeOf(rule);
  if (range === undefined || range.ignored === 0) return [];
  const highest = 2 ** (31 - Math.clz32(range.ignored));
  return [range.bits, range.bits | highest].map((bits) => withRange(rule, { bits, ignored: range.ignored - highest }));
}

function rangeOf(rule: string): Range | undefined {
  const addresses = STANDARD.test(rule) ? packetsOf(rule)?.source.addresses : undefined;
  return typeof addresses === "string" ? ANY : addresses;
}

function withRange(rule: string, { bits, ignored }: Range): string {
  return rule.replace(STANDARD, ignored === 0 ? dotted(bits) : `${dotted(bits & ~ignored)} ${dotted(ignored)}`);
}

/** Just above the number, or just below it. */
function beside(seq: number, rules: readonly string[]): readonly StandIn[] {
  return [seq - rules.length, seq + 1]
    .filter((first) => first > 0)
    .map((first) => ({ entries: rules.map((rule, at) => ({ seq: first + at, rule, remarks: [] })) }));
}

function dotted(bits: number): string {
  return [24, 16, 8, 0].map((shift) => (bits >>> shift) & 255).join(".");
}
