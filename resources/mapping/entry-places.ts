/** Gives the entries of a filter their numbers or names, so that an edit changes only the edited entries. */
import { diffArrays } from "diff";
import { appendTo } from "../../model/grouped.ts";

export interface FilterEntry {
  readonly sequence?: number | undefined;
  readonly name?: string | undefined;
}

export interface Place<Entry, Key> {
  readonly entry: Entry;
  readonly key: Key;
  /** The present entry that it continues. Under another key, its settings must move along. */
  readonly was: Entry | undefined;
  /** `was` has the same meaning. */
  readonly isSame: boolean;
}

export interface Numbering<Entry> {
  readonly places: readonly Place<Entry, number>[];
  /** Set if entries get other numbers. */
  readonly warning: string | undefined;
  /** Set if the given numbers leave no room for an entry without one. */
  readonly refusal: string | undefined;
  /** Set if two entries are equal, in the end or during the change. IOS-XE does not store the second. */
  readonly duplicate: string | undefined;
}

export interface NumberLimits {
  readonly max?: number;
  /** Numbers of other nodes in the list, such as remarks. */
  readonly reserved?: readonly number[];
}

const STEP = 10;
/** How many removed entries are searched for the earlier form of a new one. */
const LOOKAHEAD = 20;
const LABELS = new Set(["sequence", "name", "description"]);

