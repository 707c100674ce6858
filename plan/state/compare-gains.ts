/**
 * What a change newly advertises to an external peer, although its plan does not list it. Such a leak fails the check as a
 * loss does. A prefix that the router has only just learned is not the change's doing.
 *
 *     P had a route, and is now sent to the peer        a leak
 *     the same, but a customer has begun to supply P    none: the best path has moved by itself
 *     P had no route                                    none, unless it is a default route
 *     counted only, 4 -> 11                             a leak: more than twice as many, and at least five more
 */
import { isDefaultRoute } from "./predict-leaks.ts";
import { PrefixNames } from "./prefix-names.ts";
import { isPeerAmong, isReached } from "./reach.ts";
import type { Reach } from "../documents/health-check.ts";
import type { StateChange } from "./state-change.ts";
import type { Reads } from "./state-read.ts";
import type { StateRow } from "./tables.ts";
import { type KeyParts, inVrf, keyParts, sumOf } from "./totals.ts";

export interface GainTerms {
  readonly reach: Reach;
  /** The prefixes and sessions that the request states. */
  readonly stated: readonly string[];
  /** The addresses of managed neighbors. Routes between managed devices do not leak. */
  readonly managed: readonly string[];
}

const FEWEST_COUNTED = 5;

export function unlistedGains(reads: Reads, terms: GainTerms): readonly StateChange[] {
  const { before, after } = reads;
  if (!before.isRead("bgp-sent")) return [];
  const isJudged = ({ key, of: session = "" }: StateRow): boolean => {
    const { family } = keyParts(key);
    if (family === undefined || isPeerAmong(terms.managed, session) || terms.stated.includes(session)) return false;
    // A new session or address family was sent nothing before.
    return before.row("bgp-sent", key) !== undefined && !after.row("bgp", session)?.internal;
  };
  return after
    .rows("bgp-sent")
    .filter(isJudged)
    .flatMap((row) => gainsOf(reads, terms, row));
}

function gainsOf(reads: Reads, { reach, stated }: GainTerms, row: StateRow): readonly StateChange[] {
  const { key, of: session = "" } = row;
  const scope = keyParts(key);
  const isOpened = isReached(reach.opens ?? [], "bgp", { key: session });
  const named = new PrefixNames([...stated, ...(reach.announces ?? [])]);
  const old = reads.before.prefixes("bgp-sent", key)?.paths;
  const now = reads.after.prefixes("bgp-sent", key)?.paths;
  // Without the routing table, nothing tells which prefixes the router had before.
  if (old === undefined || now === undefined || reads.before.routes(scope) === undefined)
    return isOpened ? [] : risenCount(reads, row, named.countIn(scope));
  const isListed = (prefix: string): boolean => named.has(prefix, scope.vrf) || (isOpened && !isDefaultRoute(prefix));
  return [...now.keys()]
    .filter((prefix) => !old.has(prefix) && !isListed(prefix) && isCaused(reads, reach, scope, prefix))
    .map((prefix) => ({
      table: "bgp-sent",
      key: inVrf(`${prefix} to ${scope.name}`, scope.vrf),
      prefix,
      after: "present",
      verdict: "loss",
    }));
}

function isCaused(reads: Reads, { filters }: Reach, scope: KeyParts, prefix: string): boolean {
  const { before, after } = reads;
  const hadRoute = before.routes(scope)?.paths.has(prefix) === true;
  if (!hadRoute && !isDefaultRoute(prefix)) return false;
  const explainsIt = ({ key, of: session = "" }: StateRow): boolean => {
    const had = before.has("bgp-received", key, prefix);
    const has = after.has("bgp-received", key, prefix);
    // Whether a router sends a prefix back to its supplier depends on the best path.
    if (keyParts(key).name === scope.name) return had === true || has === true;
    return had !== has && !isReached(filters, "bgp", { key: session });
  };
  return ![...before.received(scope), ...after.received(scope)].some(explainsIt);
}

function risenCount({ before, after }: Reads, { key, value }: StateRow, named: number): readonly StateChange[] {
  const scope = keyParts(key);
  const old = Number(before.row("bgp-sent", key)?.value ?? 0);
  const learned = Math.max(0, sumOf(after.received(scope)) - sumOf(before.received(scope)));
  const unexplained = Number(value) - old - learned - named;
  if (unexplained <= old || unexplained < FEWEST_COUNTED) return [];
  return [{ table: "bgp-sent", key, before: old, after: value, verdict: "loss" }];
}
