/** The present routes that a change of routing policy affects. They change by themselves, so no approval covers them. */
import { groupBy } from "../../model/grouped.ts";
import type { Steps } from "../../model/steps.ts";
import type { ForeignAggregate, Leak } from "../state/predict-leaks.ts";
import type { StateRow } from "../state/tables.ts";
import { inVrf } from "../state/totals.ts";
import { namesText } from "../text/value-text.ts";
import type { RoutingChange, Session } from "./filter-change.ts";
import type { Listed, SessionRoutes } from "./list-routes.ts";

export const ROUTES_FORMAT = "tenure-affected-routes/1";

/** Of one device. */
export interface AffectedRoutes {
  readonly format: typeof ROUTES_FORMAT;
  /** Sentences without their period. */
  readonly notes: readonly string[];
  readonly losses: readonly RouteLoss[];
  readonly leaks?: readonly Leak[];
  readonly aggregates?: readonly ForeignAggregate[];
}

/** Prefixes that a state check would miss. */
export interface RouteLoss {
  /** `routes`: the prefixes would be discarded, and the row is the route that they use now. `bgp`: they are not known. */
  readonly table: "bgp-sent" | "bgp-received" | "routes" | "bgp" | "interfaces";
  readonly row: StateRow;
  readonly prefixes: readonly string[];
  readonly isCertain: boolean;
  /** The session ends with a port that the plan takes down. */
  readonly isSevered?: true;
  /** The new policy is certain to reject them, but they may have another source. */
  readonly isRejected?: true;
  /** The plan deletes their static route or address. `interfaces`: the port keeps a part of that subnet. */
  readonly isDeleted?: true;
  /** `routes`: a new static route or address takes the prefix over this port, where no route for it leads today. */
  readonly newPort?: string;
  /** `routes`: the cause, unless it is a static route. */
  readonly by?: "address" | "stub area";
  /** Of a lost session: a relative clause. */
  readonly cause?: string;
  readonly peerAs?: number;
}

type Effect =
  "denied" | "may be denied" | "modified" | "may be modified" | "unknown" | "permitted" | "may be permitted";

interface Finding {
  readonly routes: SessionRoutes;
  readonly effect: Effect;
  readonly prefixes: readonly string[];
}

const SHOWN_PREFIXES = 5;
const SHOWN_PEERS = 3;
const PREFIXES_IN_A_TURN = 500;

export function* affectedRoutes(listed: readonly SessionRoutes[]): Steps<AffectedRoutes> {
  const findings: Finding[] = [];
  for (const routes of listed) findings.push(...(yield* findingsOf(routes)));
  return {
    format: ROUTES_FORMAT,
    notes: [...findingNotes(findings), ...problemNotes(listed)],
    losses: findings.flatMap(lossOf),
  };
}

function prefixesIn(listed: Listed | undefined): readonly string[] {
  return listed !== undefined && "prefixes" in listed ? listed.prefixes : [];
}

function* findingsOf(routes: SessionRoutes): Steps<readonly Finding[]> {
  const { change, session } = routes;
  const passing = new Set(prefixesIn(routes.passing));
  const found: { readonly prefix: string; readonly effect: Effect }[] = [];
  for (const [index, prefix] of [...new Set([...passing, ...prefixesIn(routes.offered)])].entries()) {
    if (index % PREFIXES_IN_A_TURN === 0) yield;
    const effect = (passing.has(prefix) ? effectOnPassing : effectOnOther)(change, session, prefix);
    if (effect !== undefined) found.push({ prefix, effect });
  }
  return groupBy(found, ({ effect }) => effect).map((same) => ({
    routes,
    effect: same[0].effect,
    prefixes: same.map(({ prefix }) => prefix),
  }));
}

/** A listing has no attributes, so an effect is certain only if it holds for all of them. */
function effectOnPassing(change: RoutingChange, { direction }: Session, prefix: string): Effect | undefined {
  const fates = change.fatesOfPrefix(prefix, { passesBefore: true });
  // `default-originate` bypasses the outbound policy.
  const isCertain = fates.size === 1 && !(direction === "out" && prefix.endsWith("/0"));
  if (fates.has("denied")) return isCertain ? "denied" : "may be denied";
  if (fates.has("unknown")) return "unknown";
  if (fates.has("modified")) return isCertain ? "modified" : "may be modified";
  return undefined;
}

