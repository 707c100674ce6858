/** Positions in the order of one user-ordered list, whose entries are segment keys. */
import type { Placement, ServiceLink } from "../../desired-state.ts";

type Order = readonly string[];

/** Entries that share a placement, in the order in which they were written. */
export interface Block {
  readonly keys: Order;
  readonly insert: Placement;
}

const indexes = new WeakMap<Order, ReadonlyMap<string, number>>();

/** The part of a segment key that also ends the entry's path. */
function predicatesOf(key: string): string {
  return key.slice(key.indexOf("["));
}

/** `entry` is a segment key, or only its predicates. */
export function indexIn(order: Order, entry: string): number | undefined {
  const index = indexes.get(order) ?? new Map(order.map((key, at) => [predicatesOf(key), at]));
  indexes.set(order, index);
  return index.get(predicatesOf(entry));
}

export function entryPath(list: string, key: string): string {
  return list + predicatesOf(key);
}

/** `before` and `after` allow any distance, and hold once the anchor has been deleted. */
export function isPlaced(order: Order, entry: string, { where, anchor, count = 1 }: Placement): boolean {
  const at = indexIn(order, entry);
  if (at === undefined) return false;
  if (where === "first") return at < count;
  if (where === "last") return at >= order.length - count;
  const other = anchor === undefined ? undefined : indexIn(order, anchor);
  return other === undefined || (where === "before" ? at < other : at > other);
}

export function isBlockPlaced(order: Order, { keys, insert }: Block): boolean {
  const positions = keys.map((key) => indexIn(order, key) ?? -1);
  const shared = { ...insert, count: keys.length };
  return (
    keys.every((key) => isPlaced(order, key, shared)) && positions.every((at, nth) => at > (positions[nth - 1] ?? -1))
  );
}

/** If the existing entries of the block are in place, they stay and new ones join them. Otherwise the block moves as a whole. */
export function withBlock(order: Order, block: Block, isNew: (key: string) => boolean): Order {
  const members = new Set(block.keys);
  const existing = block.keys.filter((key) => !isNew(key));
  const settled = order.filter((key) => !members.has(key) || !isNew(key));
  if (existing.length > 0 && isBlockPlaced(settled, { ...block, keys: existing })) {
    const runs = runsOf(block.keys, isNew);
    return settled.flatMap((key) => runs.get(key) ?? key);
  }
  const others = order.filter((key) => !members.has(key));
  const { where, anchor = "" } = block.insert;
  const before = others.indexOf(anchor);
  const listed = order.findIndex((key) => members.has(key));
  const at = { first: 0, last: others.length, before, after: before + 1, listed }[where];
  return [...others.slice(0, at), ...block.keys, ...others.slice(at)];
}

/** Each existing entry with the new ones that follow it. The first also gets those that precede it. */
function runsOf(keys: Order, isNew: (key: string) => boolean): ReadonlyMap<string, Order> {
  const runs = new Map<string, Order>();
  let run: string[] = [];
  for (const key of keys) {
    if (!isNew(key)) {
      if (runs.size > 0) run = [];
      runs.set(key, run);
    }
    run.push(key);
  }
  return runs;
}

export function placementText({ where, anchor }: Placement): string {
  if (where === "listed") return "in the given order";
  return anchor === undefined ? where : `${where} ${anchor.slice(anchor.indexOf(":") + 1)}`;
}

/** Undefined if the link requires only a value or presence. */
export function requirementText({
  absent,
  exclusive,
  insert,
}: Pick<ServiceLink, "absent" | "insert"> & { readonly exclusive?: ServiceLink["exclusive"] | true }):
  | string
  | undefined {
  if (exclusive !== undefined) return absent === true ? "absent from its exclusive list" : "no other entries";
  return absent === true ? "absent" : insert && placementText(insert);
}
