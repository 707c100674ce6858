/**
 * A safe order for changing a list in use: add the new entries from the top, then remove the old ones from the bottom.
 * The first match of a packet is then always its first match in the old list or in the new one.
 *
 * An old entry must go earlier if a new one needs its number or repeats its rule. A stand-in does its work meanwhile.
 * If a `deny` can have none, the permits that its packets would reach are removed before it, so that the gap only blocks:
 *
 *     With a stand-in                      Without one
 *     9 deny tcp any any eq 23 log         no 2
 *     no 10                                no 1
 *     10 deny tcp any any range 21 23      1 deny tcp any any range 21 23
 *     no 9                                 2 permit tcp any any
 */
import { type ListEntry, type Numbering, isFilter } from "../../../codec/cli/lists/entries.ts";
import type { Aligned } from "./align-entries.ts";
import { blockingRanges, isHost } from "./host-order.ts";
import { mayOverlap, packetsOf } from "./packets.ts";
import { type StandIn, standInsFor } from "./stand-ins.ts";

export interface EntryMove {
  readonly action: "add" | "remove";
  readonly entry: ListEntry;
  /** The list may now deny what both versions permit, or permit what both deny. */
  readonly gap?: "blocks" | "leaks" | undefined;
}

/** A list with neither `twin` nor `guard` gets no temporary changes. */
export interface ListTraits {
  /** A last word that makes a rule another entry with the same packets. */
  readonly twin: string | undefined;
  /** A `deny` that keeps the list from being empty, which would permit everything. */
  readonly guard: string | undefined;
  /** A range must be removed before one of its hosts is added below it. */
  readonly hashesHosts: boolean;
}

export function entryMoves(numbering: Numbering, aligned: Aligned, traits: ListTraits): readonly EntryMove[] {
  return new EntryOrder(numbering, aligned, traits).moves();
}

class EntryOrder {
  readonly #numbering: Numbering;
  readonly #aligned: Aligned;
  readonly #traits: ListTraits;
  readonly #added: readonly ListEntry[];
  readonly #removed: ReadonlySet<ListEntry>;
  readonly #taken: Set<number | string>;
  readonly #temporary: ListEntry[] = [];
  /** The old and the temporary entries, by number. */
  readonly #present: Map<number, ListEntry>;
  /** The denies that go early without a stand-in. */
  readonly #lifted: ListEntry[] = [];

  constructor(numbering: Numbering, aligned: Aligned, traits: ListTraits) {
    const { old, goal } = aligned;
    this.#numbering = numbering;
    this.#aligned = aligned;
    this.#traits = traits;
    this.#added = missingFrom(old, goal);
    this.#removed = new Set(missingFrom(goal, old));
    this.#taken = new Set([...old, ...goal].flatMap(claimsOf));
    this.#present = new Map(old.map((entry) => [entry.seq, entry]));
  }

