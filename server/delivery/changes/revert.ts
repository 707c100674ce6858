/** Compiles the inverse of a plan as a rollback to "today, without that plan". */
import { itemsOf } from "../../../codec/items.ts";
import { planScope } from "../../base/stored/plan-scope.ts";
import { appliedDevices, committedRevision, planContents, revisionBody } from "../../base/stored/stored-plan.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { type PlanSection, sectionFormat } from "../../../plan/documents/plan-document.ts";
import type { DesiredDevice, DesiredState } from "../../../services/desired-state.ts";
import { type DeviceWrite, overwrittenItems } from "../../../services/ownership/overwritten-items.ts";
import { type Versions, withoutChange } from "../../../services/ownership/revert.ts";
import { rollback } from "../../../services/ownership/rollback.ts";
import { treeOfContent } from "../../../graph/documents/content-trees.ts";
import { readFormat, readObservation } from "../../../graph/documents/typed-documents.ts";
import { withCurrentKey } from "../../inventory/secrets/with-current-key.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { type CompiledSubmission, schemasFor } from "../../inventory/compile-context.ts";
import { submittedEdit } from "../../base/stored/stored-edit.ts";
import { stateFor } from "../../../services/put/narrow-state.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import type { Item } from "../../../model/item.ts";
import { inDialect, inDialectsOf } from "../../inventory/dialects/translate.ts";
import { withLearnedOrders } from "../../inventory/dialects/learned-orders.ts";
import { openedAt } from "../../../graph/plans/plan-view.ts";

/** Refused if a path or service of the plan has changed since. */
export async function compileRevert(context: ServerContext, plan: string): Promise<CompiledSubmission> {
  const view = await context.store.plan(plan);
  if (view === undefined) throw new RefusedError(`there is no plan ${plan}`, []);
  const revision = await committedRevision(context.store, view);
  const now = await currentState(context, view, revision);
  const states =
    revision === undefined
      ? await aroundWrites(context, view, now)
      : await aroundRevision(context, view, revision, now);
  const before = await withCurrentKey(context, await inDialectsOf(context, states.before, now));
  const after = await withCurrentKey(context, await inDialectsOf(context, states.after, now));
  const then = withoutChange({ before, after, now }, plan);
  if (then.kind === "error")
    throw new RefusedError(
      `cannot revert plan ${plan} without overwriting newer changes; revert those first, or use tenure rollback`,
      then.diagnostics,
    );
  const made = rollback({ now, then: then.value, schemas: await schemasFor(context, now), devices: "all" });
  if (made.kind === "error") throw new RefusedError(`cannot revert plan ${plan}`, made.diagnostics);
  return { state: now, proposal: made.value };
}

/** Every service, and the managed devices that the plan or one of their services touches. */
async function currentState(
  { store }: ServerContext,
  { plan }: PlanView,
  revision: number | undefined,
): Promise<DesiredState> {
  const body = await revisionBody(store, plan.body);
  const scope = planScope({ ...(await planContents(store, plan)), body });
  const managed = new Set((await store.devices()).map(({ id }) => id));
  const names = new Set(body?.services.map(({ name }) => name));
  // A service returns to all its earlier targets, also those on which it had no node.
  const earlier = revision === undefined ? [] : await store.services({ revision: revision - 1 });
  const devices = scope
    .map(({ device }) => device)
    .concat(earlier.flatMap(({ name, targets }) => (names.has(name) ? targets : [])))
    .filter((id) => managed.has(id));
  const state = await stateFor(await desiredNow(store), devices, [...names]);
  const { services, definitions } = await store.desiredState(
    { devices: [], services: "all" },
    { revision: state.revision },
  );
  return { ...state, services, definitions };
}

async function aroundRevision(
  context: ServerContext,
  view: PlanView,
  revision: number,
  now: DesiredState,
): Promise<Versions<DesiredState>> {
  const part = { devices: [...now.devices.keys()], services: "all" } as const;
  const earlier = await context.store.desiredState(part, { revision: revision - 1 });
  const after = await context.store.desiredState(part, { revision });
  const before = await withOverwrittenDrift(context, view, { before: earlier, after });
  return {
    before: await withLearnedOrders(context, before, now),
    after: await withLearnedOrders(context, after, now),
    now,
  };
}

/** A restore or a fix also corrects or adopts drift, so the earlier desired state is not what the device ran. */
async function withOverwrittenDrift(
  context: ServerContext,
  { plan }: PlanView,
  { before, after }: Omit<Versions<DesiredState>, "now">,
): Promise<DesiredState> {
  const { store } = context;
  const { submission, sections } = await planContents(store, plan);
  const { kind } = (await submittedEdit(store, submission)) ?? {};
  if (kind !== "restore" && kind !== "fix") return before;
  const applied = await appliedDevices(store, plan.plan);
  const devices = new Map(before.devices);
  for (const { device, section, operations } of sections) {
    const earlier = before.devices.get(device);
    const later = after.devices.get(device);
    if (earlier === undefined || later === undefined || (operations > 0 && !applied.has(device))) continue;
    const items = overwrittenItems(earlier.items, later.items, await deviceWrite(context, section));
    devices.set(device, { ...earlier, items });
  }
  return { ...before, devices };
}

/** A plan that only wrote to devices is undone by making the values that it overwrote the desired ones. */
async function aroundWrites(
  context: ServerContext,
  view: PlanView,
  now: DesiredState,
): Promise<Versions<DesiredState>> {
  const { store } = context;
  const applied = await appliedDevices(store, view.plan.plan);
  const [before, after] = [new Map<string, DesiredDevice>(), new Map<string, DesiredDevice>()];
  const revision = await store.revisionBefore(openedAt(view));
  for (const { device, section, operations } of (await planContents(store, view.plan)).sections) {
    const desired = operations > 0 && applied.has(device) ? await store.desiredDevice(device, { revision }) : undefined;
    if (desired === undefined) continue;
    const items = overwrittenItems(desired.items, desired.items, await deviceWrite(context, section));
    // Here, because the statuses of `now` need no translation.
    const { moduleSet } = now.devices.get(device) ?? desired;
    before.set(device, await inDialect(context, { ...desired, items }, moduleSet));
    after.set(device, await inDialect(context, desired, moduleSet));
  }
  return { before: { ...now, revision, devices: before }, after: { ...now, devices: after }, now };
}

async function deviceWrite({ read, schemaOf }: ServerContext, digest: string): Promise<DeviceWrite> {
  const section = await readFormat<PlanSection>(read, digest, sectionFormat);
  const schema = await schemaOf(section.moduleSet);
  const itemsAt = async (content: string): Promise<ReadonlyMap<string, Item>> =>
    new Map(itemsOf(treeOfContent(schema, await read(content))).map((item) => [item.path, item]));
  const running = await itemsAt((await readObservation(read, section.observation)).content);
  return { running, written: await itemsAt(section.expectedState) };
}