/** What an entry matches and does, as a string. Labels do not count, nor do fields that are undefined, false or empty. */
export function meaningOf(entry: object): string {
  return JSON.stringify([...fieldsOf(entry)].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function fieldsOf(value: object, prefix = ""): Map<string, unknown> {
  return new Map(
    Object.entries(value).flatMap(([name, each]: [string, unknown]): [string, unknown][] => {
      if (each === undefined || each === false || (prefix === "" && LABELS.has(name))) return [];
      return typeof each === "object" && each !== null
        ? [...fieldsOf(each, `${prefix}${name}.`)]
        : [[prefix + name, each]];
    }),
  );
}

/**
 * For a list that the device sorts by number. Every present entry has a `sequence`, ascending. Only a given `sequence`
 * reuses the number of another entry, so a plan deletes a moved entry before it creates it again.
 */
export function numberEntries<Entry extends FilterEntry>(
  present: readonly Entry[],
  wanted: readonly Entry[],
  { max = 4_294_967_294, reserved = [] }: NumberLimits = {},
): Numbering<Entry> {
  const matches = matchEntries(present, wanted, ({ sequence }) => sequence);
  const others = [...present, ...wanted];
  const anchors = matches.flatMap(({ entry, was, isSame }, index): Anchor[] => {
    if (entry.sequence !== undefined) return [{ index, number: entry.sequence, isGiven: true }];
    if (was?.sequence === undefined || (!isSame && passesThrough(was, entry, others))) return [];
    return [{ index, number: was.sequence, isGiven: false }];
  });
  const taken = new Set([...others.flatMap(({ sequence }) => sequence ?? []), ...reserved]);
  const end = Math.max(max, ...anchors.map(({ number }) => number)) + 1;
  const start = anchors.some(({ number }) => number === 0) ? -1 : 0;
  const kept = mostAnchors(
    [{ index: -1, number: start, isGiven: true }, ...anchors, { index: wanted.length, number: end, isGiven: true }],
    taken,
  );
  const numbers = (kept ?? []).flatMap((to, at, all) => {
    const from = all[at - 1];
    return from === undefined ? [] : [...freeNumbers(from, to, taken), to.number];
  });
  const places = matches.map((match, index) => ({ ...match, key: numbers[index] ?? (index + 1) * STEP }));
  return {
    places,
    warning: kept && moveWarning(places),
    refusal: kept ? undefined : "no sequence number is free for a new entry; give sequence on all entries, or on none",
    duplicate: duplicateIn(places, present),
  };
}

/**
 * For a list in the user's order, where a moved entry keeps its name. Every present entry has a `name` or `sequence`.
 * A new entry without either is named with a free number, between those of its neighbours if there is one.
 * An entry whose name leaves the document is not continued by a different one.
 */
export function nameEntries<Entry extends FilterEntry>(
  present: readonly Entry[],
  wanted: readonly Entry[],
  previous: readonly FilterEntry[] = [],
): Place<Entry, string>[] {
  const given = new Set(wanted.map(entryName));
  const deleted = new Set(previous.flatMap(({ name }) => (name === undefined || given.has(name) ? [] : name)));
  const matches = matchEntries(present, wanted, entryName).map((match) =>
    !match.isSame && deleted.has(match.was?.name ?? "") ? { ...match, was: undefined } : match,
  );
  const names = matches.map(({ entry, was }) => {
    const before = was && entryName(was);
    return entryName(entry) ?? (given.has(before) ? undefined : before);
  });
  const numberOf = (name: string | undefined): number[] => (/^\d{1,9}$/u.test(name ?? "") ? [Number(name)] : []);
  const taken = new Set([...present.map(entryName), ...names].flatMap(numberOf));
  for (let first = names.indexOf(undefined); first !== -1; first = names.indexOf(undefined, first)) {
    const next = names.findIndex((name, index) => index > first && name !== undefined);
    const index = next === -1 ? names.length : next;
    const between = (low: number, high = Infinity): number[] =>
      freeNumbers({ index: first - 1, number: low }, { index, number: high }, taken);
    const near = between(names.slice(0, first).flatMap(numberOf).at(-1) ?? 0, names.slice(index).flatMap(numberOf)[0]);
    for (const [offset, number] of (near.length === index - first ? near : between(Math.max(...taken))).entries()) {
      names[first + offset] = String(number);
      taken.add(number);
    }
  }
  return matches.map((match, index) => ({ ...match, key: names[index] ?? "" }));
}

/** The key of an entry in a list in the user's order. */
export function entryName({ name, sequence }: FilterEntry): string | undefined {
  return name ?? (sequence === undefined ? undefined : String(sequence));
}

/** Pairs entries by a given key, else by meaning, else within a gap: by position if as many leave as enter, or by similarity. */
function matchEntries<Entry extends FilterEntry>(
  present: readonly Entry[],
  wanted: readonly Entry[],
  keyOf: (entry: Entry) => string | number | undefined,
): Omit<Place<Entry, never>, "key">[] {
  const [before, after] = [present.map(meaningOf), wanted.map(meaningOf)];
  const [keys, byKey] = [wanted.map(keyOf), new Map(present.map((entry, index) => [keyOf(entry), index]))];
  const keyless = new Set(after.filter((_, index) => keys[index] === undefined));
  // An entry that is still wanted as it is gives way to another that claims its key.
  const pairs = keys.map((key, index) => {
    const old = key === undefined ? undefined : byKey.get(key);
    return old !== undefined && (before[old] === after[index] || !keyless.has(before[old] ?? "")) ? old : undefined;
  });
  const keyed = new Set(pairs);
  const common = commonSubsequence(
    before.map((meaning, old) => (keyed.has(old) ? String(old) : meaning)),
    after.map((meaning, index) => String(pairs[index] ?? meaning)),
  );
  for (const [old, index] of common) pairs[index] = old;

  const paired = new Set(pairs);
  const left = new Map<string, number[]>();
  for (const [old, meaning] of before.entries()) if (!paired.has(old)) appendTo(left, meaning, old);
  for (const [index, meaning] of after.entries()) paired.add((pairs[index] ??= left.get(meaning)?.shift()));

  let [oldFrom, from] = [0, 0];
  for (const [oldTo, to] of [...common, [present.length, wanted.length] as const]) {
    const gone = range(oldFrom, oldTo).filter((old) => !paired.has(old));
    const added = range(from, to).filter((index) => pairs[index] === undefined && keys[index] === undefined);
    const isOneForOne = gone.length === added.length;
    for (const index of added) {
      const skipped = isOneForOne
        ? 0
        : mostSimilar(
            gone.slice(0, LOOKAHEAD).map((old) => present[old]),
            wanted[index],
          );
      pairs[index] = gone.splice(0, skipped + 1).at(-1);
    }
    [oldFrom, from] = [oldTo + 1, to + 1];
  }
  return wanted.map((entry, index) => {
    const old = pairs[index] ?? -1;
    return { entry, was: present[old], isSame: before[old] === after[index] };
  });
}

/** The index of the first entry that shares the most fields with `entry`, and more than half. Else -1. */
function mostSimilar(entries: readonly (object | undefined)[], entry: object = {}): number {
  const fields = fieldsOf(entry);
  const shares = entries.map((each = {}) => {
    const other = fieldsOf(each);
    return (
      [...fields].filter(([name, value]) => other.get(name) === value).length / Math.max(fields.size, other.size, 1)
    );
  });
  const best = Math.max(0, ...shares);
  return best > 0.5 ? shares.indexOf(best) : -1;
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, offset) => from + offset);
}

/** As pairs of indexes. Values of only one side are left out first, since the cost grows with the differences. */
function commonSubsequence(a: readonly string[], b: readonly string[]): (readonly [number, number])[] {
  const shared = (own: readonly string[], other: ReadonlySet<string>): number[] =>
    own.flatMap((value, index) => (other.has(value) ? [index] : []));
  const [inA, inB] = [shared(a, new Set(b)), shared(b, new Set(a))];
  const pairs: (readonly [number, number])[] = [];
  let [atA, atB] = [0, 0];
  for (const { added, removed, count } of diffArrays(
    inA.map((index) => a[index]),
    inB.map((index) => b[index]),
  )) {
    if (!added && !removed)
      for (const step of range(0, count)) pairs.push([inA[atA + step] ?? 0, inB[atB + step] ?? 0]);
    if (!added) atA += count;
    if (!removed) atB += count;
  }
  return pairs;
}

