/** Rollback to a revision. */
import type { Explanation } from "../../../services/ownership/explanation.ts";
import type { Submission } from "../../../contract/workflows.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceId, ServiceState } from "../../../services/desired-state.ts";
import { instanceChanges, rollback, targetsOf } from "../../../services/ownership/rollback.ts";
import { type CompileContext, type CompiledSubmission, orRefuse, schemasFor } from "../../inventory/compile-context.ts";
import { withCurrentKey } from "../../inventory/secrets/with-current-key.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { RollbackRequest } from "../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import { type ChangeContext, startChange } from "./start-change.ts";
import { withoutDecommissioned } from "../../inventory/devices/lifecycle/earlier-state.ts";
import { inDialectsOf } from "../../inventory/dialects/translate.ts";
import { withLearnedOrders } from "../../inventory/dialects/learned-orders.ts";

export async function submitRollback(
  context: ChangeContext,
  { to, devices: names, ...change }: RollbackRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { store } = context;
  const revision = await revisionOf(store, { revision: to });
  // Fails if the revision was pruned.
  await store.services({ revision });
  const devices = names === undefined ? "all" : (await findDevices(store, names)).map(({ id }) => id);
  return startChange(context, { kind: "rollback", to: revision, devices }, { change, actor });
}

export async function compileRollback(
  context: CompileContext,
  { to, devices }: Omit<Extract<Submission, { readonly kind: "rollback" }>, "kind">,
): Promise<CompiledSubmission> {
  const { store } = context;
  // All reads use one revision. A write in the meantime makes the proposal stale.
  const current = await store.currentRevision();
  if (to < 1) throw new RefusedError(`there is no revision ${String(to)}`, []);
  const [servicesNow, servicesThen] = [
    await store.services({ revision: current }),
    await store.services({ revision: to }),
  ];
  const wanted =
    devices === "all"
      ? [
          ...(await devicesWritten(store, { after: to, upTo: current })),
          ...instanceChanges(servicesNow, servicesThen).flatMap(targetsOf),
        ]
      : devices;
  const near = devicesNear(wanted, [...servicesNow, ...servicesThen]);
  const managed = new Set((await store.devices()).map((device) => device.id));
  const now = await store.desiredState(
    { devices: near.filter((id) => managed.has(id)), services: "all" },
    { revision: current },
  );
  const then = await store.desiredState({ devices: near, services: "all" }, { revision: to });
  const restorable = await withoutDecommissioned(store, await withLearnedOrders(context, then, now));
  const made = rollback({
    now,
    then: await withCurrentKey(context, await inDialectsOf(context, restorable.state, now)),
    schemas: await schemasFor(context, now),
    devices,
  });
  const proposal = orRefuse(made);
  const explanations = await Promise.all(proposal.explanations.map((each) => withFirstImport(store, each)));
  return { state: now, proposal: { ...proposal, explanations: [...explanations, ...restorable.explanations] } };
}

async function withFirstImport(store: GraphStore, explanation: Explanation): Promise<Explanation> {
  if (explanation.kind !== "left-alone" || explanation.reason !== "imported-later") return explanation;
  const versions = await store.moduleSets(explanation.device);
  return { ...explanation, importedAt: Math.min(...versions.map(({ from }) => from)) };
}

async function devicesWritten(
  store: GraphStore,
  { after, upTo }: { readonly after: number; readonly upTo: number },
): Promise<readonly DeviceId[]> {
  const written = new Set<DeviceId>();
  for (let to = upTo; to > after;) {
    const page = await store.revisions({ from: after + 1, to });
    for (const revision of page) for (const device of revision.devices) written.add(device);
    to = (page.at(-1)?.revision ?? after + 1) - 1;
  }
  return [...written];
}

/** Adds all present and earlier targets of their services, because a status covers all devices of a service. */
function devicesNear(wanted: readonly DeviceId[], services: readonly ServiceState[]): readonly DeviceId[] {
  const reach = new Map<string, Set<DeviceId>>();
  for (const { name, targets } of services) {
    const known = reach.get(name) ?? new Set();
    reach.set(name, known);
    for (const id of targets) known.add(id);
  }
  const near = new Set(wanted);
  for (const targets of reach.values()) {
    if (wanted.some((id) => targets.has(id))) for (const id of targets) near.add(id);
  }
  return [...near].sort();
}
