/** Reads the routes that a plan's change of routing policy affects, in the session of planning. */
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import { affectedRoutes } from "../../plan/filters/affected-routes.ts";
import { type RouteReader, listRoutes } from "../../plan/filters/list-routes.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import type { PrefixSource } from "../../plan/state/prefix-source.ts";
import { canReadTables } from "../../providers/read-state.ts";
import { inTurns } from "../../runtime/in-turns.ts";
import { problemText } from "./health/read-tables.ts";
import type { SectionRequest } from "./section-request.ts";

/** No list starts after this time, so that a slow device cannot use up the time of planning. */
const LISTING_MS = 60_000;

/** The digest of an AffectedRoutes. Undefined if the plan changes no routing policy, or the device cannot list routes. */
export async function storeAffectedRoutes(request: SectionRequest, plan: DevicePlan): Promise<string | undefined> {
  const { connection, documents } = request;
  const { routing = [] } = plan;
  const changesSessions = routing.some(({ verdict, sessions }) => verdict !== "same" && sessions.length > 0);
  if (!isReviewed(request) || !changesSessions || !canReadTables(connection)) return undefined;
  const source = connection.prefixSource?.();
  if (source === undefined) return undefined;
  const listed = await listRoutes(routing, {
    tables: connection.tableSource(),
    prefixes: withDeadline(source, performance.now() + LISTING_MS),
    describe: (error) => problemText(error instanceof Error ? error.message : String(error)),
  });
  return documents.put(canonicalText(await inTurns(affectedRoutes(listed))));
}

/** The step of a running procedure was reviewed as its preview. */
function isReviewed({ purpose, options }: SectionRequest): boolean {
  return purpose === "plan" && options.step === undefined;
}

function withDeadline(source: PrefixSource, deadline: number): RouteReader["prefixes"] {
  const inTime = (read: () => Promise<readonly string[]>): Promise<readonly string[]> =>
    performance.now() < deadline ? read() : Promise.reject(new Error("the earlier lists took too long"));
  return {
    received: (scope) => inTime(() => source.received(scope)),
    sent: (scope) => inTime(() => source.sent(scope)),
    known: (scope) => inTime(() => source.known(scope)),
  };
}
