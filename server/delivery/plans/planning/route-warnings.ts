/** Today's routes: the warnings that a plan keeps beside its documents, and the losses for which it is refused. */
import type { Surroundings } from "../../../../analysis/health/neighborhood.ts";
import { exceptPatterns } from "../../../../analysis/health/plan-state.ts";
import type { ListedRoutes } from "../../../../contract/planned-devices.ts";
import { readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ProcedureTerms, Step } from "../../../../plan/documents/procedure-terms.ts";
import { type AffectedRoutes, ROUTES_FORMAT } from "../../../../plan/filters/affected-routes.ts";
import {
  type DeviceRoutes,
  type RoundRoutes,
  planLosses,
  planRouteWarnings,
  procedureLosses,
  procedureRouteWarnings,
} from "../../../../plan/filters/route-warnings.ts";
import { unstatedLeaks } from "../../../../plan/filters/unstated-leaks.ts";
import type { StepPlace } from "../../../../plan/procedure/steps.ts";
import { sessionKey } from "../../../../plan/state/totals.ts";
import { resourcesOn } from "../../../../services/instance-details.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { type PlanContents, revisionBody } from "../../../base/stored/stored-plan.ts";
import type { PlannedChange } from "../pending-change.ts";
import { refuseUnstatedLosses } from "./unstated-losses.ts";

type RouteContents = Pick<PlanContents, "routes" | "routeWarnings">;

type Statements = readonly string[] | undefined;
type Previews = readonly (StepPlace & { readonly forward: Pick<PlanContents, "routes" | "options"> })[];

export async function refuseRouteLosses(store: GraphStore, planned: PlannedChange): Promise<void> {
  const { request, routes, neighborhood } = planned;
  const { expectLoss, expectGain } = request.options;
  const devices = await loadRoutes(store, routes, expectLoss);
  const around = Object.values(neighborhood?.devices ?? {});
  const open = devices.some((each) => each.routes.leaks !== undefined) ? await openPeers(store, planned) : undefined;
  const leaks = devices.flatMap(({ name, routes }) => {
    const managed = Object.keys(around.find((each) => each.name === name)?.peers ?? {});
    return unstatedLeaks({ ...routes, name, managed, open: open?.get(name) ?? [] }, expectGain);
  });
  refuseUnstatedLosses(request, [...planLosses(devices.map((each) => withSecondUplinks(each, around))), ...leaks]);
}

/** By the name of a device, the sessions for which the plan's documents say `allRoutes`. */
async function openPeers(
  store: GraphStore,
  { request, sections }: PlannedChange,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const services = request.body === undefined ? [] : ((await revisionBody(store, request.body))?.services ?? []);
  const puts = services.filter((each) => each.kind === "put");
  const sessionsOn = (device: string): readonly string[] =>
    puts
      .flatMap(({ details }) => resourcesOn(details, device))
      .flatMap(({ name: peer, vrf, allRoutes }) => (allRoutes ? sessionKey({ peer, vrf }) : []));
  return new Map(sections.map(({ device, name }) => [name, sessionsOn(device)]));
}

/** A neighbor advertises only its best path, so it may have another to the same AS that this device does not see. */
function withSecondUplinks(device: DeviceRoutes, around: readonly Surroundings[]): DeviceRoutes {
  const others = new Set(around.flatMap(({ name, externalAs }) => (name === device.name ? [] : externalAs)));
  const losses = device.routes.losses.map((loss) =>
    loss.table === "bgp-received" && others.has(loss.peerAs ?? 0) ? { ...loss, isCertain: false } : loss,
  );
  return { ...device, routes: { ...device.routes, losses } };
}

export async function routeContents(
  store: GraphStore,
  routes: readonly ListedRoutes[],
  stated: Statements,
): Promise<RouteContents> {
  if (routes.length === 0) return {};
  return { routes, routeWarnings: planRouteWarnings(await loadRoutes(store, routes, stated)) };
}

/** `previews` are those of its changes, in order. */
export async function procedureRouteContents(
  store: GraphStore,
  terms: ProcedureTerms,
  previews: Previews,
): Promise<Pick<PlanContents, "routeWarnings">> {
  const routeWarnings = procedureRouteWarnings(await loadRounds(store, terms, previews));
  return routeWarnings.length === 0 ? {} : { routeWarnings };
}

/** For the losses that would fail one of its `check` steps. */
export async function refuseProcedureLosses(
  store: GraphStore,
  { options, follows }: Pick<PlannedChange["request"], "options" | "follows">,
  terms: ProcedureTerms,
  previews: Previews,
): Promise<void> {
  const losses = procedureLosses(await loadRounds(store, terms, previews));
  refuseUnstatedLosses({ options: { ...options, preview: {} }, follows }, losses);
}

async function loadRounds(
  store: GraphStore,
  { rounds }: ProcedureTerms,
  previews: Previews,
): Promise<readonly RoundRoutes[]> {
  const loaded: RoundRoutes[] = [];
  for (const [round, { steps }] of rounds.entries()) {
    const changes = new Map<number, readonly DeviceRoutes[]>();
    for (const { index, forward } of previews.filter((each) => each.round === round))
      changes.set(index, await loadRoutes(store, forward.routes ?? [], forward.options.expectLoss));
    loaded.push({ steps: steps.map(withPatterns), changes });
  }
  return loaded;
}

function withPatterns(step: Step): Step {
  return step.kind === "check" ? { ...step, except: exceptPatterns(step.except ?? []) } : step;
}

async function loadRoutes(
  store: GraphStore,
  listed: readonly ListedRoutes[],
  expectLoss: Statements,
): Promise<readonly DeviceRoutes[]> {
  const devices: DeviceRoutes[] = [];
  for (const each of listed) {
    const section = await storedSection(store, each.section);
    const read = (digest: string): Promise<string> => store.documents.getText(digest);
    const routes = await readFormat<AffectedRoutes>(read, each.routes, ROUTES_FORMAT);
    devices.push({ ...section, routes, expectLoss });
  }
  return devices;
}