  moves(): readonly EntryMove[] {
    const early = this.#guarded(this.#earlyMoves());
    const gone = new Set(early.flatMap(({ action, entry }) => (action === "remove" ? entry : [])));
    const withdrawn = [...gone].filter((entry) => !this.#removed.has(entry));
    const added = [...this.#added, ...withdrawn].sort((a, b) => a.seq - b.seq);
    const late = [...this.#removed, ...this.#temporary].filter((entry) => !gone.has(entry));
    late.sort((a, b) => b.seq - a.seq);
    return [...early, ...added.map(adding), ...late.map((entry) => removing(entry))];
  }

  /** Decided from the top, and made from the bottom. */
  #earlyMoves(): readonly EntryMove[] {
    const needed = new Set(this.#added.flatMap(claimsOf));
    const blocking = new Set(this.#traits.hashesHosts ? blockingRanges([...this.#removed], this.#added) : []);
    const isInTheWay = (entry: ListEntry): boolean =>
      this.#removed.has(entry) && (blocking.has(entry) || claimsOf(entry).some((each) => needed.has(each)));
    const leaking = new Set<ListEntry>();
    const groups = this.#aligned.old.map((entry) => {
      const deny = this.#lifted.find((each) => this.#wouldLeak(each, entry));
      if (deny !== undefined && this.#canWithdraw(entry)) return [this.#withdrawal(entry)];
      if (deny !== undefined) leaking.add(deny);
      return isInTheWay(entry) ? this.#replacement(entry) : [];
    });
    const moves = groups.reverse().flat();
    return moves.map((move) => (leaking.has(move.entry) ? removing(move.entry, "leaks") : move));
  }

  #replacement(entry: ListEntry): readonly EntryMove[] {
    if (!isFilter(entry) || !this.#isMissed(entry)) return [removing(entry)];
    const standIn = this.#standInFor(entry);
    if (standIn !== undefined) return [...standIn.entries.map(adding), removing(entry, standIn.isWider && "blocks")];
    if (isDeny(entry)) this.#lifted.push(entry);
    return [removing(entry, isDeny(entry) ? undefined : "blocks")];
  }

  #withdrawal(permit: ListEntry): EntryMove {
    return removing(permit, !this.#removed.has(permit) || this.#isMissed(permit) ? "blocks" : undefined);
  }

  /** A kept permit must get its place back, which a remark without a number cannot. */
  #canWithdraw(permit: ListEntry): boolean {
    const { shows, edits } = this.#numbering;
    const canReturn = edits === "insert" && (shows !== "none" || permit.remarks.length === 0);
    return this.#takesDetours() && (this.#removed.has(permit) || canReturn);
  }

  #takesDetours(): boolean {
    return (this.#traits.twin ?? this.#traits.guard) !== undefined;
  }

  /** Without the deny, the entry below it may permit packets that the new list denies too. */
  #wouldLeak(deny: ListEntry, below: ListEntry): boolean {
    if (isDeny(below) || !overlaps(deny, below)) return false;
    return (
      this.#removed.has(below) ||
      this.#added.some((each) => each.seq < below.seq && isDeny(each) && overlaps(each, deny) && overlaps(each, below))
    );
  }

  /** Some of its packets wait for a new entry with its action, or would reach an old one with the other action. */
  #isMissed(entry: ListEntry): boolean {
    const agrees = (other: ListEntry): boolean => isDeny(other) === isDeny(entry);
    return (
      this.#added.some((each) => agrees(each) && overlaps(entry, each)) ||
      [...this.#removed].some((each) => each.seq > entry.seq && !agrees(each) && overlaps(entry, each))
    );
  }

  /** Keeps an entry in a list that the moves would empty. */
  #guarded(moves: readonly EntryMove[]): readonly EntryMove[] {
    const { old, goal } = this.#aligned;
    const filters = old.filter(isFilter);
    const [first] = filters;
    const removals = moves.filter(({ entry }) => isFilter(entry));
    if (first === undefined || this.#temporary.length > 0 || removals.length < filters.length) return moves;
    const { guard } = this.#traits;
    const last = old.at(-1)?.seq ?? 0;
    const ends = [last + 2, Math.max(last, goal.at(-1)?.seq ?? 0) + 2];
    const guards = guard === undefined ? [] : ends.map((seq) => ({ entries: [{ seq, rule: guard, remarks: [] }] }));
    const standIn = this.#reserve(guards) ?? this.#standInFor(first);
    if (standIn !== undefined) return [...standIn.entries.map(adding), ...moves];
    return moves.map((move) => (move.entry === first ? removing(first, "leaks") : move));
  }

  #standInFor(entry: ListEntry): StandIn | undefined {
    if (!this.#takesDetours() || this.#numbering.edits !== "insert") return undefined;
    const { twin } = this.#traits;
    const beside = standInsFor(entry, twin);
    const [other] = twin === undefined ? [] : (beside[0]?.entries ?? []);
    return this.#reserve(beside) ?? (other && this.#reserve(this.#fartherAway({ ...other, seq: entry.seq })));
  }

  /** At the nearest free numbers above and below. It may pass each entry whose order to it decides no packet. */
  #fartherAway(twin: ListEntry): readonly StandIn[] {
    const mayPass = (other: ListEntry | undefined): boolean =>
      other === undefined || isDeny(other) === isDeny(twin) || !overlaps(twin, other);
    return [-1, 1].flatMap((step) => {
      let seq = twin.seq + step;
      while (this.#taken.has(seq) && mayPass(this.#present.get(seq))) seq += step;
      return seq > 0 && !this.#taken.has(seq) ? { entries: [{ ...twin, seq }] } : [];
    });
  }

  /** The first one that the device accepts beside all other entries. */
  #reserve(candidates: readonly StandIn[]): StandIn | undefined {
    const isFree = ({ entries }: StandIn): boolean => entries.flatMap(claimsOf).every((each) => !this.#taken.has(each));
    const found = candidates.find((each) => isFree(each) && !this.#blocksHost(each));
    for (const entry of found?.entries ?? []) {
      this.#temporary.push(entry);
      this.#present.set(entry.seq, entry);
      for (const claim of claimsOf(entry)) this.#taken.add(claim);
    }
    return found;
  }

  #blocksHost({ entries }: StandIn): boolean {
    if (!this.#traits.hashesHosts) return false;
    return entries.some(isHost) || blockingRanges(entries, this.#added).length > 0;
  }
}

function adding(entry: ListEntry): EntryMove {
  return { action: "add", entry };
}

function removing(entry: ListEntry, gap?: EntryMove["gap"]): EntryMove {
  return { action: "remove", entry, gap };
}

export function missingFrom(others: readonly ListEntry[], entries: readonly ListEntry[]): readonly ListEntry[] {
  const rules = new Map(others.map(({ seq, rule }) => [seq, rule]));
  return entries.filter(({ seq, rule }) => rules.get(seq) !== rule);
}

/** No two entries of a list can share a number or a rule. */
function claimsOf(entry: ListEntry): readonly (number | string)[] {
  return isFilter(entry) ? [entry.seq, entry.rule] : [entry.seq];
}

function isDeny({ rule }: ListEntry): boolean {
  return rule.startsWith("deny");
}

function overlaps(one: ListEntry, other: ListEntry): boolean {
  return isFilter(one) && isFilter(other) && mayOverlap(packetsOf(one.rule), packetsOf(other.rule));
}
