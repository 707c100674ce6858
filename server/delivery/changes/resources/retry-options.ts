/** The retry of a waiting service keeps the health checks, the rollout and the agent of the request that put it. */
import type { ScopedRole } from "../../../../model/scoped-roles.ts";
import { serviceReach } from "../../scopes/reach.ts";
import { coversReach } from "../../scopes/scope-refusal.ts";
import type { PlanOptions } from "../../../../contract/workflows.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { type ChangedDevice, matchingDevices } from "../../../../plan/rollout/plan-rollout.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { monitoredResources } from "../../../../analysis/health/assign-checks.ts";

/** Permissions, such as that to change management access, were given for one plan and are not kept. */
type KeptOptions = Partial<
  Pick<
    PlanOptions,
    | "policy"
    | "checks"
    | "checkTiming"
    | "serviceChecks"
    | "expectLoss"
    | "expectGain"
    | "stateCheck"
    | "rollout"
    | "agent"
  >
>;

/** None if the revision was only recorded, or has been pruned. */
export async function originalOptions(store: GraphStore, revision: number): Promise<KeptOptions> {
  const cause = (await store.revision(revision))?.cause;
  const view = cause?.kind === "change" ? await store.plan(cause.plan) : undefined;
  if (view === undefined) return {};
  const { policy, checks, checkTiming, serviceChecks, expectLoss, expectGain, stateCheck, rollout, agent } = (
    await planContents(store, view.plan)
  ).options;
  return {
    policy,
    checks,
    ...(checkTiming && { checkTiming }),
    serviceChecks,
    ...(expectLoss && { expectLoss }),
    ...(expectGain && { expectGain }),
    ...(stateCheck === "skip" && { stateCheck }),
    rollout,
    ...(agent && { agent }),
  };
}

/** The services that another request's plan may include. The others get a plan of their own. */
export async function includableServices(
  store: GraphStore,
  waiting: readonly Pick<ServiceState, "name" | "revision" | "targets">[],
  roles: readonly ScopedRole[] | undefined,
): Promise<string[]> {
  const names: string[] = [];
  for (const service of waiting) {
    const { name, revision } = service;
    // It would get the whole request refused.
    if (roles !== undefined && !(await coversReach(store, roles, serviceReach(service)))) continue;
    const { checks = [], rollout, agent } = await originalOptions(store, revision);
    if (checks.length === 0 && rollout === undefined && agent === undefined) names.push(name);
  }
  return names;
}

export interface RetryScope {
  readonly services: readonly Pick<ServiceState, "name" | "details" | "targets">[];
  readonly planned: readonly ChangedDevice[];
  readonly changed: readonly ChangedDevice[];
}

/** A plan is refused for a check or canary that matches nothing in it, and a retry covers only a part of the request. */
export function narrowOptions(options: KeptOptions, { services, planned, changed }: RetryScope): KeptOptions {
  const isMonitored = services.some((each) => each.targets.some((id) => monitoredResources(each, id).length > 0));
  const checks = options.checks
    ?.filter(({ check }) => check !== "resources" || isMonitored)
    .map((each) => (each.devices === undefined ? each : { ...each, devices: matching(each.devices, planned) }))
    .filter(({ devices }) => devices?.length !== 0);
  if (typeof options.rollout?.canary !== "object") return { ...options, checks };
  const canaries = matching(options.rollout.canary, changed);
  return { ...options, checks, rollout: { ...options.rollout, canary: canaries.length === 0 ? 1 : canaries } };
}

function matching(selectors: readonly string[], devices: readonly ChangedDevice[]): string[] {
  return selectors.filter((each) => matchingDevices(each, devices).length > 0);
}
