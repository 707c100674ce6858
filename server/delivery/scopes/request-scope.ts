/** Checks a request against the caller's scoped roles, in the way that its route declares. */
import type { DriftWatch } from "../../../contract/api/devices/watches.ts";
import type { RouteScope } from "../../../contract/api/route.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isSelector, namesIn } from "../../../model/device-selector.ts";
import { coversSelector } from "../../../model/scoped-roles.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import { findPlan } from "../plans/find-plan.ts";
import { findService, findServices } from "../../intent/services/service-views.ts";
import { forbidden } from "../../base/identity/caller.ts";
import { type Reach, deviceReach, fleetReach, joinReach, serviceReach } from "./reach.ts";
import { type ScopedActor, planScopeRefusal, scopeRefusal, scopeText } from "./scope-refusal.ts";
import type { TemporalPort } from "../../../runtime/temporal/temporal-port.ts";
import { plannerOf } from "../plans/unrecorded-plans.ts";

/** The path parameters and validated body fields that scopes are found from. */
export interface ScopedRequest {
  readonly params: Readonly<Partial<Record<"device" | "plan" | "service" | "name", string>>>;
  readonly body: {
    readonly name?: string;
    readonly devices?: readonly string[];
    readonly service?: string;
    readonly services?: readonly string[];
  };
}

export interface ScopeContext {
  readonly store: GraphStore;
  readonly temporal: TemporalPort;
  readonly watches: readonly DriftWatch[];
}

/** Errors: 403, or 404 for an unknown name. */
export async function requireScope(
  { store, temporal, watches }: ScopeContext,
  who: ScopedActor,
  kind: RouteScope,
  { params, body }: ScopedRequest,
): Promise<void> {
  const require = async (reach: Reach, remedy?: string, subject = "the request"): Promise<void> => {
    const reason = await scopeRefusal(store, who, reach);
    if (reason !== undefined) throw forbidden(`${subject} is out of scope: ${reason}`, remedy);
  };
  const nameYours = `name your devices, for example with the selector ${who.scope[0]?.selector ?? ""}`;
  switch (kind) {
    case "compiled":
    case "filtered":
      return;
    case "device":
    case "metadata":
      return require(await namedReach(store, [params.device ?? ""]));
    case "devices":
      if (body.devices !== undefined && body.devices.length > 0) return require(await namedReach(store, body.devices));
      if (body.service !== undefined) return require(serviceReach(await findService(store, body.service)), nameYours);
      throw forbidden(`a request that names no device is for all devices, but ${scopeText(who)}`, nameYours);
    case "service":
      return require(serviceReach(await findService(store, params.service ?? "")));
    case "services":
      if (body.services === undefined) return require(fleetReach("all services"), "name your services");
      return require(joinReach((await findServices(store, body.services)).map(serviceReach)));
    case "plan": {
      // Until it is recorded its devices are unknown, so it is only its author's.
      const planner = await plannerOf({ store, temporal }, params.plan ?? "");
      if (planner?.actor === who.actor) return;
      const { plan } = await findPlan(store, params.plan ?? "");
      const holder = { roles: [], scopedRoles: who.scope };
      const needed = who.scope.map(({ role }) => role);
      const reason = await planScopeRefusal(store, plan, { actor: who.actor, holder, needed });
      if (reason !== undefined) throw forbidden(reason);
      return;
    }
    case "watch": {
      if (body.devices !== undefined) await require(await watchReach(store, who, body.devices), nameYours);
      const present = watches.find(({ name }) => name === (params.name ?? body.name));
      if (present === undefined) return;
      const remedy = body.devices && "give your watch another name with --name";
      return require(await watchReach(store, who, present.devices), remedy, `the existing watch ${present.name}`);
    }
  }
}

async function namedReach(store: GraphStore, names: readonly string[]): Promise<Reach> {
  return deviceReach((await findDevices(store, names)).map(({ id }) => id));
}

/** A watch evaluates its selectors at each check, so the devices that they match today prove nothing. */
async function watchReach(store: GraphStore, { scope }: ScopedActor, devices: readonly string[]): Promise<Reach> {
  if (devices.length === 0) return fleetReach("a watch of all devices");
  const given = devices.flatMap(namesIn);
  const wider = given.filter((each) => isSelector(each) && !coversSelector(scope, each));
  const names = given.filter((each) => !isSelector(each));
  return joinReach([
    names.length === 0 ? deviceReach([]) : await namedReach(store, names),
    fleetReach(...wider.map((each) => `a watch of ${each}, which can come to match other devices`)),
  ]);
}
