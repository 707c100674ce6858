/**
 * A list with `%hashes-hosts` prints its host entries first, in an order that cannot be predicted. Before a comparison,
 * the desired list takes that order wherever no packet is treated differently:
 *
 *     Desired                            Running                            Compared as
 *     deny   10.1.0.0 0.0.255.255        permit 10.2.0.1                    permit 10.2.0.1
 *     permit 10.1.0.1                    permit 10.1.0.1                    deny   10.1.0.0 0.0.255.255
 *     permit 10.2.0.1                    deny   10.1.0.0 0.0.255.255        permit 10.1.0.1
 */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { type ListEntry, isRemark } from "../../../codec/cli/lists/entries.ts";
import { UNMATCHED, hasAnyRule } from "../../../codec/cli/pattern.ts";
import { type Statement, maskedText, statementsIn } from "../../../codec/cli/statements.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { type Children, type DataTree, childrenIn, childrenOf, hasChildren, nodeKey } from "../../../model/tree.ts";
import { type Packets, covers, mayOverlap, packetsOf } from "./packets.ts";

const HOST_ENTRY = /^(?:permit|deny) +[\d.]+(?: log)?$/u;

interface Entry {
  readonly rule: string;
  /** Its remarks, then the rule. */
  readonly texts: readonly string[];
}

export function withShownHostOrder(desired: DataTree, running: DataTree): DataTree {
  const root = dialectOf(desired.schema)?.root;
  if (root === undefined) return desired;
  const lists = statementsIn(root, desired.roots).filter(({ pattern }) => hasAnyRule(pattern, "hashes-hosts"));
  const reordered = lists.flatMap((list) => {
    const children = reorderedLines(list, childrenIn(running.roots.get(nodeKey(list.node))));
    return children !== undefined && hasChildren(list.node) ? { ...list.node, children } : [];
  });
  return reordered.length === 0
    ? desired
    : { ...desired, roots: new Map([...desired.roots, ...childrenOf(reordered)]) };
}

export function isHost({ rule }: ListEntry): boolean {
  return HOST_ENTRY.test(rule);
}

/** The rules that would mean something else at the top, where such a list prints them. */
export function overruledHosts(entries: readonly ListEntry[]): readonly string[] {
  const hosts = entries.filter(isHost).map(({ rule }) => rule);
  if (hosts.length === 0) return [];
  const movable = movableHosts(entries.map(({ rule }) => ({ rule, texts: [] })));
  return hosts.filter((rule) => !movable.has(rule));
}

/** Such a list refuses a host below a range that contains it. Returns the entries that block one of `added` in this way. */
export function blockingRanges(entries: readonly ListEntry[], added: readonly ListEntry[]): readonly ListEntry[] {
  const hosts = added
    .filter(({ rule }) => HOST_ENTRY.test(rule))
    .map(({ seq, rule }) => ({ seq, packets: packetsOf(rule) }));
  if (hosts.length === 0) return [];
  return entries.filter(({ seq, rule }) => {
    const range = packetsOf(rule);
    return !HOST_ENTRY.test(rule) && hosts.some((host) => host.seq > seq && covers(range, host.packets));
  });
}

/** Undefined if the list keeps its order. */
function reorderedLines({ pattern, node }: Statement, running: Children): Children | undefined {
  const lines = statementsIn(pattern, childrenIn(node));
  if (lines.some((line) => line.pattern.name !== UNMATCHED)) return undefined;
  const wanted = entriesOf(lines);
  const shown = entriesOf(statementsIn(pattern, running));
  const hosts = leadingHosts(shown);
  if (hosts.length === 0 || sharedRules(wanted, shown) === sharedRules(shown, wanted)) return undefined;
  const movable = movableHosts(wanted);
  const first = hosts.flatMap(({ rule }) => movable.get(rule) ?? []);
  const texts = [...new Set([...first, ...wanted])].flatMap((entry) => entry.texts);
  // The keys of equal remarks count them from the top, so their nodes keep their order.
  const byText = grouped(lines, (line) => maskedText([line]));
  const unused = new Map(Array.from(byText, ([text, equal]) => [text, [...equal]]));
  return childrenOf(texts.flatMap((text) => unused.get(text)?.shift()?.node ?? []));
}

function entriesOf(lines: readonly Statement[]): readonly Entry[] {
  const entries: Entry[] = [];
  const remarks: string[] = [];
  for (const text of lines.map((line) => maskedText([line]))) {
    if (isRemark(text)) remarks.push(text);
    else entries.push({ rule: text, texts: [...remarks.splice(0), text] });
  }
  return [...entries, { rule: "", texts: remarks }];
}

function leadingHosts(entries: readonly Entry[]): readonly Entry[] {
  const end = entries.findIndex(({ rule }) => !HOST_ENTRY.test(rule));
  return entries.slice(0, end);
}

function sharedRules(own: readonly Entry[], other: readonly Entry[]): string {
  const rules = new Set(other.map(({ rule }) => rule));
  return own.flatMap(({ rule }) => (rules.has(rule) ? rule : [])).join("\n");
}

/** By rule, the host entries whose packets no entry above them treats in another way. */
function movableHosts(entries: readonly Entry[]): ReadonlyMap<string, Entry> {
  const movable = new Map<string, Entry>();
  const aboveByAction = new Map<string, (Packets | undefined)[]>();
  for (const entry of entries) {
    const packets = packetsOf(entry.rule);
    const action = entry.rule.replace(/ +(?:[\d.]+|any)/gu, "");
    const isOverruled = (): boolean =>
      [...aboveByAction].some(([other, above]) => other !== action && above.some((each) => mayOverlap(each, packets)));
    if (HOST_ENTRY.test(entry.rule) && !isOverruled()) movable.set(entry.rule, entry);
    getOrCreate(aboveByAction, action, () => []).push(packets);
  }
  return movable;
}
