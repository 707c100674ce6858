/** A running procedure reserves its devices: while one is drained, no other plan changes it or its partner. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { planFootprint } from "../../plans/plan-footprint.ts";
import { planContents, planParts, writtenSections } from "../../../base/stored/stored-plan.ts";
import { unrevertedReasons } from "./left-drained.ts";
import { namesOf } from "./step-changes.ts";
import { type HoldContext, changesOn } from "../../plans/holds/planned-changes.ts";
import type { PendingStart } from "../../plans/pending-change.ts";
import { overlap } from "../../../../plan/approval/node-changes.ts";
import type { GraphStore } from "../../../../graph/store.ts";

/** `plan` wants to write to the devices with these ids. It is absent in a preview. */
export async function reservedReasons(
  context: CacheContext,
  plan: string | undefined,
  devices: readonly string[],
): Promise<readonly Reason[]> {
  return [...(await runningReasons(context, plan, devices)), ...(await unrevertedReasons(context, plan))];
}

/** Whether another procedure is running on a device of this plan. */
export async function isReserved(context: CacheContext, { plan }: PlanView): Promise<boolean> {
  if ((await runningProcedures(context.store)).length === 0) return false;
  const { devices } = await planFootprint(context, plan);
  return (await runningReasons(context, plan.plan, [...devices])).length > 0;
}

async function runningReasons(
  context: CacheContext,
  plan: string | undefined,
  devices: readonly string[],
): Promise<readonly Reason[]> {
  const { store } = context;
  const running = await runningProcedures(store);
  if (running.length === 0) return [];
  const procedure = (await store.plan(plan ?? ""))?.plan.step?.procedure ?? plan;
  const own = running.find((view) => view.plan.plan === procedure);
  const reasons: Reason[] = [];
  // Of two procedures, the one that started first has the devices.
  for (const view of running.filter(({ changed }) => changed < (own?.changed ?? Infinity))) {
    const footprint = await planFootprint(context, view.plan);
    const reserved = devices.filter((id) => footprint.devices.has(id));
    if (reserved.length > 0) reasons.push(reservedBy(view, await namesOf(store, [...new Set(reserved)])));
  }
  return reasons;
}

export async function reservedAtStart(context: HoldContext, start: PendingStart): Promise<readonly Reason[]> {
  const { view, isDue, only } = start;
  if (!isDue) return [];
  const written = (await writtenSections(context.store, view.plan)).map(({ device }) => device);
  const changed = [...written, ...(await unreadAndContested(context, view))];
  const retried = new Set(only ?? changed);
  return reservedReasons(
    context,
    view.plan.plan,
    changed.filter((id) => retried.has(id)),
  );
}

/**
 * A device that could not be read gets nothing now, but its desired state changes. That is in a procedure's way only
 * if both change the same nodes: its revert would then be refused.
 */
async function unreadAndContested(context: HoldContext, { plan }: PlanView): Promise<readonly string[]> {
  const running = await runningProcedures(context.store);
  const parts = running.length === 0 ? undefined : await planParts(context.store, plan);
  if (parts === undefined) return [];
  const contested: string[] = [];
  for (const procedure of running) {
    const steps = await planContents(context.store, procedure.plan);
    for (const { device } of parts.unreachable) {
      const own = await changesOn(context, parts, device);
      if (overlap(own, await changesOn(context, steps, device))) contested.push(device);
    }
  }
  return contested;
}

async function runningProcedures(store: GraphStore): Promise<readonly PlanView[]> {
  return (await store.plans([PlanState.applying])).filter((view) => view.plan.isProcedure);
}

function reservedBy({ plan: { plan } }: PlanView, names: readonly string[]): Reason {
  const remedy = `tenure plan cancel ${plan} --comment TEXT`;
  return {
    code: "reserved",
    subject: { kind: "plan", name: plan },
    message: `the running procedure ${plan} has reserved ${namesText(names)}. Wait for its end, or stop it and take over: ${remedy}`,
    remedy,
  };
}
