/**
 * A list that prints its hosts first and hides its numbers does not show where the hosts are among the ranges. So after a
 * renumbering, only the start, the end, and the places below all hosts have known numbers. Without the others, new hosts
 * go to the start, and ranges are appended. From `host, A, C` to `host, A, B, C`:
 *
 *     append the halves of C, remove C        the list still works as before
 *     append B and C, remove the halves
 */
import { type ListEntry, type Numbering, STEP } from "../../../codec/cli/lists/entries.ts";
import { type Aligned, entryText } from "./align-entries.ts";
import { type EntryMove, type ListTraits, entryMoves } from "./entry-order.ts";
import { blockingRanges, isHost } from "./host-order.ts";
import { covers, packetsOf } from "./packets.ts";
import { halvesOf } from "./stand-ins.ts";

export interface Route {
  readonly aligned: Aligned;
  readonly moves: readonly EntryMove[];
}

export function needsUnsureNumber({ aligned: { old, step }, moves }: Route): boolean {
  const hosts = old.filter(isHost);
  // A device that prints a host below a range shows the real order.
  if (!old.slice(0, hosts.length).every(isHost)) return false;
  const ranges = old.slice(hosts.length).map(({ seq, rule }) => ({ seq, packets: packetsOf(rule) }));
  // A host is above the first range that contains it.
  const lowestPlaces = hosts.map(({ rule }) => {
    const host = packetsOf(rule);
    const range = ranges.find(({ packets }) => covers(packets, host));
    return range === undefined ? old.length * step : range.seq - step;
  });
  const lowest = Math.max(0, ...lowestPlaces);
  return moves.some(({ action, entry }) => action === "add" && entry.seq > step && entry.seq < lowest);
}

export function routeByEnds(
  numbering: Numbering,
  from: readonly ListEntry[],
  to: readonly ListEntry[],
  traits: ListTraits,
): Route {
  const kept = keptTexts(from, to);
  const added = to.filter((entry) => !kept.has(entryText(entry)));
  const first = added.filter((entry) => isHost(entry) && entry.remarks.length === 0);
  const appended = added.filter((entry) => !first.includes(entry));
  const step = STEP * Math.ceil((first.length + 1) / STEP);
  const old = numbered(from, 0, step);
  const halved = withHalvedEnd(old, appended);
  const goal = [
    ...numbered(first, 0, 1),
    ...old.filter((entry) => kept.has(entryText(entry))),
    ...numbered(appended, Math.max(lastNumber(old), lastNumber(halved)), STEP),
  ];
  const movesBetween = (start: readonly ListEntry[], end: readonly ListEntry[]): readonly EntryMove[] =>
    entryMoves({ ...numbering, edits: "remove" }, { old: start, goal: end, step }, traits);
  return { aligned: { old, goal, step }, moves: [...movesBetween(old, halved), ...movesBetween(halved, goal)] };
}

/** The hosts that both versions have, and the ranges down to the first that is new or moves. */
function keptTexts(from: readonly ListEntry[], to: readonly ListEntry[]): ReadonlySet<string> {
  const rules = new Set(to.map(({ rule }) => rule));
  const present = from.filter((entry) => !isHost(entry) && rules.has(entry.rule)).map(entryText);
  const oldHosts = new Set(from.filter(isHost).map(entryText));
  const hosts = to.map(entryText).filter((text) => oldHosts.has(text));
  // A new host with remarks must be appended like a range.
  const placed = to.filter((entry) => !isHost(entry) || (entry.remarks.length > 0 && !oldHosts.has(entryText(entry))));
  const wanted = placed.map(entryText);
  const end = wanted.findIndex((text, at) => text !== present[at]);
  return new Set([...hosts, ...wanted.slice(0, end < 0 ? undefined : end)]);
}

/** The same list without the ranges that will be appended again. Unchanged if the device would refuse their halves. */
function withHalvedEnd(old: readonly ListEntry[], appended: readonly ListEntry[]): readonly ListEntry[] {
  const start = old.findIndex((entry) => !isHost(entry) && appended.some(({ rule }) => rule === entry.rule));
  if (start < 0) return old;
  const pairs = old.slice(start).map(({ rule }) => halvesOf(rule));
  const halves = pairs.flat().map((rule) => ({ seq: 0, rule, remarks: [] }));
  const taken = new Set([...old, ...appended].map(({ rule }) => rule));
  const isRefused =
    halves.some((each) => isHost(each) || taken.has(each.rule)) || blockingRanges(halves, appended).length > 0;
  if (isRefused || pairs.some((pair) => pair.length === 0)) return old;
  return [...old.slice(0, start), ...numbered(halves, lastNumber(old), STEP)];
}

function numbered(entries: readonly ListEntry[], after: number, step: number): readonly ListEntry[] {
  return entries.map((entry, at) => ({ ...entry, seq: after + (at + 1) * step }));
}

function lastNumber(entries: readonly ListEntry[]): number {
  return entries.at(-1)?.seq ?? 0;
}
