/** What decommissioning changes in desired state, and whether a plan for it still holds. */
import { canonicalText } from "../../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import { decommissionBody } from "../../../../services/ownership/decommission.ts";
import type { CompiledSubmission } from "../../compile-context.ts";
import { refusedBecause } from "../../../base/refused-error.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";

/** The proposal has no devices, so its plan reads and writes none. */
export async function compileDecommission(store: GraphStore, ids: readonly string[]): Promise<CompiledSubmission> {
  const removed = await removedReasons(store, ids);
  if (removed.length > 0) throw refusedBecause(removed);
  const { state, body } = await bodyNow(store, ids);
  return { state, proposal: { body, explanations: [], devices: [], wishes: [] } };
}

async function bodyNow(store: GraphStore, ids: readonly string[]) {
  const state = await store.desiredState({ devices: ids, services: "all" });
  const [all, leaving] = [await store.devices(), new Set(ids)];
  const body = decommissionBody(state, {
    leaving: all.filter(({ id }) => leaving.has(id)),
    remaining: all.filter(({ id }) => !leaving.has(id)),
  });
  return { state, body };
}

/** A quarantined device is not locked, so its unfinished transaction does not count. */
export async function refuseWhileApplied(store: GraphStore, ids: readonly string[]): Promise<void> {
  for (const { request } of store.locks.list().holders) {
    const id = ids.find((each) => request.keys.includes(`device/${each}`));
    const plan = request.transaction === undefined ? undefined : store.transactions.find(request.transaction)?.plan;
    if (id === undefined || plan === undefined) continue;
    const name = (await store.device(id))?.name ?? id;
    const remedy = `tenure plan cancel ${plan}`;
    const message = `plan ${plan} is being applied to ${name}. Wait for it to end, or run: ${remedy}`;
    throw refusedBecause([{ ...deviceReason("busy", name, message), remedy }]);
  }
}

export async function removedReasons(store: GraphStore, ids: Iterable<string>): Promise<readonly Reason[]> {
  const reasons: Reason[] = [];
  for (const id of ids) {
    const device = await store.device(id);
    if (device?.state !== "removed") continue;
    const how = device.decommissionedAt === undefined ? "removed" : "decommissioned";
    reasons.push(deviceReason("device-removed", device.name, `device ${device.name} was ${how}`));
  }
  return reasons;
}

/** Why a body cannot be committed: it names a removed device, or it decommissions devices whose services changed. */
export async function lifecycleStaleness(store: GraphStore, body: RevisionBody): Promise<readonly Reason[]> {
  const { removedDevices = [] } = body;
  const removed = await removedReasons(
    store,
    new Set([
      ...removedDevices,
      ...body.devices.map(({ device }) => device),
      ...body.services.flatMap((write) => (write.kind === "put" ? write.targets : [])),
    ]),
  );
  if (removed.length > 0 || removedDevices.length === 0) return removed;
  // The basis, to which pools add, has its own check.
  const now = { ...(await bodyNow(store, removedDevices)).body, basis: body.basis };
  if (canonicalText(now) === canonicalText(body)) return [];
  const names = (await store.devices()).flatMap(({ id, name }) => (removedDevices.includes(id) ? name : []));
  return [{ code: "stale", message: `the services of ${namesText(names)} changed since the plan was made` }];
}
