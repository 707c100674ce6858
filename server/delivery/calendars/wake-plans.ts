/** Signals the plans whose calendars have changed, or whose obstacle may have passed. A lost signal cannot cause a write, because the guard decides. */
import { CALENDAR_SIGNAL } from "../../../contract/activities/calendar.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { planContents, planWindow } from "../../base/stored/stored-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { restrictedDevices } from "./restrictions.ts";
import { storedCalendars } from "./stored-calendars.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { mayStart } from "../plans/start-gate.ts";

const STARTING: readonly PlanState[] = [PlanState.held, PlanState.applying];
const UNRESTRICTED = "";

export function wakePlan({ temporal }: Pick<RequestContext, "temporal">, plan: string): Promise<void> {
  return temporal.signal(workflowId.planAndApply(plan), CALENDAR_SIGNAL);
}

interface Told {
  /** The `inputsKey` at which the task last looked at the plan. */
  readonly inputs?: string;
  /** The `restrictionKey` that its workflow knows. */
  readonly restrictions: string;
  /** It waits for a pause or a reservation to end. */
  readonly hasObstacle?: true;
}

const toldPlans = new WeakMap<GraphStore, Map<string, Told>>();

function toldOf(store: GraphStore): Map<string, Told> {
  return getOrCreate(toldPlans, store, () => new Map<string, Told>());
}

/** Call it before a workflow is answered. The answer may rest on labels that are gone before the task sees them. */
export async function noteQuestion(store: GraphStore, view: PlanView): Promise<void> {
  toldOf(store).set(view.plan.plan, { restrictions: await restrictionKey(store, view) });
}

/** Call it after `noteQuestion`, if the answer is to wait for something other than a calendar. */
export function noteObstacle(store: GraphStore, plan: string): void {
  toldOf(store).set(plan, { restrictions: UNRESTRICTED, ...toldOf(store).get(plan), hasObstacle: true });
}

/** Returns the function that stops it. */
export function watchCalendars(context: RequestContext): () => Promise<void> {
  const { store, tasks } = context;
  const told = toldOf(store);
  async function tell(view: PlanView, inputs: string): Promise<void> {
    const { plan } = view.plan;
    const restrictions = await restrictionKey(store, view);
    const known = told.get(plan)?.restrictions ?? ((await mayWaitAtGate(store, view)) ? undefined : UNRESTRICTED);
    if (restrictions !== known) await wakePlan(context, plan);
    told.set(plan, { ...told.get(plan), inputs, restrictions });
  }

  async function tellIfFree(view: PlanView): Promise<void> {
    const { plan } = view.plan;
    if (view.state !== PlanState.held || (await mayStart(context, view, { trigger: "schedule" })).kind === "wait")
      return;
    await wakePlan(context, plan);
  }
  return tasks.start("calendars", async ({ attempt }) => {
    const views = await store.plans(STARTING);
    const open = new Set(views.map(({ plan }) => plan.plan));
    for (const plan of told.keys()) if (!open.has(plan)) told.delete(plan);
    if (views.length === 0) return;
    const inputs = await inputsKey(store);
    for (const view of views.filter(({ plan }) => told.get(plan.plan)?.inputs !== inputs))
      await attempt(view.plan.plan, () => tell(view, inputs));
    for (const view of views.filter(({ plan }) => told.get(plan.plan)?.hasObstacle))
      await attempt(`${view.plan.plan} obstacle`, () => tellIfFree(view));
  }).stop;
}

/** The store returns the same list until a device changes. */
const inventoryDigests = new WeakMap<readonly DeviceRecord[], string>();

/** Changes with the calendars, and with the names and labels of devices. */
async function inputsKey(store: GraphStore): Promise<string> {
  const calendars = (await storedCalendars(store)).map(({ document }) => document);
  if (calendars.length === 0) return UNRESTRICTED;
  const devices = await store.everyDevice();
  const inventory = getOrCreate(inventoryDigests, devices, () =>
    digestOf(JSON.stringify(devices.map(({ name, labels }) => [name, labels]))),
  );
  return [...calendars, inventory].join();
}

/** Its time has come. After a restart, the server does not know what its workflow was told. */
async function mayWaitAtGate(store: GraphStore, { plan, state }: PlanView): Promise<boolean> {
  const { at = 0, start } = await planWindow(store, plan.plan);
  return state === PlanState.held && start === "automatic" && at <= Date.now();
}

async function restrictionKey(store: GraphStore, { plan }: PlanView): Promise<string> {
  if (plan.direction === "export" || (await storedCalendars(store)).length === 0) return UNRESTRICTED;
  const ids = (await planContents(store, plan)).sections.map(({ device }) => device);
  const devices = await restrictedDevices(store, plan.plan, ids);
  if (devices.length === 0) return UNRESTRICTED;
  const facts = devices.map(({ restrictions }) => restrictions.map(({ calendar }) => calendar.document));
  return digestOf(JSON.stringify(facts));
}
