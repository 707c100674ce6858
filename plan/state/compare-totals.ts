/** Where prefixes are not listed, their total must not fall by more than the tolerance and the exempt prefixes. */
import type { StateChange } from "./state-change.ts";
import type { Exemptions } from "./exemptions.ts";
import type { PrefixNames } from "./prefix-names.ts";
import type { Reads, StateRead } from "./state-read.ts";
import { DEFAULT_TOLERANCE, type StateRow, type TableName } from "./tables.ts";
import { type Total, isLocalSource, isOverlay, sumOf } from "./totals.ts";
import { type BlameTerms, withdrawnCount } from "./unrelated-losses.ts";

export interface Comparing extends Reads {
  readonly exemptions: Exemptions;
  /** Lost, but not by the change. */
  readonly excused: PrefixNames;
  /** In percent. */
  readonly tolerance: number;
  readonly blame: BlameTerms | undefined;
}

export interface Subject extends Total {
  readonly table: TableName;
}

/** In percent. Hosts come and go, and a small EVPN has few of them. */
const OVERLAY_TOLERANCE = 50;

export function fallenTotal(comparing: Comparing, subject: Subject): StateChange | undefined {
  const { exemptions, blame } = comparing;
  const { table, key } = subject;
  const isChurning = blame !== undefined && isOverlay(subject) && comparing.tolerance === DEFAULT_TOLERANCE;
  const tolerance = isChurning ? OVERLAY_TOLERANCE : comparing.tolerance;
  const before = countIn(comparing.before, subject);
  const after = countIn(comparing.after, subject);
  if (!hasFallen(before, after, tolerance)) return undefined;
  const isJudged = (row: StateRow): boolean => !exemptions.coversRow(table, row);
  const required = requiredOf(countIn(comparing.before, subject, isJudged), subject, exemptions);
  const left = countIn(comparing.after, subject, isJudged);
  if (!hasFallen(required, left, tolerance) || isAsOriginally(comparing, subject))
    return { table, key, before, after, verdict: "expected" };
  const withdrawn = blame === undefined ? 0 : withdrawnCount(comparing, blame, comparing.before.received(subject));
  // An upstream's full table loses more by itself than all that a router may send to one peer.
  const isExplained = withdrawn < required && !hasFallen(required - withdrawn, left, tolerance);
  return { table, key, before, after, verdict: isExplained ? "other" : "loss" };
}

/**
 * A count does not tell which prefixes only a removed session supplied, so they are estimated:
 *
 *     routes 950,010, two upstreams with 950,000 each, one is removed    the other's 950,000 are required
 *     sent 8, a customer with 1 is removed                               7 are required
 *     sent 8, an upstream with 950,000 is removed                        8 are required
 */
function requiredOf(count: number, subject: Subject, exemptions: Exemptions): number {
  const elsewhere = exemptions.statedElsewhere(subject);
  const deleted =
    subject.table === "bgp-sent" ? exemptions.deleted.countIn(subject) : exemptions.learnedDeletions(subject);
  const rest = count - exemptions.excepted.countIn(subject) - deleted - (elsewhere <= count ? elsewhere : 0);
  // The received prefixes of an exempt session are rows of their own, and so are left out already.
  if (subject.table === "bgp-received") return rest;
  const { gone, kept } = exemptions.supplied(subject);
  if (subject.table === "routes") return Math.max(rest - gone, Math.min(rest, kept));
  return rest - (gone < count ? gone : 0);
}

/** In a revert: whether the total is still as high as before the reverted change. */
export function isAsOriginally({ original, after, tolerance }: Comparing, subject: Subject): boolean {
  if (original?.isRead(subject.table) !== true) return false;
  return !hasFallen(countIn(original, subject), countIn(after, subject), tolerance);
}

function countIn(read: StateRead, { table, key }: Subject, isJudged = (_: StateRow): boolean => true): number {
  const rows = read.totals(table).get(key)?.rows ?? [];
  return sumOf(rows.filter((row) => isJudged(row) && !(table === "routes" && isLocalSource(row.key))));
}

function hasFallen(before: number, after: number, tolerance: number): boolean {
  return after * 100 < before * (100 - tolerance);
}
