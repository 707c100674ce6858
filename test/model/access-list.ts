/**
 * The attached access list of the CLI device in the reference model. It imports nothing of the product.
 * Each entry is a node whose value is its rule, such as `{ "cli acl.20": "deny tcp any any eq 22" }`.
 */
import { CLI } from "./reference.ts";
import { type Place, type Table, differing, nodeOf, without } from "./tables.ts";

/** One packet of each set that the entries can tell apart. */
const PACKETS = ["ssh from admins", "ssh from others", "web", "ping"];

/** A sequence number always has the same condition, because IOS drops a repeated rule. */
const ENTRIES: Table<{ readonly condition: string; readonly matches: readonly string[] }> = {
  10: { condition: "tcp 198.51.100.0 0.0.0.255 any eq 22", matches: ["ssh from admins"] },
  20: { condition: "tcp any any eq 22", matches: ["ssh from admins", "ssh from others"] },
  30: { condition: "tcp any any", matches: ["ssh from admins", "ssh from others", "web"] },
  40: { condition: "icmp any any", matches: ["ping"] },
};

export const aclPlace = (sequence: string): Place => `${CLI} acl.${sequence}`;
export const isAclEntry = (place: Place): boolean => nodeOf(place).startsWith("acl.");
export const sequenceOf = (place: Place): string => place.split(".")[1]!;

/** No step edits the last entry, so the list is never empty. */
export const ACL_PLACES = ["10", "20", "30"].map(aclPlace);

/** The value of a step as a rule: 1 permits, 2 denies, 3 permits and logs. */
export function ruleAt(place: Place, value: string): string {
  const { condition } = ENTRIES[sequenceOf(place)]!;
  const rules: Table<string> = { 1: `permit ${condition}`, 2: `deny ${condition}`, 3: `permit ${condition} log` };
  return rules[value] ?? value;
}

export const FIRST_ACL: Table<string> = Object.fromEntries(
  ["10", "40"].map(aclPlace).map((place) => [place, ruleAt(place, "1")]),
);

/** The first matching entry decides, and a packet without one is denied. */
function permitted(nodes: Table<string>): string[] {
  const present = Object.keys(ENTRIES).filter((sequence) => aclPlace(sequence) in nodes);
  return PACKETS.filter((packet) => {
    const first = present.find((sequence) => ENTRIES[sequence]!.matches.includes(packet));
    return first !== undefined && nodes[aclPlace(first)]!.startsWith("permit");
  });
}

export type FilterEffect = "opens" | "only closes" | "has no effect";

/** Undefined if no entry changes. */
export function filterEffect(before: Table<string>, after: Table<string>): FilterEffect | undefined {
  if (!differing(before, after).some(isAclEntry)) return undefined;
  const [old, next] = [permitted(before), permitted(after)];
  if (without(next, old).length > 0) return "opens";
  return without(old, next).length > 0 ? "only closes" : "has no effect";
}
