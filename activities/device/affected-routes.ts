/** Reads the routes that a plan's change of routing policy affects, in the session of planning. */
import { yangRouteSources } from "../../analysis/health/yang-prefixes.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import { affectedRoutes } from "../../plan/filters/affected-routes.ts";
import { type RouteSources, listRoutes } from "../../plan/filters/list-routes.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import { canReadState, canReadTables } from "../../providers/read-state.ts";
import { inTurns } from "../../runtime/in-turns.ts";
import { problemText } from "./health/read-tables.ts";
import type { SectionRequest } from "./section-request.ts";

/** No list starts after this time, so that a slow device cannot use up the time of planning. */
const LISTING_MS = 60_000;

/** The digest of an AffectedRoutes. Undefined if the plan changes no routing policy, or the device cannot list routes. */
export async function storeAffectedRoutes(request: SectionRequest, plan: DevicePlan): Promise<string | undefined> {
  const { routing = [] } = plan;
  const changesSessions = routing.some(({ verdict, sessions }) => verdict !== "same" && sessions.length > 0);
  if (!isReviewed(request) || !changesSessions) return undefined;
  const sources = sourcesOf(request);
  if (sources === undefined) return undefined;
  const deadline = performance.now() + LISTING_MS;
  const listed = await listRoutes(routing, {
    ...sources,
    isLate: () => performance.now() >= deadline,
    describe: (error) => problemText(error instanceof Error ? error.message : String(error)),
  });
  return request.documents.put(canonicalText(await inTurns(affectedRoutes(listed))));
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
