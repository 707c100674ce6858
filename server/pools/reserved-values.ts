/** Values that no service holds, but that an unfinished plan may have left on a device. */
import { PlanState } from "../../contract/plan-state.ts";
import { sharedDocument } from "../../graph/documents/shared-documents.ts";
import type { PlanView } from "../../graph/reads.ts";
import { isLostDocument } from "../../graph/store-error.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { DeviceId, RevisionBody } from "../../services/desired-state.ts";
import type { Holding } from "../../services/pools/holdings.ts";
import type { PoolMove } from "../../services/pools/pool-types.ts";
import { IN_SYNC } from "../devices/device-views.ts";
import { committedRevision } from "../plans/stored-plan.ts";

export interface ReservedValue extends Holding {
  readonly plan: string;
  readonly devices: readonly DeviceId[];
}

/**
 * A per-device plan frees its values before it writes a device, and a plan that could not be undone has written values
 * that it never took. Both stay reserved while such a device is not in sync. The caller leaves out those that are held.
 */
export async function reservedValues(store: GraphStore): Promise<readonly ReservedValue[]> {
  const reserved: ReservedValue[] = [];
  for (const view of await store.plans([PlanState.applying, PlanState.partial])) {
    const moves = await movesOf(store, view);
    if (moves.length === 0) continue;
    const revision = await committedRevision(store, view);
    const behind = await devicesBehind(store, view, revision, new Set(moves.flatMap(({ devices }) => devices)));
    for (const { service, takes, frees, devices: all } of moves) {
      const devices = all.filter((id) => behind.has(id));
      for (const each of devices.length === 0 ? [] : revision === undefined ? takes : frees)
        reserved.push({ ...each, service, plan: view.plan.plan, devices });
    }
  }
  return reserved;
}

async function movesOf(store: GraphStore, { plan: { body } }: PlanView): Promise<readonly PoolMove[]> {
  if (body === undefined) return [];
  try {
    const { basis } = await sharedDocument<RevisionBody>((digest) => store.documents.getText(digest), body);
    return basis.pools?.moves ?? [];
  } catch (error) {
    // The plan was pruned.
    if (isLostDocument(error)) return [];
    throw error;
  }
}

const UNDONE: ReadonlySet<string> = new Set(["not-applied", "rolled-back", "compensated"]);

/** Those that may be on the other side of the plan than desired state is. */
async function devicesBehind(
  store: GraphStore,
  { plan, latest }: PlanView,
  revision: number | undefined,
  devices: ReadonlySet<DeviceId>,
): Promise<ReadonlySet<DeviceId>> {
  const outcomes = new Map((await store.outcomes(plan.plan)).map(({ device, outcome }) => [device, outcome.kind]));
  const behind = new Set<DeviceId>();
  for (const id of devices) {
    const outcome = outcomes.get(id) ?? "not-applied";
    if (revision === undefined ? UNDONE.has(outcome) : outcome === "applied") continue;
    if (((await store.device(id))?.state ?? "removed") === "removed") continue;
    const sync = await store.condition({ kind: "device", id }, IN_SYNC);
    const isLater = revision === undefined ? (sync?.time ?? "") >= latest.time : (sync?.revision ?? 0) >= revision;
    if (sync?.status !== "true" || !isLater) behind.add(id);
  }
  return behind;
}
