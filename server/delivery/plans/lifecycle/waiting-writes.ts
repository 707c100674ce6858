/** The writes that applied plans have not made, because a resource waits for other configuration. */
import { servicesOf } from "../../../../graph/journal/check-body.ts";
import { recordFact } from "../../../../graph/plans/plan-facts.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { WriteAtRisk } from "../../../../plan/lifecycle/change.ts";
import type { DeviceId, RevisionBody, ServiceState } from "../../../../services/desired-state.ts";
import { instanceDifferences } from "../../../../services/ownership/instance-differences.ts";
import { waitingConditions, waitingDevices } from "../../../../services/resources/conditions.ts";

/** Without the name of its device, which can change without a revision. */
type WaitingWrite = Omit<WriteAtRisk, "name">;

interface Known {
  readonly revision: number;
  readonly writes: readonly WaitingWrite[];
}

/** Every read of a change asks, and only a revision changes the answer. */
const known = new WeakMap<GraphStore, Known>();

/** Without the services from before 0.31, whose changes were applied while they waited. */
export async function waitingWrites(store: GraphStore): Promise<readonly WaitingWrite[]> {
  const revision = await store.currentRevision();
  const last = known.get(store);
  if (last?.revision === revision) return last.writes;
  const writes: WaitingWrite[] = [];
  for (const service of (await store.services()).filter(({ details }) => details?.isGuarded === true))
    for (const [device, [condition]] of Map.groupBy(waitingConditions(service), (each) => each.device)) {
      const message = `service ${service.name} waits: ${condition?.message ?? ""}`;
      for (const plan of await requestingPlans(store, service, device))
        writes.push({ plan, device, message, waits: true });
    }
  known.set(store, { revision, writes });
  return writes;
}

/** Marks the plans whose waits this revision has ended without their change. `isUndo`: it is a revert or a rollback. */
export async function recordDroppedWaits(
  store: GraphStore,
  { body, revision, isUndo }: { readonly body: RevisionBody; readonly revision: number; readonly isUndo: boolean },
): Promise<void> {
  const names = servicesOf(body);
  if (names.length === 0 || revision <= ((await store.prunedAt())?.revision ?? 0)) return;
  const { services } = await store.desiredState({ devices: [], services: names }, { revision: revision - 1 });
  for (const before of services.values())
    for (const device of before.details?.isGuarded === true ? new Set(waitingDevices(before)) : []) {
      const after = await store.service(before.name, { revision });
      const isRemoved = after?.targets.includes(device) !== true;
      if (!isRemoved && !(isUndo && instanceDifferences(before, after).length > 0)) continue;
      const name = (await store.device(device))?.name ?? device;
      const message = `${name}: service ${before.name} was ${isUndo ? "reverted" : "removed"} while it waited`;
      const plans = await requestingPlans(store, before, device);
      // If it still waits, only the newest edit was undone.
      for (const plan of after !== undefined && waitingDevices(after).includes(device) ? plans.slice(0, 1) : plans)
        await recordFact(store, (await store.plan(plan))?.plan.step?.procedure ?? plan, "WriteDropped", message);
    }
}

/** The plans that created or edited the service during this wait. One that only let it proceed elsewhere is not among them. */
async function requestingPlans(store: GraphStore, service: ServiceState, device: DeviceId): Promise<readonly string[]> {
  const oldest = (await store.prunedAt())?.revision ?? 0;
  const plans: string[] = [];
  for (let put: ServiceState | undefined = service; put !== undefined && put.revision > oldest;) {
    const before: ServiceState | undefined = await store.service(service.name, { revision: put.revision - 1 });
    const waited = before !== undefined && waitingDevices(before).includes(device) ? before : undefined;
    const cause = (await store.revision(put.revision))?.cause;
    const isRequest = waited === undefined || instanceDifferences(waited, put).length > 0;
    if (isRequest && cause?.kind === "change") plans.push(cause.plan);
    put = waited;
  }
  return plans;
}
