/**
 * Finds which items of two lists are versions of each other: first equal ones, then those with the same identifying
 * field, then the remaining ones that follow the same item.
 *
 *     before   [{ name: a, mtu: 1 }, 10, 20]
 *     after    [{ name: z }, { name: a, mtu: 2 }, 10, 30]
 *     result   [undefined, 0, 1, 2]
 */
import { grouped } from "../../../model/grouped.ts";
import { type Data, type Field, dataKey, isMap, member } from "./document-data.ts";

/** For each item of the second list, the index of its version in the first. */
export type Pairs = readonly (number | undefined)[];

const IDENTIFYING = ["path", "name", "sequence", "id", "address", "prefix", "interface"];
/** The entry of a Native document starts with its key, which each model names in its own way. */
const KEY_NAME = /(?:^|-)(?:id|name|index|seq|sequence|number|key|address|prefix)$/u;

/**
 * Items that have different identifying fields are never paired. Neither is a new item that `rival`, another version of
 * the list, has too.
 */
export function pairItems(before: readonly Data[], after: readonly Data[], rival: readonly Data[]): Pairs {
  const common = new Set(rival.map(dataKey));
  const pairs = pairByIdentity(before, after);
  return pairByPlace(
    pairs,
    (from, to) => isAnonymous(before[from]) && isAnonymous(after[to]) && !common.has(dataKey(after[to])),
  );
}

export function isAnonymous(item: Field): boolean {
  return item !== undefined && identityOf(item) === undefined;
}

export function pairByIdentity(before: readonly Data[], after: readonly Data[]): Pairs {
  const none = after.map(() => undefined);
  return pairBy(identityOf, before, after, pairBy(dataKey, before, after, none));
}

function pairBy(
  keyOf: (item: Data) => string | undefined,
  before: readonly Data[],
  after: readonly Data[],
  pairs: Pairs,
): Pairs {
  const taken = new Set(pairs);
  const open = before.flatMap((item, at) => (taken.has(at) ? [] : { at, key: keyOf(item) ?? "" }));
  const byKey = new Map([...grouped(open, ({ key }) => key)].map(([key, all]) => [key, [...all]]));
  return after.map((item, at) => {
    const key = pairs[at] === undefined ? keyOf(item) : undefined;
    return key === undefined ? pairs[at] : byKey.get(key)?.shift()?.at;
  });
}

export function pairByPlace(pairs: Pairs, mayPair: (from: number, to: number) => boolean): Pairs {
  const taken = new Set(pairs);
  let next = 0;
  return pairs.map((known, to) => {
    const from = known ?? (!taken.has(next) && mayPair(next, to) ? next : undefined);
    taken.add(from);
    if (from !== undefined) next = from + 1;
    return from;
  });
}

function identityOf(item: Data): string | undefined {
  if (!isMap(item)) return undefined;
  const [first = ""] = Object.keys(item);
  const known = IDENTIFYING.find((key) => member(item, key) !== undefined);
  const field = known ?? (KEY_NAME.test(first) ? first : undefined);
  return field && `${field} ${dataKey(member(item, field))}`;
}
