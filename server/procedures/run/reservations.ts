/** A running procedure reserves its devices: while one is drained, no other plan changes it or its partner. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { CacheContext } from "../../caches.ts";
import { planFootprint } from "../../plans/plan-footprint.ts";
import { planContents } from "../../plans/stored-plan.ts";
import { unrevertedReasons } from "./left-drained.ts";
import { namesOf } from "./step-changes.ts";

/** `plan` wants to write to the devices with these ids. It is absent in a preview. */
export async function reservedReasons(
  context: CacheContext,
  plan: string | undefined,
  devices: readonly string[],
): Promise<readonly Reason[]> {
  return [...(await runningReasons(context, plan, devices)), ...(await unrevertedReasons(context, plan))];
}

async function runningReasons(
  context: CacheContext,
  plan: string | undefined,
  devices: readonly string[],
): Promise<readonly Reason[]> {
  const { store } = context;
  const running = (await store.plans([PlanState.applying])).filter((view) => view.plan.isProcedure);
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

/** Asked before an approval starts a plan, because a per-device plan commits its revision before any preflight. */
export async function reservedAtStart(context: CacheContext, { plan }: PlanView): Promise<readonly Reason[]> {
  if (plan.direction === "accept" || plan.direction === "export") return [];
  const written = (await planContents(context.store, plan)).sections.filter(({ operations }) => operations > 0);
  const ids = written.map(({ device }) => device);
  return reservedReasons(context, plan.plan, ids);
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
