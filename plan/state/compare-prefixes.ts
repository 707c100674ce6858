/**
 * Each prefix that had a route must still have one, and each that was advertised to an external peer must still be.
 * Where a read has only counts, their total decides:
 *
 *     routes, listed twice    192.0.2.0/28 is missing now         lost: route to 192.0.2.0/28
 *     routes, listed twice    8 prefixes moved from eBGP to iBGP  no loss
 *     routes, a full table    950,000 -> 949,000 in all           no loss
 *     sent, counted only      8 -> 7 for an external peer         lost: prefixes sent to 203.0.113.2
 */
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { isDefaultRoute } from "./predict-leaks.ts";
import type { StateChange } from "./state-change.ts";
import { type Comparing, type Subject, fallenTotal, isAsOriginally } from "./compare-totals.ts";
import type { Prefixes, StateRead } from "./state-read.ts";
import { MOST_LISTED, type PrefixGroup, type StateRow, type TableName } from "./tables.ts";
import { type Total, inVrf, isLocalSource, isSameScope, keyParts, sumOf } from "./totals.ts";
import { withdrawnCount } from "./unrelated-losses.ts";

export interface PrefixComparison {
  readonly changes: readonly StateChange[];
  /** The tables in which a total decided in place of its prefixes. */
  readonly counted: readonly TableName[];
  /** The number of prefixes that have a route from another source, or over another port. */
  readonly moved: number;
}

export function comparePrefixes(comparing: Comparing): PrefixComparison {
  const subjects = decisiveTotals(comparing);
  const counted = subjects.filter((subject) => sumOf(subject.rows) > 0 && !isListed(comparing, subject));
  const routes = subjects.filter(({ table }) => table === "routes");
  return {
    changes: [
      ...subjects.flatMap((subject) => lostPrefixes(comparing, subject)),
      ...counted.flatMap((subject) => fallenTotal(comparing, subject) ?? []),
    ],
    counted: [...new Set(counted.map(({ table }) => table))],
    moved: routes.reduce((sum, subject) => sum + movedPrefixes(comparing, subject), 0),
  };
}

/** Received prefixes stand in for the routes of a VRF or address family whose routing table is not compared. */
function decisiveTotals({ before, after, exemptions }: Comparing): readonly Subject[] {
  const of = (table: TableName): readonly Subject[] =>
    after.isRead(table) ? [...before.totals(table).values()].map((total) => ({ ...total, table })) : [];
  const routes = of("routes");
  const judged = routes.filter(({ rows }) => !rows.every((row) => exemptions.isExcepted("routes", row)));
  const received = of("bgp-received").filter((total) => !judged.some((each) => isSameScope(each, total)));
  const isInternal = (session: string): boolean => [before, after].some((read) => read.row("bgp", session)?.internal);
  // A session that has gone down is a loss of its own.
  const isExternalAndUp = ({ of: session = "" }: StateRow): boolean =>
    !isInternal(session) && after.isUp("bgp", session);
  return [...routes, ...received, ...of("bgp-sent").filter(({ rows }) => rows.every(isExternalAndUp))];
}

function isListed({ before, after }: Comparing, { table, key }: Subject): boolean {
  const isWhole = (prefixes: Prefixes | undefined): boolean => prefixes !== undefined && prefixes.named === undefined;
  return table !== "bgp-received" && isWhole(before.prefixes(table, key)) && isWhole(after.prefixes(table, key));
}

function lostPrefixes(comparing: Comparing, subject: Subject): readonly StateChange[] {
  const { before, after, exemptions } = comparing;
  const { table, key, name, vrf, rows } = subject;
  if (table === "bgp-received") return [];
  const had = [...(before.prefixes(table, key)?.paths.keys() ?? [])];
  const missing = had.filter((prefix) => after.has(table, key, prefix) === false);
  if (missing.length === 0) return [];
  const isExcepted = rows.every((row) => exemptions.isExcepted(table, row));
  const routes = [...before.totals("routes").values()].find((total) => isSameScope(total, subject));
  const fromPeer = table === "bgp-sent" ? suppliedByPeer(comparing, subject) : undefined;
  const isNew = cameWithChange(comparing, subject);
  const isSummarized = table === "routes" && comparing.blame ? summarized(comparing, subject) : () => false;
  const isWithdrawn = table === "bgp-sent" && missing.length <= withdrawnUnlisted(comparing, subject);
  return missing.map((prefix) => {
    const isExempt =
      isExcepted ||
      fromPeer?.paths.has(prefix) === true ||
      isNew(prefix) ||
      mayBeLost(comparing, subject, routes, prefix);
    const subjectKey = inVrf(table === "routes" ? prefix : `${prefix} to ${name}`, vrf);
    const unexpected = comparing.excused.has(prefix, vrf) || isWithdrawn || isSummarized(prefix) ? "other" : "loss";
    return { table, key: subjectKey, prefix, before: "present", verdict: isExempt ? "expected" : unexpected };
  });
}

