/** A diff in few lines: a chain of parents is one line, and so is a CLI line with its replacement. */
import type { PlainJson } from "../../documents/plain-json.ts";
import { isContent, valueText } from "../../text/value-text.ts";
import type { ListOrders } from "../list-orders.ts";
import { type Change, nestedDiff } from "../nested-diff.ts";
import type { DiffLine } from "../review.ts";

/** The words after these keywords are one value. */
const FREE_TEXT = /^(?:description|remark|name|location|contact)$/u;

export function briefDiff(changes: readonly Change[], orders?: ListOrders): readonly DiffLine[] {
  if (changes.some(({ lines }) => lines !== undefined))
    return joinChains(nestedDiff(changes, orders, replacementText), ["context"], " > ");
  return briefLines(nestedDiff(changes.map(withoutRepeatedKeys), orders));
}

/** For data nodes. A deleted node keeps a line of its own, or the line would seem to delete only its content. */
export function briefLines(lines: readonly DiffLine[]): readonly DiffLine[] {
  return joinChains(lines, ["context", "create"], " ");
}

/** `mtu 1500 -> 9000`. The words that both lines start with are stated once. */
export function replacementText(before: string, after: string): string {
  const old = before.split(" ");
  const next = after.split(" ");
  const isShared = (at: number): boolean => at < Math.min(old.length, next.length) - 1 && old[at] === next[at];
  let shared = 0;
  while (isShared(shared) && !FREE_TEXT.test(old[shared - 1] ?? "")) shared += 1;
  return `${before} -> ${next.slice(shared).join(" ")}`;
}

/** Joins each line of these kinds with its only child, if that is of the same kind. */
function joinChains(
  lines: readonly DiffLine[],
  kinds: readonly DiffLine["kind"][],
  separator: string,
): readonly DiffLine[] {
  const childCounts = countChildren(lines);
  const joined: DiffLine[] = [];
  // By a parent's depth in `lines`, its depth in `joined`.
  const depths: number[] = [];
  for (const [at, line] of lines.entries()) {
    const parent = joined.at(-1);
    const isOnlyChild = childCounts[at - 1] === 1 && parent?.kind === line.kind && kinds.includes(line.kind);
    if (isOnlyChild && isJoinable(parent, line)) {
      joined[joined.length - 1] = { ...line, ...parent, text: parent.text + separator + line.text };
      depths[line.depth] = parent.depth;
    } else {
      const depth = (depths[line.depth - 1] ?? line.depth - 1) + 1;
      joined.push(depth === line.depth ? line : { ...line, depth });
      depths[line.depth] = depth;
    }
    depths.length = line.depth + 1;
  }
  return joined;
}

/** A bar starts a line of a multi-line string. */
function isJoinable(parent: DiffLine, child: DiffLine): boolean {
  return (child.remark ?? child.risk) === undefined && ![parent, child].some(({ text }) => text.startsWith("| "));
}

function countChildren(lines: readonly DiffLine[]): readonly number[] {
  const counts = lines.map(() => 0);
  const open: { readonly at: number; readonly depth: number }[] = [];
  for (const [at, { depth }] of lines.entries()) {
    while ((open.at(-1)?.depth ?? -1) >= depth) open.pop();
    const parent = open.at(-1)?.at;
    if (parent !== undefined) counts[parent] = (counts[parent] ?? 0) + 1;
    open.push({ at, depth });
  }
  return counts;
}

function withoutRepeatedKeys(change: Change): Change {
  if (change.op === "create" && change.after !== undefined) return { ...change, after: ownContent(change.after) };
  if (change.op === "delete" && change.before !== undefined) return { ...change, before: ownContent(change.before) };
  return change;
}

/** OpenConfig repeats the keys of an entry in its `config`. */
function ownContent(value: PlainJson): PlainJson {
  if (Array.isArray(value)) return (value as readonly PlainJson[]).map(ownContent);
  if (!isContent(value)) return value;
  const members = Object.entries(value).flatMap(([name, member]): [string, PlainJson][] => {
    if (name !== "config" || !isContent(member)) return [[name, ownContent(member)]];
    const own = Object.entries(member).filter(([leaf, each]) => valueText(each) !== valueText(value[leaf]));
    return own.length === 0 && Object.keys(member).length > 0 ? [] : [[name, Object.fromEntries(own)]];
  });
  return Object.fromEntries(members);
}
