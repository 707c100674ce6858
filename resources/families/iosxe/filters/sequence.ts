/** The numbered entries of ACLs, prefix lists and route maps. */
import type { ConfigNode } from "../../../mapping/config-node.ts";

export interface Sequenced {
  readonly sequence?: number | undefined;
}

export type Numbered<Entry> = Entry & { readonly sequence: number };

/** An entry on the device. */
export interface Present<Entry> {
  readonly node: ConfigNode;
  readonly entry: Numbered<Entry>;
}

const STEP = 10;

function meaningOf(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value === false ? undefined : value;
  const fields = Object.entries(value)
    .map(([key, each]) => [key, meaningOf(each)] as const)
    .filter(([key, each]) => key !== "sequence" && each !== undefined);
  return fields.length === 0 ? undefined : fields.sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Ignores the sequence numbers, and fields that are empty or false. */
export function isSameEntry(a: object | undefined, b: object | undefined): boolean {
  return JSON.stringify(meaningOf(a)) === JSON.stringify(meaningOf(b));
}

export function bySequence<Entry>(entries: readonly Present<Entry>[]): Present<Entry>[] {
  return [...entries].sort((a, b) => a.entry.sequence - b.entry.sequence);
}

/**
 * Entries without numbers keep the present ones if they equal the present entries. `last` is the entry that stands for
 * `otherwise`; it keeps its present number while that is the highest.
 */
export function numbered<Entry extends Sequenced>(
  entries: readonly Entry[],
  present: readonly Present<Entry>[],
  last?: Entry,
): Numbered<Entry>[] {
  const isUnchanged = entries.every((entry, index) => isSameEntry(entry, present[index]?.entry));
  const result = entries.map((entry, index) => {
    const kept = isUnchanged ? present[index]?.entry.sequence : undefined;
    return { ...entry, sequence: entry.sequence ?? kept ?? (index + 1) * STEP };
  });
  if (last === undefined) return result;
  const highest = result.at(-1)?.sequence;
  const final = present.at(-1)?.entry;
  const isKept = final !== undefined && final.sequence > (highest ?? -1) && isSameEntry(final, last);
  return [...result, { ...last, sequence: isKept ? final.sequence : (highest ?? 0) + STEP }];
}

/** The node that already means this entry, in whatever notation. */
export function presentNode<Entry extends Sequenced>(
  entry: Entry,
  present: readonly Present<Entry>[],
): ConfigNode | undefined {
  return present.find((each) => each.entry.sequence === entry.sequence && isSameEntry(each.entry, entry))?.node;
}

/** Splits off a final entry that only stands for `otherwise`. */
export function withoutFinal<Entry extends object>(entries: readonly Entry[], final: object): readonly Entry[] {
  return isSameEntry(entries.at(-1), final) && !isSameEntry(entries.at(-2), final) ? entries.slice(0, -1) : entries;
}
