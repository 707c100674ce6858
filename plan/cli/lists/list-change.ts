/** How one rule list gets from its present lines to the desired ones. */
import { type Entries, type Numbering, isFilter, printEntries } from "../../../codec/cli/lists/entries.ts";
import { aboveBlockingRanges, alignEntries } from "./align-entries.ts";
import { type ListStep, addition, entrySteps, isAppend, remarkSteps, removal } from "./entry-commands.ts";
import { type ListTraits, entryMoves, missingFrom } from "./entry-order.ts";
import { blockingRanges, overruledHosts } from "./host-order.ts";
import { type Route, needsUnsureNumber, routeByEnds } from "./unsure-numbers.ts";

export interface ListChange {
  readonly steps: readonly ListStep[];
  /** The steps need the device's hidden numbers to have this distance. */
  readonly spacing?: number | undefined;
  /** A rule that is missing for a time, in which the list may deny too much. */
  readonly blocked?: string | undefined;
  /** The same for permitting too much. */
  readonly leaked?: string | undefined;
}

export function listChange(numbering: Numbering, from: Entries, to: Entries, traits: ListTraits): ListChange {
  const isHidden = numbering.shows === "none";
  const { aligned, moves } = routeOf(numbering, from, to, traits);
  const added = moves.flatMap(({ action, entry }) => (action === "add" ? entry : []));
  const inserts = added.some((entry) => !isAppend(aligned.old, entry));
  // A new entry would take the loose remarks for its own.
  const kept =
    (isHidden || numbering.attachesRemarks === true) && added.length > 0 ? [] : commonStart(from.loose, to.loose);
  const sweep = kept.length < from.loose.length ? sweepingSteps(numbering, from, traits) : undefined;
  return {
    steps: [
      ...(sweep ?? from.loose.slice(kept.length).map(removal)),
      ...entrySteps(numbering, aligned.old, moves),
      ...remarkSteps(numbering, aligned),
      ...to.loose.slice(sweep === undefined ? kept.length : 0).map(addition),
    ],
    spacing: isHidden && inserts ? aligned.step : undefined,
    blocked: moves.find(({ gap }) => gap === "blocks")?.entry.rule,
    leaked: moves.find(({ gap }) => gap === "leaks")?.entry.rule,
  };
}

function routeOf(numbering: Numbering, from: Entries, to: Entries, traits: ListTraits): Route {
  const hidesHosts = numbering.shows === "none" && traits.hashesHosts;
  const numbered = alignEntries(numbering, from.entries, to.entries);
  const aligned = hidesHosts ? aboveBlockingRanges(numbered) : numbered;
  const direct = { aligned, moves: entryMoves(numbering, aligned, traits) };
  return hidesHosts && needsUnsureNumber(direct) ? routeByEnds(numbering, from.entries, to.entries, traits) : direct;
}

/**
 * The negation of a loose remark may hit an equal one further up, so they are all removed at once. Where numbers are
 * hidden, an appended guard takes them, and is removed with them.
 */
function sweepingSteps(
  { shows, attachesRemarks }: Numbering,
  { entries, loose }: Entries,
  { guard }: ListTraits,
): readonly ListStep[] | undefined {
  const isRepeated = entries.some(({ remarks }) => remarks.some((each) => loose.includes(each)));
  if (!isRepeated || attachesRemarks !== true) return undefined;
  if (shows === "all") return [{ ...removal("remark"), removes: loose }];
  if (guard === undefined || entries.some(({ rule }) => rule === guard)) return undefined;
  return [addition(guard), { ...removal(guard), removes: [guard, ...loose] }];
}

export function commonStart(one: readonly string[], other: readonly string[]): readonly string[] {
  const end = one.findIndex((each, at) => each !== other[at]);
  return end < 0 ? one : one.slice(0, end);
}

/** Why no commands make the device print the `wanted` lines, which `to` was read from. */
export function listProblem(
  numbering: Numbering,
  from: Entries,
  to: Entries,
  wanted: readonly string[],
): string | undefined {
  const printed = new Set([...printEntries(numbering, to.entries), ...to.loose]);
  if (wanted.some((line) => !printed.has(line)))
    return "the device prints the sequence numbers of this list differently; edit it with tenure load";
  const known = repeatedRules(from);
  const repeated = repeatedRules(to).find((rule) => !known.includes(rule));
  return repeated && `the list would have ${JSON.stringify(repeated)} twice; remove one of the two entries`;
}

/** For a list with `%hashes-hosts`. */
export function hostProblem(numbering: Numbering, from: Entries, to: Entries): string | undefined {
  const refused = refusedHost(numbering, from, to);
  if (refused !== undefined || numbering.shows !== "none") return refused;
  const known = overruledHosts(from.entries);
  const host = overruledHosts(to.entries).find((rule) => !known.includes(rule));
  return (
    host &&
    `${JSON.stringify(host)} would never match, but the device would print and save it first; put it above the entry that covers it, or leave it out`
  );
}

/** No source shows that a host below `any` is refused. */
function refusedHost(numbering: Numbering, from: Entries, to: Entries): string | undefined {
  const { old, goal } = alignEntries(numbering, from.entries, to.entries);
  const ranges = goal.filter(({ rule }) => /\d/u.test(rule));
  const added = missingFrom(old, goal);
  const [range] = blockingRanges(ranges, added);
  const host = range && added.find((entry) => blockingRanges([range], [entry]).length > 0);
  if (range === undefined || host === undefined) return undefined;
  return `the device refuses ${JSON.stringify(host.rule)} below ${JSON.stringify(range.rule)}, which contains that host; put it above the range, or leave it out`;
}

function repeatedRules({ entries }: Entries): readonly string[] {
  const rules = entries.filter(isFilter).map(({ rule }) => rule);
  const lastIndexes = new Map(rules.map((rule, at) => [rule, at]));
  return rules.filter((rule, at) => lastIndexes.get(rule) !== at);
}
