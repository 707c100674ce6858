/**
 * Chooses the numbers of entries that a text gives without one. A device would count them from the start of a replaced
 * list, so one new entry would shift all others. Here they are matched with the old entries by their rules and order:
 *
 *     Old            As typed       Result
 *                    10 permit C     5 permit C
 *     10 permit A    20 permit A    10 permit A
 *     20 permit B    30 permit D    30 permit D    not 20, so that it can be added before B is removed
 */
import { countBefore } from "../../../model/binary-search.ts";
import { grouped } from "../../../model/grouped.ts";
import { longestIncreasing } from "../../../model/longest-increasing.ts";

export interface NumberedRule {
  readonly seq: number;
  readonly rule: string;
  /** The text gave no number, so any that keeps the order will do. */
  readonly isChosen?: boolean;
}

interface Row {
  readonly rule: string;
  /** Its number as typed, and the distance of that from the previous one. */
  readonly seq: number;
  readonly step: number;
}

/** Both ends are excluded. */
interface Bounds {
  readonly low: number;
  readonly high: number;
}

/** No prefix list of EOS has this number. */
const PORTABLE_END = 65_536;

/** Both lists are in the order of their numbers. As many entries as possible keep their old number. */
export function withKeptNumbers<Entry extends NumberedRule>(
  old: readonly NumberedRule[],
  typed: readonly Entry[],
): readonly Entry[] {
  const rules = new Map(typed.map(({ seq, rule }) => [seq, rule]));
  if (old.every(({ seq, rule }) => rules.get(seq) === rule)) return typed;
  const rows = typed.map(({ seq, rule }, at) => ({ seq, rule, step: seq - (typed[at - 1]?.seq ?? 0) }));
  const given = new Map(typed.flatMap(({ seq, isChosen }, at) => (isChosen === true ? [] : [[at, seq]])));
  const numbers = numbersAround(given, old, rows, { low: 0, high: Infinity });
  return typed.map((entry, at) => ({ ...entry, seq: numbers[at] ?? entry.seq }));
}

/** `fixed` has the numbers of some rows, by rising index. */
function numbersAround(
  fixed: ReadonlyMap<number, number>,
  old: readonly NumberedRule[],
  rows: readonly Row[],
  bounds: Bounds,
): readonly number[] {
  const parts: (readonly number[])[] = [];
  let { low } = bounds;
  let start = 0;
  for (const [at, seq] of fixed) {
    parts.push(numbersWithin(old, rows.slice(start, at), { low, high: seq }), [seq]);
    low = seq;
    start = at + 1;
  }
  return [...parts, numbersWithin(old, rows.slice(start), { ...bounds, low })].flat();
}

/** A rule that repeats, such as a remark, is matched only between those that do not. */
function numbersWithin(all: readonly NumberedRule[], rows: readonly Row[], bounds: Bounds): readonly number[] {
  if (rows.length === 0) return [];
  const old = all.slice(
    countBefore(all, ({ seq }) => seq <= bounds.low),
    countBefore(all, ({ seq }) => seq < bounds.high),
  );
  const oldByRule = grouped(old, ({ rule }) => rule);
  const places = grouped([...rows.keys()], (at) => rows[at]?.rule ?? "");
  const matches = [...places].flatMap(([rule, indexes]) => {
    const equals = oldByRule.get(rule) ?? [];
    const isUnique = indexes.length === 1 && equals.length === 1;
    return indexes.slice(0, equals.length).map((at, nth) => ({ at, seq: equals[nth]?.seq ?? 0, isUnique }));
  });
  const fitting = matches.filter(({ at, seq }) => seq - at > bounds.low && seq + rows.length - at <= bounds.high);
  const unique = fitting.filter(({ isUnique }) => isUnique);
  const kept = mostWithRoom(unique.length > 0 ? unique : fitting, rows.length);
  return kept.size > 0 ? numbersAround(kept, old, rows, bounds) : newNumbers(old, rows, bounds);
}

/** Two rows leave room for those between them if `seq - at` does not fall from the first to the second. */
function mostWithRoom(matches: readonly { at: number; seq: number }[], count: number): ReadonlyMap<number, number> {
  const ranks = matches.toSorted((a, b) => a.at - b.at).map(({ at, seq }) => (seq - at) * count + at);
  return new Map(longestIncreasing(ranks).map((rank) => [rank % count, Math.floor(rank / count) + (rank % count)]));
}

/** The device's own steps if they fit, or else even ones. The number of an old entry is the last resort. */
function newNumbers(old: readonly NumberedRule[], rows: readonly Row[], { low, high }: Bounds): readonly number[] {
  const taken = new Set(old.map(({ seq }) => seq));
  const isPortable = rows.every(({ seq }) => seq < PORTABLE_END) && low + rows.length < PORTABLE_END;
  const end = isPortable ? Math.min(high, PORTABLE_END) : high;
  let last = low;
  const stepped = rows.map(({ step }) => {
    do last += step;
    while (taken.has(last));
    return last;
  });
  if (last + (rows.at(-1)?.step ?? 0) <= end) return stepped;
  const inTheWay = [...taken].filter((seq) => seq < end);
  const avoided = end - low - inTheWay.length > rows.length ? inTheWay : [];
  let skipped = 0;
  return rows.map((_, at) => {
    const seq = low + Math.floor(((end - low - avoided.length) * (at + 1)) / (rows.length + 1));
    while ((avoided[skipped] ?? Infinity) <= seq + skipped) skipped += 1;
    return seq + skipped;
  });
}
