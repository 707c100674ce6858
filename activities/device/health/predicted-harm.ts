/** Reads, in the session of planning, what a change would take away from the live network, and what it would leak. */
import { exposures, newAggregates } from "../../../analysis/health/change-gains.ts";
import { sessionOf } from "../../../analysis/health/change-reach.ts";
import { type Setting, changedSettings } from "../../../analysis/health/changed-settings.ts";
import { writtenRoutes } from "../../../analysis/health/deleted-prefixes.ts";
import { subjectsDown } from "../../../analysis/health/expected-state.ts";
import { managementLeaks } from "../../../analysis/health/management-leaks.ts";
import type { PlannedChange } from "../../../analysis/health/plan-checks.ts";
import {
  keptSubnets,
  narrowedSubnets,
  newSubnets,
  prefixLimits,
  stubbedSources,
} from "../../../analysis/health/removals.ts";
import { readFacts } from "../../../analysis/links/read-facts.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { AffectedRoutes, RouteLoss } from "../../../plan/filters/affected-routes.ts";
import type { DevicePlan } from "../../../plan/section/plan-device.ts";
import { NO_SUBJECTS } from "../../../plan/state/expected-state.ts";
import { type Exposure, foreignAggregates, predictLeaks } from "../../../plan/state/predict-leaks.ts";
import { type Removals, overriddenRoute, predictLosses } from "../../../plan/state/predict-losses.ts";
import { StateRead } from "../../../plan/state/state-read.ts";
import type { SectionRequest } from "../section-request.ts";
import { errorText } from "../write/device-attempt.ts";
import { readTables } from "./read-tables.ts";

type Harm = Required<Omit<AffectedRoutes, "format">>;

const NO_REMOVALS = {
  sessions: [],
  severed: [],
  ports: [],
  deleted: [],
  limits: [],
  narrowed: [],
  subnets: [],
  stubbed: [],
};
const NO_HARM: Harm = { losses: [], leaks: [], aggregates: [], notes: [] };

/** None for a device whose tables are unreadable: the check then decides. `ofPolicy` are the losses by its changed filters. */
export async function predictedHarm(
  { connection, observed, knowledge, access }: SectionRequest,
  { expected: after, operations, routing = [] }: DevicePlan,
  section: PlanSection,
  ofPolicy: readonly RouteLoss[],
): Promise<Harm> {
  if (section.state?.reach === undefined) return NO_HARM;
  const change = { schema: after.schema, profile: knowledge.profile, before: observed.tree, after };
  const settings = changedSettings(change, operations);
  const listsPrefixes = section.state.countsOnly === undefined;
  const listed = listsPrefixes ? settings : [];
  const rejected = listsPrefixes ? ofPolicy.filter(({ isRejected }) => isRejected) : [];
  const removals: Removals = { ...removalsOf(section, change, settings), ...writtenRoutes(change, listed), rejected };
  const aggregates = newAggregates(listed);
  const needsLists = Object.values({ ...removals, aggregates }).some((each) => each.length > 0);
  const exposed = withoutInternal(exposures(settings, routing), change);
  const ofManagement = managementLeaks(change, routing, access.address);
  if (!needsLists && exposed.length === 0) return { ...NO_HARM, leaks: ofManagement };
  const read = new StateRead(await readTables(connection, change, { describe: errorText, countsOnly: !needsLists }));
  const addsSession = subjectsDown({ ...change, before: after, after: observed.tree }).sessions.length > 0;
  const losses = predictLosses(read, removals, { addsSession, listsPrefixes, keptSubnets: keptSubnets(change) });
  return {
    losses: withPeerAs(losses, change),
    leaks: [...predictLeaks(read, exposed), ...ofManagement],
    aggregates: foreignAggregates(read, aggregates),
    notes: removals.forwards.flatMap(({ name }) => overrideNote(read, name)),
  };
}

/** A drain is meant to end the sessions over its ports, and to leave their subnets. */
function removalsOf(
  { state, takesDown = NO_SUBJECTS, deletedPrefixes = [] }: PlanSection,
  change: PlannedChange,
  settings: readonly Setting[],
): Omit<Removals, "discards" | "forwards" | "rejected"> {
  const { countsOnly, isDrain, reach } = state ?? {};
  const severed = reach?.severs ?? [];
  if (countsOnly) return { ...NO_REMOVALS, ...(!isDrain && { sessions: takesDown.sessions, severed }) };
  return {
    sessions: takesDown.sessions,
    severed,
    ports: isDrain ? [] : takesDown.interfaces,
    deleted: deletedPrefixes,
    limits: prefixLimits(settings),
    narrowed: narrowedSubnets(change, reach?.ports ?? []),
    subnets: newSubnets(change, reach?.ports ?? []),
    stubbed: stubbedSources(change, reach ?? {}),
  };
}

function overrideNote(read: StateRead, name: string): readonly string[] {
  const route = overriddenRoute(read, name);
  if (route === undefined) return [];
  const subject = `the static route to ${name.replace(/@default$/u, "")}`;
  return [`${subject} may take traffic from today's route to ${route}, and no check tests its next hop`];
}

function withPeerAs(losses: readonly RouteLoss[], { before, profile }: PlannedChange): readonly RouteLoss[] {
  if (losses.length === 0) return losses;
  const { peers } = readFacts(before, profile);
  return losses.map((loss) => {
    const peerAs = peers.find((peer) => sessionOf(peer) === (loss.row.of ?? loss.row.key))?.peerAs;
    return typeof peerAs === "number" ? { ...loss, peerAs } : loss;
  });
}

/** No table tells the type of a session that does not exist yet. */
function withoutInternal(exposed: readonly Exposure[], { after, profile }: PlannedChange): readonly Exposure[] {
  if (exposed.length === 0) return exposed;
  const { peers } = readFacts(after, profile);
  const internal = peers.filter(({ localAs, peerAs }) => localAs !== undefined && localAs === peerAs).map(sessionOf);
  return exposed.filter(({ session }) => !internal.includes(session));
}
