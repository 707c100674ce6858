/**
 * The keyed, user-ordered list of the reference model. Each entry is a node whose value is its action, and one more node
 * holds the keys in order. The entries `y` with action 2 and `x` with action 1 on e1 are:
 *
 *     { "e1 order": "yx", "e1 rule.y": "2", "e1 rule.x": "1" }
 */
import { type Place, type Table, deviceOf, devicesOf, nodeOf, taking } from "./tables.ts";

export const isOrder = (place: Place): boolean => nodeOf(place) === "order";
export const isEntry = (place: Place): boolean => nodeOf(place).startsWith("rule.");
export const isInList = (place: Place): boolean => isOrder(place) || isEntry(place);

export const orderOn = (device: string): Place => `${device} order`;
export const entryOn = (device: string, key: string): Place => `${device} rule.${key}`;
export const keyOf = (entry: Place): string => entry.slice(-1);
export const keysOn = (device: string, nodes: Table<string>): string[] => (nodes[orderOn(device)] ?? "").split("");

/** The values of a service for a list that is written as `y2 x1`. */
export function listValues(text: string): Table<string> {
  const entries = text.split(" ");
  const actions = entries.map(([key, action]) => [`rule.${key}`, action!]);
  return { order: entries.map(([key]) => key).join(""), ...Object.fromEntries(actions) };
}

function withKeys(nodes: Table<string>, device: string, keys: readonly string[]): Table<string> {
  return taking(nodes, { [orderOn(device)]: keys.length > 0 ? keys.join("") : undefined });
}

/** Sets or deletes any node. A new entry is appended. A change of the order reverses the list. */
export function withNode(nodes: Table<string>, place: Place, value: string | undefined): Table<string> {
  const device = deviceOf(place);
  const keys = keysOn(device, nodes);
  if (isOrder(place)) return withKeys(nodes, device, keys.toReversed());
  const next = taking(nodes, { [place]: value });
  if (!isEntry(place)) return next;
  const present = [...new Set([...keys, keyOf(place)])].filter((key) => entryOn(device, key) in next);
  return withKeys(next, device, present);
}

/** Positions an entry as RFC 7950, section 7.8.6, says. */
export function withPosition(nodes: Table<string>, entry: Place, where: string, anchor?: string): Table<string> {
  const device = deviceOf(entry);
  const others = keysOn(device, nodes).filter((key) => key !== keyOf(entry));
  const at = others.indexOf(anchor ?? "");
  if (anchor !== undefined && at < 0) throw new Error(`${entry} is inserted ${where} ${anchor}, which does not exist`);
  const indexes: Table<number> = { first: 0, last: others.length, before: at, after: at + 1 };
  return withKeys(nodes, device, others.toSpliced(indexes[where]!, 0, keyOf(entry)));
}

/** The entries that the order of their device lacks. */
export function unlisted(nodes: Table<string>): Place[] {
  return Object.keys(nodes).filter((place) => isEntry(place) && !keysOn(deviceOf(place), nodes).includes(keyOf(place)));
}

/** Whether each order names exactly the entries of its device. */
export function hasWholeLists(nodes: Table<string>): boolean {
  const listed = devicesOf(Object.keys(nodes)).flatMap((device) =>
    keysOn(device, nodes).map((key) => entryOn(device, key)),
  );
  return unlisted(nodes).length === 0 && listed.every((place) => place in nodes);
}
