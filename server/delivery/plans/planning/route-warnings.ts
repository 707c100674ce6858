/** The warnings about today's routes, which a plan keeps beside its documents. */
import { exceptPatterns } from "../../../../analysis/health/plan-state.ts";
import type { ListedRoutes } from "../../../../contract/planned-devices.ts";
import { readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ProcedureTerms, Step } from "../../../../plan/documents/procedure-terms.ts";
import { type AffectedRoutes, ROUTES_FORMAT } from "../../../../plan/filters/affected-routes.ts";
import {
  type DeviceRoutes,
  type RoundRoutes,
  planRouteWarnings,
  procedureRouteWarnings,
} from "../../../../plan/filters/route-warnings.ts";
import type { StepPlace } from "../../../../plan/procedure/steps.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import type { PlanContents } from "../../../base/stored/stored-plan.ts";

type RouteContents = Pick<PlanContents, "routes" | "routeWarnings">;

export async function routeContents(store: GraphStore, routes: readonly ListedRoutes[]): Promise<RouteContents> {
  if (routes.length === 0) return {};
  return { routes, routeWarnings: planRouteWarnings(await loadRoutes(store, routes)) };
}

/** `previews` are those of its changes, in order. */
export async function procedureRouteContents(
  store: GraphStore,
  { rounds }: ProcedureTerms,
  previews: readonly (StepPlace & { readonly forward: Pick<PlanContents, "routes"> })[],
): Promise<Pick<PlanContents, "routeWarnings">> {
  const loaded: RoundRoutes[] = [];
  for (const [round, { steps }] of rounds.entries()) {
    const changes = new Map<number, readonly DeviceRoutes[]>();
    for (const { index, forward } of previews.filter((each) => each.round === round))
      changes.set(index, await loadRoutes(store, forward.routes ?? []));
    loaded.push({ steps: steps.map(withPatterns), changes });
  }
  const routeWarnings = procedureRouteWarnings(loaded);
  return routeWarnings.length === 0 ? {} : { routeWarnings };
}

function withPatterns(step: Step): Step {
  return step.kind === "check" ? { ...step, except: exceptPatterns(step.except ?? []) } : step;
}

async function loadRoutes(store: GraphStore, listed: readonly ListedRoutes[]): Promise<readonly DeviceRoutes[]> {
  const devices: DeviceRoutes[] = [];
  for (const each of listed) {
    const { name, state, deletedPrefixes } = await storedSection(store, each.section);
    const read = (digest: string): Promise<string> => store.documents.getText(digest);
    const routes = await readFormat<AffectedRoutes>(read, each.routes, ROUTES_FORMAT);
    devices.push({ name, routes, ...(state && { state }), ...(deletedPrefixes && { deletedPrefixes }) });
  }
  return devices;
}
