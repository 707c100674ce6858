/** A file that moves to another origin is pruned by the plan of the old one, and put by the plan of the new one. A rename is a move too. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";

/** The digests of revision bodies, by a name such as `plan p-7k2m4xqa`. */
type Bodies = ReadonlyMap<string, string | undefined>;

/** `removing` warns of the services that this body removes and an open plan or one of `others` moves; `moving` of the reverse. */
export async function moveWarnings(
  store: GraphStore,
  body: string | undefined,
  others: Bodies = new Map(),
): Promise<Record<"removing" | "moving", readonly string[]>> {
  const own = await removedOrMoved(store, body);
  const [removing, moving]: [string[], string[]] = [[], []];
  if (own.size === 0) return { removing, moving };
  const open = await store.plans([PlanState.waiting, PlanState.held]);
  for (const [name, other] of [...open.map(({ plan }) => [`plan ${plan.plan}`, plan.body] as const), ...others])
    for (const [service, effect] of await removedOrMoved(store, other)) {
      if ((own.get(service) ?? effect) === effect) continue;
      if (effect === "moved")
        removing.push(
          `this plan removes service ${service}, which ${name} moves. Apply that one first, then plan again`,
        );
      else moving.push(`${name} removes service ${service}, which this plan moves. Apply this one first`);
    }
  return { removing, moving };
}

async function removedOrMoved(
  store: GraphStore,
  body: string | undefined,
): Promise<ReadonlyMap<string, "removed" | "moved">> {
  const effects = new Map<string, "removed" | "moved">();
  const origins = new Map((await store.services()).map(({ name, details }) => [name, details?.origin]));
  for (const write of (await unlessPruned(revisionBody(store, body)))?.services ?? []) {
    if (write.kind === "put" && write.renamedFrom !== undefined) effects.set(write.renamedFrom, "moved");
    const origin = origins.get(write.name);
    if (origin === undefined || effects.has(write.name)) continue;
    if (write.kind === "remove") effects.set(write.name, "removed");
    else if ((write.details?.origin ?? origin) !== origin) effects.set(write.name, "moved");
  }
  return effects;
}
