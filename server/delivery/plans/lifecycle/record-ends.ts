/** Records the end of a change that reached only some devices, before a later revision could give another answer. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ChangeEnd } from "../../../../plan/lifecycle/change.ts";
import { reachedEnd, whyGivenUp } from "../../../../plan/lifecycle/status.ts";
import { IN_SYNC } from "../../../inventory/devices/device-views.ts";
import { readChange } from "./read-change.ts";

/** `plans`: how many the change had when it was found to have ended. A person may have refreshed it since. */
export async function recordEnd(store: GraphStore, change: string, plans: number, end: ChangeEnd): Promise<void> {
  if ((await store.planIndex()).plansOf(change).length === plans)
    await store.recordChange({ event: "ended", plan: change, ...end });
}

interface LastLook {
  /** The ids of the devices that the plan had left. None if it was given up, or is that of a procedure. */
  readonly devices: readonly string[];
  readonly inputs: string;
}

/** Partial plans are never pruned, so each is read again only if one of its devices has news. A retry replaces the view. */
const looks = new WeakMap<PlanView, LastLook>();

/** For the changes that have no running workflow to do it. */
export async function recordEnds(store: GraphStore, hasWorkflow: (change: string) => boolean): Promise<void> {
  const index = await store.planIndex();
  for (const view of index.classes.of([PlanState.partial])) {
    if (index.endOf(view.plan) !== undefined || hasWorkflow(index.changeOf(view.plan))) continue;
    const last = looks.get(view);
    const inputs = await inputsOf(store, view, last?.devices ?? []);
    if (inputs === last?.inputs) continue;
    const change = await readChange(store, view);
    const end = reachedEnd(change);
    if (end !== undefined) await recordEnd(store, change.id, change.plans.length, end);
    const isGivenUp = change.plans.some((plan) => plan.id === view.plan.plan && whyGivenUp(plan) !== undefined);
    const left = isGivenUp ? [] : (change.remainders.get(view.plan.plan)?.devices ?? []);
    looks.set(view, { devices: left.map(({ id }) => id), inputs });
  }
}

async function inputsOf(store: GraphStore, { plan }: PlanView, devices: readonly string[]): Promise<string> {
  const index = await store.planIndex();
  const inputs: unknown[] = index.plansOf(index.changeOf(plan)).map(({ changed }) => changed);
  for (const id of devices) {
    const subject = { kind: "device", id } as const;
    const sync = await store.condition(subject, IN_SYNC);
    inputs.push(await store.newestRevision(subject), sync?.record, (await store.device(id))?.state);
  }
  return inputs.join();
}
