/** The desired configuration of a device before and after a proposal, from which a worker computes its operations. */
import type { GraphActivities } from "../../contract/activities.ts";
import type { PlanTarget } from "../../contract/activities/observation.ts";
import type { ProposalDocument } from "../../contract/documents.ts";
import { entriesFor, sharedDocument } from "../../graph/documents/shared-documents.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { isStoreError } from "../../graph/store-error.ts";
import type { DesiredDevice, RevisionBody } from "../../services/desired-state.ts";
import { seenRevision } from "../devices/record-condition.ts";
import { ownersOf } from "../plans/planning/missing-owners.ts";
import { servicesOfDriftPlan, targetChecks } from "../plans/planning/target-checks.ts";
import { RefusedError } from "../refused-error.ts";
import type { ServerContext } from "../server-context.ts";
import { applyWrites, policyDocument } from "../validation-policy.ts";

export async function planTarget(
  context: ServerContext,
  { device, proposal, options }: Parameters<GraphActivities["planTarget"]>[0],
): Promise<PlanTarget> {
  const { store, validationPolicy: policy } = context;
  const record = await context.device(device);
  const desired = await context.imported(record);
  refuseOtherModules(record, desired);
  const goalBefore = await context.desiredGoal(desired);
  const revision = await store.currentRevision();
  const base = {
    ...{ device: await context.referenceOf(record), goalBefore, revision, proposal },
    ...(policy === undefined ? {} : { validationPolicy: await store.documents.put(policyDocument(policy)) }),
  };
  if (proposal === undefined) {
    const earlier = await earlierGoal(context, desired, revision);
    const owners = ownersOf(desired);
    return {
      ...(options &&
        (await targetChecks(context, record, await servicesOfDriftPlan(context, desired, options), options))),
      ...{ ...base, goalAfter: goalBefore, wish: undefined },
      ...(earlier === undefined || earlier.goal === goalBefore ? {} : { earlier }),
      ...(owners === undefined ? {} : { owners: await store.documents.put(canonicalText(owners)) }),
    };
  }
  const document = await sharedDocument<ProposalDocument>(context.read, proposal);
  const body = await sharedDocument<RevisionBody>(context.read, document.body);
  const items = new Map([...desired.items].map(([path, each]) => [path, each.item]));
  applyWrites(items, entriesFor(body.devices, [device])[0]);
  const services = body.services.filter((each) => each.kind === "put");
  return {
    ...base,
    ...(await targetChecks(context, record, { services, ifWritten: [] }, options)),
    goalAfter: await context.goalOf(desired.moduleSet, items.values()),
    wish: entriesFor(document.wishes, [device])[0]?.wish,
  };
}

/** The goal when the device was last read. Undefined if it is pruned, had other modules, or nothing was recorded since. */
async function earlierGoal(
  context: ServerContext,
  { device, moduleSet }: DesiredDevice,
  current: number,
): Promise<PlanTarget["earlier"]> {
  const since = await seenRevision(context.store, device);
  if (since === undefined || since >= current) return undefined;
  if (since >= (await context.store.newestRevision({ kind: "device", id: device }))) return undefined;
  const then = await context.store.desiredDevice(device, { revision: since }).catch((error: unknown) => {
    if (isStoreError(error, "pruned")) return undefined;
    throw error;
  });
  if (then?.moduleSet !== moduleSet) return undefined;
  return { since, goal: await context.desiredGoal(then) };
}

/** Configurations of different module sets cannot be compared. */
function refuseOtherModules({ name, moduleSet }: DeviceRecord, desired: DesiredDevice): void {
  if (moduleSet === desired.moduleSet) return;
  throw new RefusedError(
    `the YANG modules of ${name} changed since its last import. Review with: tenure import ${name} --preview; then run: tenure import ${name} (with --keep-desired if it lost its configuration)`,
    [],
  );
}
