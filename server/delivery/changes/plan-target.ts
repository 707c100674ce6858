/** The desired configuration of a device before and after a proposal, from which a worker computes its operations. */
import type { GraphActivities } from "../../../contract/activities.ts";
import type { PlanTarget } from "../../../contract/activities/observation.ts";
import type { ProposalDocument } from "../../../contract/documents.ts";
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { DesiredDevice, RevisionBody } from "../../../services/desired-state.ts";
import { acceptedUnmanaged } from "../../inventory/devices/accepted-unmanaged.ts";
import type { CurrentGoal } from "../../inventory/devices/goal-notes.ts";
import { keptDocument } from "../../inventory/devices/goal-cache.ts";
import { awaitsRestore } from "../../inventory/devices/lifecycle/replacement.ts";
import { seenRevision } from "../../inventory/devices/record-condition.ts";
import { ownersOf, servicesAfter } from "../plans/planning/missing-owners.ts";
import { servicesOfDriftPlan, targetChecks } from "../plans/planning/target-checks.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { policyDocument } from "../../intent/validation-policy.ts";
import { updateDialect } from "../../inventory/dialects/update-dialect.ts";
import { ANOTHER_PLAN } from "../../../plan/finding.ts";
import { goalAt, unsentChanges } from "./own-changes.ts";
import { targetCredentials } from "../plans/planning/next-credentials.ts";

export async function planTarget(
  context: ServerContext,
  request: Parameters<GraphActivities["planTarget"]>[0],
): Promise<PlanTarget> {
  const { device, proposal, options } = request;
  const { store, validationPolicy: policy } = context;
  await updateDialect(context, device);
  const record = await context.device(device);
  const known = proposal === undefined && options === undefined ? await rememberedGoal(context, device) : undefined;
  const { current, desired } = known === undefined ? await loadGoal(context, record) : { current: known };
  refuseOtherModules(record, current.moduleSet);
  const goalBefore = current.goal;
  const revision = await store.currentRevision();
  // The verdict is recorded for `revision`, so the goal must still be the current one.
  if ((await store.newestRevision({ kind: "device", id: record.id })) !== current.written)
    return planTarget(context, request);
  const unmanaged = await acceptedUnmanaged(store, record.id);
  const base = {
    ...(unmanaged && { unmanaged }),
    ...(await targetCredentials(store, record, options)),
    ...{ device: await context.referenceOf(record), goalBefore, revision, proposal },
    ...(policy === undefined ? {} : { validationPolicy: await store.documents.put(policyDocument(policy)) }),
  };
  if (proposal === undefined || desired === undefined) {
    const earlier = await earlierGoal(context, { device, moduleSet: current.moduleSet }, revision);
    const owners = desired === undefined ? current.owners?.document : await storeOwners(context, desired, current);
    return {
      ...(options &&
        desired &&
        (await targetChecks(context, record, await servicesOfDriftPlan(context, desired, options), options))),
      ...{ ...base, goalAfter: goalBefore, wish: undefined },
      ...(earlier === undefined || earlier.goal === goalBefore ? {} : { earlier }),
      ...(owners === undefined ? {} : { owners }),
      ...(options && (await awaitsRestore(store, record.id)) && { restores: "replacement" as const }),
    };
  }
  const document = await sharedDocument<ProposalDocument>(context.read, proposal);
  const body = await sharedDocument<RevisionBody>(context.read, document.body);
  refuseOtherBasis(record, body);
  const [writes] = entriesFor(body.devices, [device]);
  const late = options?.late && (await stateBefore(context, record, options.late.revision));
  const start = late ?? { desired, goal: goalBefore };
  const goalAfter = writes === undefined ? start.goal : await context.goals.goalAfter(start.desired, writes);
  if (writes !== undefined && late === undefined && (writes.moduleSet ?? desired.moduleSet) === desired.moduleSet)
    context.currentGoals.propose(device, current.written, { body: document.body, goal: goalAfter });
  const services = body.services.filter((each) => each.kind === "put");
  // Only a list entry can be a named object.
  const owners =
    writes?.remove.some((path) => path.endsWith("]")) === true ? servicesAfter(start.desired, writes) : undefined;
  const isOvertaken = late !== undefined && goalAfter !== goalBefore;
  const ownChanges = [
    ...(await unsentChanges(context, record, options?.late?.revision)),
    ...(isOvertaken ? [{ undoes: ANOTHER_PLAN, matches: goalBefore, differs: goalAfter }] : []),
  ];
  return {
    ...base,
    ...(ownChanges.length > 0 && { ownChanges }),
    ...(isOvertaken && { goalNow: goalBefore }),
    ...(owners && { owners: await store.documents.put(canonicalText(owners)) }),
    ...(await targetChecks(context, record, { services, ifWritten: [] }, options)),
    ...(document.restoredVersion !== undefined && {
      restores: (await awaitsRestore(store, record.id)) ? "replacement" : "version",
    }),
    goalBefore: start.goal,
    goalAfter,
    wish: entriesFor(document.wishes, [device])[0]?.wish,
  };
}

