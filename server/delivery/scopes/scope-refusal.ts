/** Compares what someone acts on with the scope of their roles. */
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type RoleHolder, type ScopedRole, covers, rolesText, scopeFor } from "../../../model/scoped-roles.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { withImpliedRoles } from "../../base/identity/caller.ts";
import { type Reach, planReach } from "./reach.ts";

export interface ScopedActor {
  readonly actor: string;
  readonly scope: readonly ScopedRole[];
}

/** The present roles of a user. Undefined if the name is no user's. */
export function rolesOfUser({ users }: Pick<GraphStore, "users">, name: string): RoleHolder | undefined {
  const user = users.table.users.find((each) => each.name === name);
  return user && { roles: withImpliedRoles(user.roles), scopedRoles: user.scopedRoles };
}

export function scopeText({ actor, scope }: ScopedActor): string {
  return `${actor} has ${rolesText({ roles: [], scopedRoles: scope }) || "no role for this"}`;
}

/** Undefined if the scope covers all of the reach. Labels count as they are now. */
export async function scopeRefusal(store: GraphStore, who: ScopedActor, reach: Reach): Promise<string | undefined> {
  const outside = new Map<string, string>();
  const seen = new Set<string>();
  for (const { id, service } of reach.devices) {
    if (seen.has(id)) continue;
    seen.add(id);
    const device = await store.device(id);
    if (device !== undefined && covers(who.scope, device)) continue;
    outside.set(id, `${device?.name ?? id}${service === undefined ? "" : ` (target of service ${service})`}`);
  }
  const reasons = [
    ...(outside.size === 0 ? [] : [`which does not cover ${namesText([...outside.values()])}`]),
    ...(reach.fleetWide.length === 0
      ? []
      : [`but the role without a selector is needed for ${namesText([...new Set(reach.fleetWide)])}`]),
  ];
  return reasons.length === 0 ? undefined : `${scopeText(who)}, ${reasons.join("; ")}`;
}

export async function coversReach(store: GraphStore, scope: readonly ScopedRole[], reach: Reach): Promise<boolean> {
  return (await scopeRefusal(store, { actor: "", scope }, reach)) === undefined;
}

/** Every decision on a plan needs one of the roles on each of its devices. */
export async function planScopeRefusal(
  store: GraphStore,
  plan: PlanRecord,
  {
    actor,
    holder,
    needed,
  }: { readonly actor: string; readonly holder: RoleHolder; readonly needed: readonly string[] },
): Promise<string | undefined> {
  const scope = scopeFor(holder, needed);
  if (scope === undefined) return undefined;
  if (scope.length === 0) return `${actor} needs the role ${needed.join(" or ")}`;
  const refusal = await scopeRefusal(store, { actor, scope }, await planReach(store, plan));
  return refusal && `plan ${plan.plan} is out of scope: ${refusal}`;
}
