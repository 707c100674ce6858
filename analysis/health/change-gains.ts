/**
 * What a change may newly advertise, as far as its configuration shows.
 *
 *     change                                           result
 *     network 192.0.2.0/24                             announces 192.0.2.0/24
 *     an outbound filter permits 192.0.2.0/24 le 28    opens its sessions, because the review lists that range
 *     an outbound filter permits everything            exposes its sessions, which the request must state
 *     neighbor A default-originate                     exposes A
 */
import type { Reach } from "../../plan/documents/health-check.ts";
import type { RoutingChange, Session } from "../../plan/filters/filter-change.ts";
import { type Exposure, DEFAULT_ROUTES, isDefaultRoute } from "../../plan/state/predict-leaks.ts";
import { prefixName } from "../../plan/state/prefix-names.ts";
import type { Family } from "../../plan/state/prefix-source.ts";
import { sessionKey } from "../../plan/state/totals.ts";
import type { Setting } from "./changed-settings.ts";
import { namedPrefixes } from "./deleted-prefixes.ts";

/** Routes of unrelated networks, from a distant AS. A filter that newly permits all of one family permits any route. */
const STRANGERS: Readonly<Record<Family, readonly string[]>> = {
  ipv4: ["45.67.0.0/16", "151.23.45.0/24"],
  ipv6: ["2404:1234::/32", "2a07:4567:89::/48"],
};
const FOREIGN_PATH = "2345 34567";

const ORIGINATING = /\bbgp\b.* (?:network|aggregate-address) (.*)/u;
const AGGREGATING = /\bbgp\b.* aggregate-address (.*)/u;
const DEFAULT_ORIGINATED = /(?<!no )neighbor (?<peer>\S+) default-originate/u;

export function listedGains(
  settings: readonly Setting[],
  routing: readonly RoutingChange[],
): Pick<Reach, "announces" | "opens"> {
  const announces = [...new Set(settings.flatMap(originatedPrefix))].sort();
  const opens = [...new Set(routing.filter(isBoundedOpening).flatMap(outboundSessions))].sort();
  return { ...(announces.length > 0 && { announces }), ...(opens.length > 0 && { opens }) };
}

export function exposures(settings: readonly Setting[], routing: readonly RoutingChange[]): readonly Exposure[] {
  const ofFilters = routing.flatMap((change) => change.sessions.flatMap((session) => filterExposure(change, session)));
  return [...ofFilters, ...settings.flatMap(originatedDefault)];
}

/** In the form of `except`. */
export function newAggregates(settings: readonly Setting[]): readonly string[] {
  return settings.flatMap(({ words, written }) => {
    const prefixes = written === undefined ? [] : namedPrefixes(AGGREGATING.exec(words)?.[1] ?? "");
    return prefixes.map((prefix) => prefixName(prefix, vrfIn(words)));
  });
}

function vrfIn(words: string): string | undefined {
  return / vrf (\S+)/u.exec(words)?.[1];
}

function originatedPrefix({ words }: Setting): readonly string[] {
  return namedPrefixes(ORIGINATING.exec(words)?.[1] ?? "").filter((prefix) => !isDefaultRoute(prefix));
}

function originatedDefault({ words, written }: Setting): readonly Exposure[] {
  const peer = DEFAULT_ORIGINATED.exec(words)?.groups?.["peer"];
  if (written === undefined || peer === undefined) return [];
  return [{ session: sessionKey({ peer, vrf: vrfIn(words) }), routes: "a default route", isNew: false }];
}

function isBoundedOpening(change: RoutingChange): boolean {
  return (
    change.verdict === "changed" && change.mayOpen && !mayPermitAny(change, "ipv4") && !mayPermitAny(change, "ipv6")
  );
}

/** The filter of a line such as `redistribute` serves every session. */
function outboundSessions({ sessions }: RoutingChange): readonly string[] {
  return sessions.length === 0 ? ["bgp"] : sessions.filter(({ direction }) => direction === "out").map(sessionKey);
}

function filterExposure(change: RoutingChange, session: Session): readonly Exposure[] {
  const { direction, family } = session;
  if (direction !== "out" || !change.mayOpen || (family !== "ipv4" && family !== "ipv6")) return [];
  const subject = { session: sessionKey(session), family, isNew: change.isNew === true } as const;
  if (permitsAll(change, family)) return [{ ...subject, routes: "all routes" }];
  // A new peer's filter by community or AS path is the usual one, and nothing that it passes was withheld before.
  if (!subject.isNew && mayPermitAny(change, family)) return [{ ...subject, routes: "further routes of any prefix" }];
  return permits(change, DEFAULT_ROUTES[family]) ? [{ ...subject, routes: "a default route" }] : [];
}

function permitsAll(change: RoutingChange, family: Family): boolean {
  return STRANGERS[family].every((prefix) => permits(change, prefix));
}

/** With some community or AS path. */
function mayPermitAny(change: RoutingChange, family: Family): boolean {
  return STRANGERS[family].every((prefix) => change.fatesOfPrefix(prefix).has("permitted"));
}

function permits(change: RoutingChange, prefix: string): boolean {
  return change.fateOf({ prefix, asPath: FOREIGN_PATH }) === "permitted";
}