/** A late device gets the section that it would have got in the plan of that revision. */
async function stateBefore(
  context: ServerContext,
  { id, name, moduleSet }: DeviceRecord,
  revision: number,
): Promise<{ readonly desired: DesiredDevice; readonly goal: string }> {
  const desired = await context.store.desiredDevice(id, { revision: revision - 1 }).catch((error: unknown) => {
    if (isStoreError(error, "pruned")) return undefined;
    throw error;
  });
  if (desired === undefined || desired.moduleSet !== moduleSet)
    throw new RefusedError(
      `the desired configuration of ${name} before revision ${String(revision)} is pruned or has other modules. Run: tenure plan create --device ${name}`,
      [],
    );
  return { desired, goal: await context.desiredGoal(desired) };
}

/** All that a drift check needs of the desired configuration, if it is known and its documents are still stored. */
async function rememberedGoal(
  { currentGoals, store }: ServerContext,
  device: string,
): Promise<CurrentGoal | undefined> {
  const known = await currentGoals.get(device);
  if (known?.owners === undefined) return undefined;
  for (const digest of [known.goal, known.owners.document])
    if ((await keptDocument(store.documents, digest)) !== digest) return undefined;
  return known;
}

async function loadGoal(
  context: ServerContext,
  record: DeviceRecord,
): Promise<{ readonly current: CurrentGoal; readonly desired?: DesiredDevice }> {
  const { store, currentGoals } = context;
  const subject = { kind: "device", id: record.id } as const;
  const written = await store.newestRevision(subject);
  const until = await store.currentRevision();
  const known = await currentGoals.get(record.id);
  const desired = await context.imported(record);
  if ((await store.newestRevision(subject)) !== written) return loadGoal(context, record);
  refuseOtherModules(record, desired.moduleSet);
  const goal = (await keptDocument(store.documents, known?.goal)) ?? (await context.desiredGoal(desired));
  const current = { written, moduleSet: desired.moduleSet, goal };
  await currentGoals.set(record.id, current, until);
  return { current, desired };
}

async function storeOwners(
  { store, currentGoals }: ServerContext,
  desired: DesiredDevice,
  current: CurrentGoal,
): Promise<string | undefined> {
  const owners = ownersOf(desired);
  const document = owners && (await store.documents.put(canonicalText(owners)));
  await currentGoals.set(desired.device, { ...current, owners: { document } }, current.written);
  return document;
}

/** The goal when the device was last read. Undefined if it is pruned, had other modules, or nothing was recorded since. */
async function earlierGoal(
  context: ServerContext,
  { device, moduleSet }: Pick<DesiredDevice, "device" | "moduleSet">,
  current: number,
): Promise<PlanTarget["earlier"]> {
  const since = await seenRevision(context.store, device);
  if (since === undefined || since >= current) return undefined;
  if (since >= (await context.store.newestRevision({ kind: "device", id: device }))) return undefined;
  const goal = await goalAt(context, { id: device, moduleSet }, since);
  return goal === undefined ? undefined : { since, goal };
}

function refuseOtherBasis({ id, name, moduleSet }: DeviceRecord, { basis }: RevisionBody): void {
  if (entriesFor(basis.devices, [id]).every((each) => each.moduleSet === moduleSet)) return;
  throw new RefusedError(`the YANG modules of ${name} changed during planning; submit the change again`, []);
}

/** Configurations of different module sets cannot be compared. */
function refuseOtherModules({ name, moduleSet }: DeviceRecord, desired: string): void {
  if (moduleSet === desired) return;
  throw new RefusedError(`the YANG modules of ${name} changed since its last import. Run: tenure import ${name}`, []);
}