/** On a router with a full table, only the counts of its small peers tell that a customer has withdrawn prefixes. */
function withdrawnUnlisted(comparing: Comparing, subject: Subject): number {
  const { before, blame } = comparing;
  if (blame === undefined || before.routes(subject) !== undefined) return 0;
  return withdrawnCount(
    comparing,
    blame,
    before.received(subject).filter(({ value }) => Number(value) <= MOST_LISTED),
  );
}

/** Whether a new route covers the prefix. A default route, or one that was there before, may lead elsewhere. */
function summarized(comparing: Comparing, { key }: Subject): (prefix: string) => boolean {
  const { before, after, blame } = comparing;
  const now = [...(after.prefixes("routes", key)?.paths.keys() ?? [])];
  const added = new Set(now.filter((prefix) => !isDefaultRoute(prefix) && before.has("routes", key, prefix) === false));
  const lengths = [...new Set(added.values().map((prefix) => Number(prefix.split("/")[1])))];
  return (prefix) => {
    if (blame?.reach.stubsArea && isBehindDefault(comparing, key, prefix)) return true;
    const [address, own] = prefix.split("/");
    return lengths.some((length) => length < Number(own) && added.has(canonicalPrefix(`${address}/${length}`)));
  };
}

/**
 * Inside a new stub area or NSSA: whether OSPF's default route is new, or leads where its lost route did. Neither holds on
 * the border router if the prefix was from inside the area, so that loss still counts.
 */
function isBehindDefault({ before, after }: Comparing, key: string, prefix: string): boolean {
  const pathsIn = (read: StateRead, each: string): readonly PrefixGroup[] =>
    read.prefixes("routes", key)?.paths.get(each) ?? [];
  const anywhere = prefix.includes(":") ? "::/0" : "0.0.0.0/0";
  const isOspf = ({ protocol = "" }: PrefixGroup): boolean => protocol.startsWith("ospf");
  const lost = pathsIn(before, prefix);
  const defaults = pathsIn(after, anywhere).filter(isOspf);
  if (defaults.length === 0 || !lost.every(isOspf)) return false;
  const isNew = !pathsIn(before, anywhere).some(isOspf);
  return isNew || defaults.some(({ port }) => lost.some((path) => path.port === port));
}

/** A revert that deletes a static route must keep the prefix if it had another route before the change. */
function mayBeLost(
  { exemptions, original }: Comparing,
  subject: Subject,
  routes: Total | undefined,
  prefix: string,
): boolean {
  const { table, key, vrf } = subject;
  if (exemptions.excepted.has(prefix, vrf)) return true;
  if (exemptions.deleted.has(prefix, vrf)) return original?.has(table, key, prefix) !== true;
  return routes !== undefined && exemptions.coversRoute(routes, prefix);
}

/** Most routers do not advertise a prefix back to the peer whose path they use. That peer has not lost it. */
function suppliedByPeer({ after }: Comparing, subject: Subject): Prefixes | undefined {
  const own = after.received(subject).find(({ key }) => keyParts(key).name === subject.name);
  return own && after.prefixes("bgp-received", own.key);
}

/**
 * In a revert: whether a prefix came with the reverted change, or after it. If the original read has only counts, all did
 * as long as the total is no lower than then. That says nothing of a prefix that the check names or that the total leaves out.
 */
function cameWithChange(comparing: Comparing, subject: Subject): (prefix: string) => boolean {
  const { before, original } = comparing;
  const { table, key } = subject;
  const prefixes = before.prefixes(table, key);
  const isComparable =
    prefixes?.named === undefined && (table !== "routes" || original?.totals(table).has(key) === true);
  const isTotalBack = isComparable && isAsOriginally({ ...comparing, tolerance: 0 }, subject);
  const isLocal = ({ protocol = "" }: PrefixGroup): boolean => isLocalSource(protocol);
  return (prefix) => {
    const wasThere = original?.has(table, key, prefix);
    return wasThere === undefined ? isTotalBack && prefixes?.paths.get(prefix)?.some(isLocal) !== true : !wasThere;
  };
}

function movedPrefixes({ before, after }: Comparing, { table, key }: Subject): number {
  const now = after.prefixes(table, key)?.paths;
  const isSame = (a: PrefixGroup, b: PrefixGroup): boolean => a.protocol === b.protocol && a.port === b.port;
  let moved = 0;
  for (const [prefix, paths] of before.prefixes(table, key)?.paths ?? []) {
    const present = now?.get(prefix);
    if (present !== undefined && !paths.every((path) => present.some((each) => isSame(path, each)))) moved += 1;
  }
  return moved;
}
