/**
 * The server as it will be once the earlier steps of a procedure are applied. Compiling, the guards and planning run on it
 * unchanged, so a preview is made by the code that makes the plan.
 */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { DesiredDevice } from "../../../../services/desired-state.ts";
import { Caches } from "../../../base/caches.ts";
import { CurrentGoals } from "../../../inventory/devices/current-goals.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { AssumedState } from "./assumed-state.ts";
import { type Preview, previewChain } from "./preview-chain.ts";

/** The place of a preview in the journal: after every record. */
const UNRECORDED = Number.MAX_SAFE_INTEGER;

/** `last` is the digest of the last preview to assume. Without one, it returns `context`. */
export async function assumedContext(context: ServerContext, last: string | undefined): Promise<ServerContext> {
  if (last === undefined) return context;
  const chain = await previewChain(context, last);
  const base = await context.store.currentRevision();
  const committing = chain.filter(({ body }) => body !== undefined);
  const bodies = committing.flatMap(({ body }) => body ?? []);
  const state = new AssumedState(context.store, base, bodies, (index, before, after) =>
    reuseGoal(context, committing[index], before, after),
  );
  const store: GraphStore = {
    ...context.store,
    ...desiredReads(context.store, state),
    ...historyReads(context.store, state, base),
    ...planReads(context.store, chain, base),
    // What a preview finds is not true of the network yet.
    recordCondition: () => Promise.resolve({ alreadyThere: true }),
    commitRevision: () => Promise.reject(new RangeError("a preview cannot commit a revision")),
  };
  return {
    ...context,
    store,
    // Their keys have revision numbers, and real revisions will get the assumed ones.
    caches: new Caches(),
    currentGoals: new CurrentGoals(store, undefined),
    imported: async (record) => (await state.device(record.id)) ?? context.imported(record),
  };
}

/** Otherwise each activity of a preview would render the whole desired configuration again. */
async function reuseGoal(
  { store, goals }: ServerContext,
  preview: Preview | undefined,
  before: DesiredDevice,
  after: DesiredDevice,
): Promise<void> {
  const section = preview?.sections.find(({ device }) => device === after.device)?.section;
  if (section !== undefined) await goals.reuse(before, after, await storedSection(store, section));
}

function desiredReads(store: GraphStore, state: AssumedState): Partial<GraphStore> {
  return {
    currentRevision: () => Promise.resolve(state.revision),
    desiredDevice: (id, at) => state.device(id, at),
    services: async (at) => [...(await state.documents(at)).services.values()],
    service: async (name, at) => (await state.documents(at)).services.get(name),
    definitions: async (at) => [...(await state.documents(at)).definitions.values()],
    linksOf: (service, at) => state.links(service, at),
    async desiredState(part, at) {
      const devices = new Map<string, DesiredDevice>();
      for (const id of part.devices === "all" ? (await store.devices()).map((each) => each.id) : part.devices) {
        const device = await state.device(id, at);
        if (device !== undefined) devices.set(id, device);
      }
      const { services: all, definitions } = await state.documents(at);
      const named = part.services === "all" ? [...all.values()] : part.services.flatMap((name) => all.get(name) ?? []);
      const services = new Map(named.map((each) => [each.name, each]));
      return { revision: at?.revision ?? state.revision, devices, services, definitions };
    },
    newestRevision: async (subject) =>
      (subject.kind === "device" ? state.lastWrite(subject.id) : undefined) ?? store.newestRevision(subject),
  };
}

/** Searches across the fleet see committed revisions only. The plan of the step repeats them when it is due. */
function historyReads(store: GraphStore, state: AssumedState, base: number): Partial<GraphStore> {
  return {
    itemsAt: (query, at) => store.itemsAt(query, state.committed(at)),
    itemsWhere: (filters, at) => store.itemsWhere(filters, state.committed(at)),
    visitVersions: (query, at, visit) => store.visitVersions(query, state.committed(at), visit),
    moduleSetsAt: (at) => store.moduleSetsAt(state.committed(at)),
    ownersAt: (devices, at) => store.ownersAt(devices, state.committed(at)),
    serviceEnds: (at) => store.serviceEnds(state.committed(at)),
    blame: (device, path, at) => store.blame(device, path, state.committed(at)),
    revision: (number) => (number > base ? Promise.resolve(undefined) : store.revision(number)),
    revisions: (range = {}) => store.revisions({ ...range, to: Math.min(range.to ?? base, base) }),
    revisionBefore: (moment) =>
      moment.record === UNRECORDED ? Promise.resolve(state.revision) : store.revisionBefore(moment),
  };
}

/** Each preview counts as an applied plan, so that a later step can revert it. */
function planReads(store: GraphStore, chain: readonly Preview[], base: number): Partial<GraphStore> {
  const previewOf = (id: string): Preview | undefined => chain.find(({ plan }) => plan.plan === id);
  return {
    async plan(id) {
      const preview = previewOf(id);
      if (preview === undefined) return store.plan(id);
      const committing = chain.slice(0, chain.indexOf(preview) + 1).filter(({ body }) => body !== undefined);
      return appliedView(preview, preview.body && base + committing.length);
    },
    async outcomes(id) {
      const outcome = { kind: "applied", message: undefined, observation: undefined, differences: [] } as const;
      const common = { plan: id, transaction: undefined, outcome, key: id, time: "", record: UNRECORDED };
      return previewOf(id)?.sections.map(({ device }) => ({ ...common, device })) ?? store.outcomes(id);
    },
  };
}

function appliedView({ plan }: Preview, revision: number | undefined): PlanView {
  const state = PlanState.applied;
  const nobody = { actor: undefined, comment: undefined, reason: undefined };
  const latest = { event: "state", plan: plan.plan, state, revision, time: "", ...nobody } as const;
  return { plan, state, opened: "", latest, record: UNRECORDED, changed: UNRECORDED };
}
