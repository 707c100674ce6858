/**
 * Merges a file's edits and the changes of desired state, field by field. A conflict keeps the file's value.
 *
 *     last applied   file          desired state   result
 *     mtu 1500       mtu 1500      mtu 9000        mtu 9000
 *     mtu 1500       mtu 3000      mtu 1500        mtu 3000
 *     mtu 1500       mtu 3000      mtu 9000        mtu 3000, and a conflict
 *     [10]           [10, 20]      [10, 30]        [10, 30, 20]
 */
import {
  type Data,
  type DataMap,
  type Field,
  type FieldPath,
  dataKey,
  interleaved,
  isList,
  isMap,
  isSameData,
  member,
  present,
  withMembers,
} from "./document-data.ts";
import { isAnonymous, pairByIdentity, pairItems } from "./pair-items.ts";

export interface Versions<T = Field> {
  readonly base: T;
  readonly file: T;
  readonly desired: T;
}

export interface Conflict extends Versions {
  readonly path: FieldPath;
}

/** Gives the value of a field that both sides changed. */
export type Resolver = (conflict: Conflict) => Field;

export function mergeData(versions: Versions, resolve: Resolver, path: FieldPath = []): Field {
  const { base, file, desired } = versions;
  if (isSameData(base, desired) || isSameData(file, desired)) return file;
  if (isMap(file) && isMap(desired) && (base === undefined || isMap(base)))
    return mergeMaps({ base: base ?? {}, file, desired }, resolve, path);
  if (isSameData(base, file)) return desired;
  if (isList(file) && isList(desired) && (base === undefined || isList(base)))
    return mergeLists({ base: base ?? [], file, desired }, resolve, path);
  return resolve({ ...versions, path });
}

function mergeMaps({ base, file, desired }: Versions<DataMap>, resolve: Resolver, path: FieldPath): DataMap {
  const members = interleaved(Object.keys(file), Object.keys(desired)).map((key) => {
    const versions = { base: member(base, key), file: member(file, key), desired: member(desired, key) };
    return [key, mergeData(versions, resolve, [...path, key])] as const;
  });
  return withMembers({}, Object.fromEntries(members));
}

/** The versions of one item. */
interface Item {
  base: Field;
  file: Field;
  desired: Field;
}

function mergeLists(lists: Versions<readonly Data[]>, resolve: Resolver, path: FieldPath): Field {
  const { base, file, desired } = itemsOf(lists);
  const isReordered = (items: readonly Item[]): boolean => !hasSameOrder(base, items);
  if (isReordered(file) && isReordered(desired) && !hasSameOrder(file, desired)) return resolve({ ...lists, path });
  const order = isReordered(desired) ? interleaved(desired, file) : interleaved(file, desired);
  return order.flatMap((item, at) => present(mergeItem(item, resolve, [...path, at])));
}

/** An item that is known only by its place may have been replaced by another, so it is never merged by fields. */
function mergeItem(item: Item, resolve: Resolver, path: FieldPath): Field {
  const versions = new Set([item.base, item.file, item.desired].map(dataKey));
  const isDoubtful = isAnonymous(item.base) && versions.size === 3;
  return isDoubtful ? resolve({ ...item, path }) : mergeData(item, resolve, path);
}

function itemsOf({ base, file, desired }: Versions<readonly Data[]>): Versions<readonly Item[]> {
  const old = base.map((value): Item => ({ base: value, file: undefined, desired: undefined }));
  const itemsIn = (side: "file" | "desired", list: readonly Data[], rival: readonly Data[]): Item[] =>
    pairItems(base, list, rival).map((from, at) => {
      const item = old[from ?? -1] ?? { base: undefined, file: undefined, desired: undefined };
      item[side] = list[at];
      return item;
    });
  const inFile = itemsIn("file", file, desired);
  const inDesired = itemsIn("desired", desired, file);
  return { base: old, file: inFile, desired: withCommonAdditions(inFile, inDesired) };
}

/** An item that both sides added is one item. */
function withCommonAdditions(file: readonly Item[], desired: readonly Item[]): readonly Item[] {
  const inFile = file.filter(({ base }) => base === undefined);
  const inDesired = desired.filter(({ base }) => base === undefined);
  const pairs = pairByIdentity(
    inFile.flatMap((each) => present(each.file)),
    inDesired.flatMap((each) => present(each.desired)),
  );
  const twins = new Map(inDesired.map((item, at) => [item, inFile[pairs[at] ?? -1]]));
  return desired.map((item) => Object.assign(twins.get(item) ?? item, { desired: item.desired }));
}

function hasSameOrder(a: readonly Item[], b: readonly Item[]): boolean {
  const inA = new Set(a);
  const inB = new Set(b);
  const common = b.filter((item) => inA.has(item));
  return a.filter((item) => inB.has(item)).every((item, at) => item === common[at]);
}
