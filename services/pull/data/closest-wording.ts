/**
 * Takes a discovered value, and puts the file's wording back wherever that has the same effect.
 *
 *     written      { name: "${vars.uplink}", mtu: 1500 }
 *     discovered   { name: et-0/0/48, enabled: true, mtu: 9000 }
 *     result       { name: "${vars.uplink}", mtu: 9000 }
 */
import {
  type Data,
  type DataMap,
  type Field,
  hasExpression,
  interleaved,
  isList,
  isMap,
  isSameData,
  member,
  present,
  withMembers,
} from "./document-data.ts";
import { type Pairs, pairByIdentity, pairByPlace } from "./pair-items.ts";

/** Whether the document has the wanted effect with this value in the place that is being decided. */
export type Fits = (value: Field) => Promise<boolean>;

/** `wanted` must fit. So does the result. */
export async function closestWording(written: Field, wanted: Field, fits: Fits): Promise<Field> {
  if (isSameData(written, wanted) || (await fits(written))) return written;
  if (isMap(written) && isMap(wanted)) return closestMap(written, wanted, fits);
  if (isList(written) && isList(wanted)) return closestList(written, wanted, fits);
  return wanted;
}

async function closestMap(written: DataMap, wanted: DataMap, fits: Fits): Promise<DataMap> {
  let result = wanted;
  const keys = interleaved(Object.keys(written), Object.keys(wanted));
  for (const key of keys) {
    const others = result;
    const fitsHere: Fits = (value) => fits(withMembers(others, { [key]: value }));
    result = withMembers(others, { [key]: await closestWording(member(written, key), member(wanted, key), fitsHere) });
  }
  return withMembers({}, Object.fromEntries(keys.map((key) => [key, member(result, key)])));
}

/** Only a trial shows what an expression gives. Few trials find the unchanged start and end of a long list. */
async function closestList(written: readonly Data[], wanted: readonly Data[], fits: Fits): Promise<readonly Data[]> {
  if (!hasExpression(written)) return closestItems(written, wanted, fits);
  const shortest = Math.min(written.length, wanted.length);
  const head = await largestCount(shortest, (count) => fits([...written.slice(0, count), ...wanted.slice(count)]));
  const between = (list: readonly Data[], count: number): readonly Data[] => list.slice(head, list.length - count);
  const around = (items: readonly Data[], count: number): readonly Data[] => [
    ...written.slice(0, head),
    ...items,
    ...written.slice(written.length - count),
  ];
  const tail = await largestCount(shortest - head, (count) => fits(around(between(wanted, count), count)));
  const fitsBetween: Fits = (items) => fits(around(isList(items) ? items : [], tail));
  return around(await closestItems(between(written, tail), between(wanted, tail), fitsBetween), tail);
}

/** A binary search for the largest count up to `limit` that holds. Zero always does. */
async function largestCount(limit: number, holds: (count: number) => Promise<boolean>): Promise<number> {
  let low = 0;
  let high = limit;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (await holds(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

async function closestItems(written: readonly Data[], wanted: readonly Data[], fits: Fits): Promise<readonly Data[]> {
  const known = withPartialItems(pairByIdentity(written, wanted), written, wanted);
  // One trial decides for all items that only lack fields, such as the numbers of a filter's entries.
  const shortened = wanted.map((item, at) => shorterOf(written[known[at] ?? -1], item));
  let result: readonly Data[] = isSameData(shortened, wanted) || (await fits(shortened)) ? shortened : wanted;
  const fitsAt =
    (at: number): Fits =>
    (value) =>
      fits(replaced(result, at, value));
  const pairs = pairByPlace(await withEquivalents(known, written, fitsAt), (from) => from < written.length);
  for (const [at, from] of pairs.entries())
    if (from !== undefined) result = replaced(result, at, await closestWording(written[from], result[at], fitsAt(at)));
  const reordered = inWrittenOrder(result, pairs);
  return isSameData(reordered, result) || (await fits(reordered)) ? reordered : result;
}

function replaced(list: readonly Data[], index: number, value: Field): readonly Data[] {
  return list.flatMap((item, at) => present(at === index ? value : item));
}

function isPartOf(part: Field, whole: Data): part is DataMap {
  return isMap(part) && Object.entries(part).every(([key, value]) => isSameData(value, member(whole, key)));
}

function shorterOf(written: Field, wanted: Data): Data {
  return isPartOf(written, wanted) ? written : wanted;
}

function withPartialItems(pairs: Pairs, written: readonly Data[], wanted: readonly Data[]): Pairs {
  const open = unpaired(written, pairs);
  return wanted.map((item, at) => {
    const from = pairs[at] ?? [...open].find((each) => isPartOf(written[each], item));
    open.delete(from ?? -1);
    return from;
  });
}

/** Pairs the items that have expressions with the values that these give. */
async function withEquivalents(pairs: Pairs, written: readonly Data[], fitsAt: (at: number) => Fits): Promise<Pairs> {
  const result = [...pairs];
  const open = [...unpaired(written, pairs)].filter((from) => hasExpression(written[from]));
  for (const from of open)
    for (const [at, known] of result.entries()) {
      if (known !== undefined || !(await fitsAt(at)(written[from]))) continue;
      result[at] = from;
      break;
    }
  return result;
}

function unpaired(written: readonly Data[], pairs: Pairs): Set<number> {
  const taken = new Set(pairs);
  return new Set([...written.keys()].filter((at) => !taken.has(at)));
}

function inWrittenOrder(items: readonly Data[], pairs: Pairs): readonly Data[] {
  const all = [...items.keys()];
  const known = all.filter((at) => pairs[at] !== undefined).sort((a, b) => (pairs[a] ?? 0) - (pairs[b] ?? 0));
  return interleaved(known, all).flatMap((at) => present(items[at]));
}
