/** Compiles the inverse of a plan as a rollback to "today, without that plan". */
import { itemsOf } from "../../codec/items.ts";
import { planScope } from "../plans/plan-scope.ts";
import { appliedDevices, committedRevision, planContents, revisionBody } from "../plans/stored-plan.ts";
import type { PlanView } from "../../graph/reads.ts";
import { isWithin } from "../../model/path.ts";
import { type PlanSection, sectionFormat } from "../../plan/documents/plan-document.ts";
import type { DesiredDevice, DesiredItem, DesiredState } from "../../services/desired-state.ts";
import { compactItems } from "../../codec/packed-items.ts";
import { type Versions, sameValue, withoutChange } from "../../services/ownership/revert.ts";
import { rollback } from "../../services/ownership/rollback.ts";
import { treeOfContent } from "../../graph/documents/content-trees.ts";
import { readFormat, readObservation } from "../../graph/documents/typed-documents.ts";
import { withCurrentKey } from "../secrets/with-current-key.ts";
import { RefusedError } from "../refused-error.ts";
import { type CompiledSubmission, schemasFor } from "./compile-context.ts";
import { stateFor } from "./narrow-state.ts";
import { desiredNow } from "../devices/current-desired.ts";
import type { ServerContext } from "../server-context.ts";
import type { Item } from "../../model/item.ts";
import { inDialect, inDialectsOf } from "../dialects/translate.ts";
import { withLearnedOrders } from "../dialects/learned-orders.ts";
import { openedAt } from "../../graph/plans/plan-view.ts";

/** Refused if a path or service of the plan has changed since. */
export async function compileRevert(context: ServerContext, plan: string): Promise<CompiledSubmission> {
  const view = await context.store.plan(plan);
  if (view === undefined) throw new RefusedError(`there is no plan ${plan}`, []);
  const revision = await committedRevision(context.store, view);
  const now = await currentState(context, view, revision);
  const states =
    revision === undefined ? await aroundWrites(context, view, now) : await aroundRevision(context, revision, now);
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
  revision: number,
  now: DesiredState,
): Promise<Versions<DesiredState>> {
  const part = { devices: [...now.devices.keys()], services: "all" } as const;
  const stateAt = async (at: number): Promise<DesiredState> =>
    withLearnedOrders(context, await context.store.desiredState(part, { revision: at }), now);
  return { before: await stateAt(revision - 1), after: await stateAt(revision), now };
}

/** A plan that only wrote to devices is undone by making the values that it overwrote the desired ones. */
async function aroundWrites(
  context: ServerContext,
  view: PlanView,
  now: DesiredState,
): Promise<Versions<DesiredState>> {
  const { store, read } = context;
  const applied = await appliedDevices(store, view.plan.plan);
  const [before, after] = [new Map<string, DesiredDevice>(), new Map<string, DesiredDevice>()];
  const revision = await store.revisionBefore(openedAt(view));
  for (const { device, section, operations } of (await planContents(store, view.plan)).sections) {
    const desired = operations > 0 && applied.has(device) ? await store.desiredDevice(device, { revision }) : undefined;
    if (desired === undefined) continue;
    const items = await overwrittenItems(context, await readFormat<PlanSection>(read, section, sectionFormat), desired);
    // Here, because the statuses of `now` need no translation.
    const { moduleSet } = now.devices.get(device) ?? desired;
    before.set(device, await inDialect(context, { ...desired, items }, moduleSet));
    after.set(device, await inDialect(context, desired, moduleSet));
  }
  return { before: { ...now, revision, devices: before }, after: { ...now, devices: after }, now };
}

/** The desired items, with the running values in place of those that the section's operations wrote. */
async function overwrittenItems(
  { read, schemaOf }: ServerContext,
  section: PlanSection,
  desired: DesiredDevice,
): Promise<ReadonlyMap<string, DesiredItem>> {
  const schema = await schemaOf(section.moduleSet);
  const itemsAt = async (content: string): Promise<ReadonlyMap<string, Item>> =>
    new Map(itemsOf(treeOfContent(schema, await read(content))).map((item) => [item.path, item]));
  const running = await itemsAt((await readObservation(read, section.observation)).content);
  const written = await itemsAt(section.expectedState);
  const created = new Set([...written.keys()].filter((path) => !running.has(path)));
  const items = new Map([...desired.items].filter(([path]) => !isWithin(path, created)));
  for (const [path, item] of running) {
    const sent = written.get(path);
    if (sent === undefined || !sameValue(item, sent))
      items.set(path, { item, setBy: { kind: "import" }, since: 0, retained: false });
  }
  return compactItems(items);
}
