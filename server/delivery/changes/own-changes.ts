/** The changes by Tenure that make a device differ from its desired configuration. They are not out of band. */
import type { OwnChange } from "../../../contract/activities/observation.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { entriesFor } from "../../../graph/documents/shared-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import { ANOTHER_PLAN } from "../../../plan/finding.ts";
import { seenRevision } from "../../inventory/devices/record-condition.ts";
import { inDialect } from "../../inventory/dialects/translate.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { committedRevision, planContents } from "../../base/stored/stored-plan.ts";
import { changedDevices, devicesBehind, unfinishedPlans } from "../../inventory/transactions/unfinished-plans.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

/** Each costs up to two comparisons of a whole configuration. */
export const MAX_UNSENT = 20;
const SEARCHED_REVISIONS = 100;

/** The revisions of desired state that the device has not got. `except` is the one that is being planned. */
export async function unsentChanges(
  context: ServerContext,
  device: DeviceRecord,
  except: number | undefined,
): Promise<readonly OwnChange[]> {
  const revisions = (await unsentRevisions(context.store, device.id)).filter((each) => each !== except);
  const changes: OwnChange[] = [];
  for (const revision of revisions.slice(0, MAX_UNSENT)) {
    const matches = await goalAt(context, device, revision - 1);
    const differs = await goalAt(context, device, revision);
    if (matches !== undefined && differs !== undefined) changes.push({ undoes: revision - 1, matches, differs });
  }
  return changes;
}

/** Those of per-device plans that have not reached it, and those that were only recorded. Oldest first. */
export async function unsentRevisions(store: GraphStore, id: string): Promise<readonly number[]> {
  const seen = (await seenRevision(store, id)) ?? 0;
  if (seen >= (await store.newestRevision({ kind: "device", id }))) return [];
  const found = (await plansAhead(store, id)).map(({ revision }) => revision);
  for (const { revision, cause, devices } of await store.revisions({ from: seen + 1, limit: SEARCHED_REVISIONS }))
    if (cause.kind === "record" && cause.translates === undefined && devices.includes(id)) found.push(revision);
  return found.sort((a, b) => a - b);
}

/** The plans whose change desired state has, and the device has not got. */
export async function plansAhead(
  store: GraphStore,
  id: string,
): Promise<readonly { readonly plan: string; readonly revision: number }[]> {
  const found: { readonly plan: string; readonly revision: number }[] = [];
  for await (const plan of unfinishedPlans(store)) {
    if (plan.revision === undefined || plan.view.plan.direction !== "change") continue;
    if (changedDevices(plan.body).includes(id) && (await devicesBehind(store, plan, [id])).has(id))
      found.push({ plan: plan.view.plan.plan, revision: plan.revision });
  }
  return found;
}

/** What other plans may have written to the device, and desired state did not have at `revision`. Ask after the read. */
export async function concurrentChanges(
  context: ServerContext,
  id: string,
  revision: number,
): Promise<readonly OwnChange[]> {
  const { store } = context;
  const device = await store.device(id);
  if (device === undefined) return [];
  const changes: OwnChange[] = [];
  for (const view of await store.plans([PlanState.applying])) {
    if (view.plan.isProcedure) continue;
    if (view.plan.direction !== "change" || (await committedRevision(store, view)) !== undefined) continue;
    const [planned] = entriesFor((await planContents(store, view.plan)).sections, [device.id]);
    if (planned === undefined || planned.operations === 0) continue;
    const { goalBefore, goalAfter, moduleSet } = await storedSection(store, planned.section);
    if (moduleSet === device.moduleSet) changes.push({ undoes: ANOTHER_PLAN, matches: goalAfter, differs: goalBefore });
  }
  // Asked second, so that a plan which commits meanwhile is not missed.
  const newest = await store.newestRevision({ kind: "device", id: device.id });
  const matches = newest > revision ? await goalAt(context, device, newest) : undefined;
  return matches === undefined ? changes : [...changes, { undoes: ANOTHER_PLAN, matches }];
}

/** The digest of an earlier goal. Undefined if it is pruned or had other modules. */
export async function goalAt(
  context: ServerContext,
  { id, moduleSet = "" }: Pick<DeviceRecord, "id" | "moduleSet">,
  revision: number,
): Promise<string | undefined> {
  const stored = await context.store.desiredDevice(id, { revision }).catch((error: unknown) => {
    if (isStoreError(error, "pruned")) return undefined;
    throw error;
  });
  const then = stored && (await inDialect(context, stored, moduleSet));
  return then?.moduleSet === moduleSet ? context.desiredGoal(then) : undefined;
}
