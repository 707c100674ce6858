/**
 * Compares two access lists. Only a packet that matches a changed rule can get another verdict, so both lists are
 * evaluated for those packets alone.
 *
 *     before: A B C D      after: A C B D E      changed: B (or C), and E
 *
 * A one-line edit of 5,000 entries then builds diagrams only for the few entries that overlap that line. Of the
 * rules above the first change it matters only which packets they match, not what they do.
 */
import { longestIncreasing } from "../../../model/longest-increasing.ts";
import type { Conditions } from "../conditions.ts";
import { type Diagram, NO_MATCH } from "../diagrams.ts";
import { differenceOf } from "../difference.ts";
import type { IpVersion } from "../fields.ts";
import type { Difference } from "../filter-change.ts";
import { union } from "../sets.ts";
import { packetInputs } from "./describe-packets.ts";
import { type PacketRule, firstVerdict, mayOverlap, packetsOf } from "./packet-rules.ts";

/** With more changed rules, the search for overlaps costs more than it saves. */
const FEW_CHANGES = 100;

/** Each list ends with a rule for all packets. */
export function compareRules(
  conditions: Conditions,
  version: IpVersion,
  old: readonly PacketRule[],
  next: readonly PacketRule[],
): Difference {
  const { diagrams } = conditions;
  const changed = changedRules(old, next);
  const start = commonStart(old, next);
  const isFew = changed.length <= FEW_CHANGES;
  const matters = (rule: PacketRule): boolean => !isFew || changed.some((each) => mayOverlap(each, rule));
  return differenceOf(conditions, () => {
    // Without its unmodelled condition, a rule matches more.
    const sets = changed.map((rule) => packetsOf(conditions, { ...rule, unmodelled: undefined }));
    const scope = union(diagrams, sets);
    const inScope = (rule: PacketRule): Diagram => diagrams.series(packetsOf(conditions, rule), scope);
    const diagramOf = (rules: readonly PacketRule[]): Diagram =>
      firstVerdict(diagrams, rules.slice(start).filter(matters), inScope) ?? NO_MATCH;
    const decided = union(diagrams, old.slice(0, start).filter(matters).map(inScope));
    return { before: diagramOf(old), after: diagramOf(next), inputs: packetInputs(conditions, version), decided };
  });
}

/** The number of rules with which both lists start. */
function commonStart(old: readonly PacketRule[], next: readonly PacketRule[]): number {
  const end = old.findIndex(({ identity }, at) => identity !== next[at]?.identity);
  return end < 0 ? old.length : end;
}

/** Without these rules, both lists are the same. */
function changedRules(old: readonly PacketRule[], next: readonly PacketRule[]): readonly PacketRule[] {
  const earlier = firstOfEach(old);
  const later = firstOfEach(next);
  const places = new Map(earlier.map(({ identity }, at) => [identity, at]));
  const kept = new Set(longestIncreasing(later.flatMap(({ identity }) => places.get(identity) ?? [])));
  return [...earlier.filter((_rule, at) => !kept.has(at)), ...later.filter(({ identity }) => !places.has(identity))];
}

/** A repeated rule never matches. */
function firstOfEach(rules: readonly PacketRule[]): readonly PacketRule[] {
  return [...new Map(rules.map((rule) => [rule.identity, rule])).values()];
}