/** Outbound it is never certain: BGP has further rules, such as that of the community no-export. */
function effectOnOther(change: RoutingChange, { direction }: Session, prefix: string): Effect | undefined {
  const fates = change.fatesOfPrefix(prefix);
  if (fates.has("permitted") && fates.size === 1 && direction === "in") return "permitted";
  return fates.has("permitted") || fates.has("unknown") ? "may be permitted" : undefined;
}

/** A check ignores what is sent to an internal peer, and to the peer that supplies it. A rejected route may have another path. */
function lossOf({ routes, effect, prefixes }: Finding): readonly RouteLoss[] {
  const { row, session, isInternal, supplied } = routes;
  if (row === undefined || (effect !== "denied" && effect !== "may be denied")) return [];
  if (session.direction === "in")
    return [
      { table: "bgp-received", row, prefixes, isCertain: false, ...(effect === "denied" && { isRejected: true }) },
    ];
  const own = new Set(prefixesIn(supplied));
  const lost = isInternal === true ? [] : prefixes.filter((prefix) => !own.has(prefix));
  return lost.length === 0 ? [] : [{ table: "bgp-sent", row, prefixes: lost, isCertain: effect === "denied" }];
}

function peersText(sessions: readonly Session[]): string {
  return namesText([...new Set(sessions.map(({ peer, vrf }) => inVrf(peer, vrf)))], SHOWN_PEERS);
}

/** Peers with the same prefixes share a sentence. */
function findingNotes(findings: readonly Finding[]): readonly string[] {
  const keyOf = (finding: Finding): string => [sentence(finding, "", false), finding.prefixes].join();
  return groupBy(findings, keyOf).map((same) => {
    const sessions = same.map(({ routes }) => routes.session);
    return sentence(same[0], peersText(sessions), sessions.length > 1);
  });
}

function sentence({ routes, effect, prefixes }: Finding, peers: string, areSeveralPeers: boolean): string {
  const names = namesText(prefixes, SHOWN_PREFIXES);
  const [is, it, its] = prefixes.length === 1 ? ["is", "it", "its"] : ["are", "them", "their"];
  const isInbound = routes.session.direction === "in";
  const will = effect.startsWith("may") ? "may" : "will";
  const sent = `${peers} ${areSeveralPeers ? "are" : "is"} sent`;
  if (effect.endsWith("permitted"))
    return isInbound
      ? `${names} ${is} rejected from ${peers} today, and ${will} be accepted`
      : `${sent} ${prefixCount(new Set(prefixesIn(routes.passing)).size)} today, and will be sent up to ${prefixes.length} more: ${bySource(routes, prefixes)}`;
  const today = isInbound ? `${names} ${is} accepted from ${peers} today` : `${sent} ${names} today`;
  if (effect === "unknown") return `${today}, and the effect on ${it} is unknown`;
  if (effect.endsWith("modified")) return `${today}, and ${its} attributes ${will} change`;
  return `${today}, and ${will} ${isInbound ? "be rejected" : `lose ${it}`}`;
}

function prefixCount(count: number): string {
  return count === 1 ? "1 prefix" : `${count} prefixes`;
}

/** A default route first, then the routes of external peers, because those make a leak. */
function bySource(
  { sources = new Map<string, readonly string[]>() }: SessionRoutes,
  prefixes: readonly string[],
): string {
  const defaults = prefixes.filter((prefix) => prefix.endsWith("/0"));
  let rest = new Set(prefixes).difference(new Set(defaults));
  const learned: string[] = [];
  for (const [peer, accepted] of sources) {
    const others = rest.difference(new Set(accepted));
    if (others.size < rest.size) learned.push(`${rest.size - others.size} learned from ${peer}`);
    rest = others;
  }
  return [...defaults, ...learned, ...(rest.size === 0 ? [] : [namesText([...rest], SHOWN_PREFIXES)])].join(", ");
}

function problemNotes(listed: readonly SessionRoutes[]): readonly string[] {
  const problems = listed.flatMap(({ session, passing, offered }) => {
    const failed = (list: Listed | undefined, subject: string) =>
      list !== undefined && "problem" in list ? [{ session, subject, problem: list.problem }] : [];
    const verb = session.direction === "in" ? "accepted from" : "sent to";
    return [...failed(passing, `are ${verb}`), ...failed(offered, `may now be ${verb}`)];
  });
  return groupBy(problems, ({ session, subject, problem }) => [session.family, subject, problem].join()).map((same) => {
    const [{ session, subject, problem }] = same;
    const peers = peersText(same.map((each) => each.session));
    return `could not list the ${session.family} routes that ${subject} ${peers}, so any of them may be affected (${problem})`;
  });
}
