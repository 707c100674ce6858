/** Reads the routes that a plan affects, in the session of planning. */
import { yangRouteSources } from "../../analysis/health/yang-prefixes.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import { type AffectedRoutes, ROUTES_FORMAT, affectedRoutes } from "../../plan/filters/affected-routes.ts";
import { type RouteSources, listRoutes } from "../../plan/filters/list-routes.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import { canReadState, canReadTables } from "../../providers/read-state.ts";
import { inTurns } from "../../runtime/in-turns.ts";
import { predictedHarm } from "./health/predicted-harm.ts";
import { problemText } from "./health/read-tables.ts";
import type { SectionRequest } from "./section-request.ts";

/** No list starts after this time, so that a slow device cannot use up the time of planning. */
const LISTING_MS = 60_000;

/** The digest of an AffectedRoutes. Undefined if the plan affects no route, or the device cannot list routes. */
export async function storeAffectedRoutes(
  request: SectionRequest,
  plan: DevicePlan,
  section: PlanSection,
): Promise<string | undefined> {
  if (!isReviewed(request)) return undefined;
  const ofPolicy = await routesOfPolicy(request, plan);
  const harm = await predictedHarm(request, plan, section, ofPolicy?.losses ?? []);
  if (ofPolicy === undefined && Object.values(harm).every((each) => each.length === 0)) return undefined;
  const { losses, leaks, aggregates, notes } = harm;
  const routes: AffectedRoutes = {
    format: ROUTES_FORMAT,
    notes: [...(ofPolicy?.notes ?? []), ...notes],
    losses: [...(ofPolicy?.losses ?? []), ...losses],
    ...(leaks.length > 0 && { leaks }),
    ...(aggregates.length > 0 && { aggregates }),
  };
  return request.documents.put(canonicalText(routes));
}

async function routesOfPolicy(request: SectionRequest, plan: DevicePlan): Promise<AffectedRoutes | undefined> {
  const { routing = [] } = plan;
  const changesSessions = routing.some(
    ({ verdict, sessions, isNew }) => verdict !== "same" && sessions.length > 0 && isNew !== true,
  );
  if (!changesSessions) return undefined;
  const sources = sourcesOf(request);
  if (sources === undefined) return undefined;
  const deadline = performance.now() + LISTING_MS;
  const listed = await listRoutes(routing, {
    ...sources,
    isLate: () => performance.now() >= deadline,
    describe: (error) => problemText(error instanceof Error ? error.message : String(error)),
  });
  return inTurns(affectedRoutes(listed));
}

/** The step of a running procedure was reviewed as its preview. */
function isReviewed({ purpose, options }: SectionRequest): boolean {
  return purpose === "plan" && options.step === undefined;
}

function sourcesOf({ connection, observed, knowledge }: SectionRequest): RouteSources | undefined {
  if (canReadTables(connection)) {
    const prefixes = connection.prefixSource?.();
    return prefixes && { tables: connection.tableSource(), prefixes };
  }
  if (!canReadState(connection)) return undefined;
  const { schema } = observed.tree;
  return yangRouteSources({ schema, profile: knowledge.profile }, (path) => connection.readState(schema, path));
}
