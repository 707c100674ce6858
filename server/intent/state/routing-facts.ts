/** What the change of one device may do to some prefixes. Only the answers are cached: decision diagrams can be very large. */
import { originatedPrefixes } from "../../../analysis/health/deleted-prefixes.ts";
import type { RoutingChange } from "../../../plan/filters/filter-change.ts";
import { isReached } from "../../../plan/state/reach.ts";
import type { DeviceChange } from "../../../plan/state/shared-blame.ts";
import { sessionKey } from "../../../plan/state/totals.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import type { CacheKind } from "../../base/caches.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { loadSectionBase } from "../../inventory/transactions/section-base.ts";

interface PrefixFacts {
  readonly mayOriginate: boolean;
  /** The sessions whose changed inbound policy may deny it. */
  readonly deniedOn: readonly string[];
}

interface Answers {
  readonly filters: readonly string[];
  readonly byPrefix: ReadonlyMap<string, PrefixFacts>;
}

const ANSWERS: CacheKind<Answers> = {
  name: "routing-facts",
  bytes: ({ filters, byPrefix }) =>
    byPrefix.values().reduce((sum, { deniedOn }) => sum + 200 + 50 * deniedOn.length, 50 * filters.length),
};

/** The change may do anything to a prefix that is not among `prefixes`. */
export async function routingFacts(
  context: ServerContext,
  section: string,
  prefixes: readonly string[],
): Promise<Pick<DeviceChange, "mayReject" | "mayOriginate">> {
  const known = context.caches.get(ANSWERS, section);
  const isKnown = known !== undefined && prefixes.every((prefix) => known.byPrefix.has(prefix));
  const { filters, byPrefix } = isKnown
    ? known
    : context.caches.set(ANSWERS, section, await answersFor(context, section, prefixes));
  return {
    mayReject: (session, prefix) =>
      isReached(filters, "bgp", { key: session }) || (byPrefix.get(prefix)?.deniedOn.includes(session) ?? true),
    mayOriginate: (prefix) => byPrefix.get(prefix)?.mayOriginate ?? true,
  };
}

async function answersFor(context: ServerContext, digest: string, prefixes: readonly string[]): Promise<Answers> {
  const section = await storedSection(context.store, digest);
  const schema = await context.schemaOf(section.moduleSet);
  const { profile, planned, expected } = await loadSectionBase(context.read, schema, section);
  const { filters = ["bgp"], policies = [] } = section.state?.reach ?? {};
  const routing = policies.length === 0 ? [] : changeReader(profile)(planned, expected).filters.routing;
  const originated = originatedPrefixes(profile, planned);
  const byPrefix = new Map<string, PrefixFacts>();
  for (const prefix of prefixes) {
    const deniedOn = routing.flatMap((change) => denyingSessions(change, prefix));
    byPrefix.set(prefix, { mayOriginate: originated?.has(prefix) ?? true, deniedOn });
    await breathe();
  }
  return { filters, byPrefix };
}

function denyingSessions(change: RoutingChange, prefix: string): readonly string[] {
  const inbound = change.sessions.filter(({ direction }) => direction === "in");
  if (inbound.length === 0) return [];
  const fates = change.fatesOfPrefix(prefix, { passesBefore: true });
  return fates.has("denied") || fates.has("unknown") ? inbound.map(sessionKey) : [];
}