/** Changing the entry field by field could make it equal to another one. */
function passesThrough(from: object, to: object, entries: readonly object[]): boolean {
  const [before, after] = [fieldsOf(from), fieldsOf(to)];
  const names = new Set([...before.keys(), ...after.keys()]);
  if ([...names].filter((name) => before.get(name) !== after.get(name)).length < 2) return false;
  return entries.some((entry) => {
    if (entry === from || entry === to) return false;
    const fields = fieldsOf(entry);
    return [...names, ...fields.keys()].every((name) => [before.get(name), after.get(name)].includes(fields.get(name)));
  });
}

/** A wanted entry that has a number. */
interface Anchor {
  readonly index: number;
  readonly number: number;
  readonly isGiven?: boolean;
}

/** The most anchors that leave enough free numbers for the entries between them. Those that are given stay. */
function mostAnchors(anchors: readonly Anchor[], taken: ReadonlySet<number>): Anchor[] | undefined {
  const sorted = [...new Set([...taken, ...anchors.map(({ number }) => number)])].sort((a, b) => a - b);
  const freeBelow = new Map(sorted.map((number, rank) => [number, number - rank]));
  const fits = (from: Anchor, to: Anchor): boolean =>
    from.number < to.number &&
    (freeBelow.get(to.number) ?? 0) - (freeBelow.get(from.number) ?? 0) >= to.index - from.index - 1;
  interface Chain {
    readonly anchor: Anchor;
    length: number;
    before?: Chain;
  }
  const chains = anchors.map((anchor, at): Chain => ({ anchor, length: at === 0 ? 1 : 0 }));
  // A chain that ends at `earlier` has at most `earlier + 1` anchors.
  for (const [at, chain] of chains.entries())
    for (let earlier = at - 1; earlier >= 0 && earlier + 2 > chain.length; earlier--) {
      const before = chains[earlier];
      if (before === undefined) break;
      if (before.length > 0 && before.length >= chain.length && fits(before.anchor, chain.anchor))
        Object.assign(chain, { before, length: before.length + 1 });
      if (before.anchor.isGiven === true) break;
    }
  const kept: Anchor[] = [];
  for (let chain = chains.at(-1); chain !== undefined; chain = chain.before) kept.push(chain.anchor);
  return kept.length > 1 ? kept.reverse() : undefined;
}

/** For the entries between two anchors, evenly spread. Fewer if there is no room. */
function freeNumbers(from: Anchor, to: Anchor, taken: ReadonlySet<number>): number[] {
  const count = to.index - from.index - 1;
  const spaced = (step: number): number[] => {
    const numbers: number[] = [];
    let next = from.number + step;
    for (; numbers.length < count && next < to.number; next += step) if (!taken.has(next)) numbers.push(next);
    return numbers;
  };
  for (let step = Math.min(STEP, Math.floor((to.number - from.number) / (count + 1))); step > 1; step--) {
    const numbers = spaced(step);
    if (numbers.length === count) return numbers;
  }
  return spaced(1);
}

function moveWarning(places: readonly Place<FilterEntry, number>[]): string | undefined {
  const moves = places.flatMap(({ was, key }) =>
    was === undefined || was.sequence === key ? [] : [`${String(was.sequence)} to ${String(key)}`],
  );
  if (moves.length === 0) return undefined;
  const listed = moves.slice(0, 5).join(", ") + (moves.length > 5 ? ` and ${String(moves.length - 5)} more` : "");
  return `entries are renumbered (${listed}); the filter is incomplete between their deletion and their creation`;
}

/** A plan deletes first, and then changes entries in the text order of their numbers; a device may go by their value. */
function duplicateIn(
  places: readonly Place<FilterEntry, number>[],
  present: readonly FilterEntry[],
): string | undefined {
  const keys = new Set(places.map(({ key }) => key));
  const overwritten = new Map(
    present.flatMap((entry) => (keys.has(entry.sequence ?? -1) ? [[meaningOf(entry), entry.sequence ?? -1]] : [])),
  );
  const seen = new Map<string, Place<FilterEntry, number>>();
  const stays = ({ was, key, isSame }: Place<FilterEntry, number>): boolean => isSame && was?.sequence === key;
  for (const place of places) {
    const [meaning, { key }] = [meaningOf(place.entry), place];
    const [twin, old] = [seen.get(meaning), overwritten.get(meaning)];
    seen.set(meaning, place);
    if (twin !== undefined && !(stays(twin) && stays(place)))
      return `entry ${String(key)} equals entry ${String(twin.key)}, and the device does not store both; remove one`;
    if (!stays(place) && old !== undefined && (old > key || String(old) > String(key)))
      return (
        `entry ${String(key)} would equal the present entry ${String(old)} during the change, and the device does not ` +
        `store both; keep the present numbers, use free ones, or omit sequence`
      );
  }
  return undefined;
}
