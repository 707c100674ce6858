/** A procedure must not start while a stopped one has left one of its devices drained: it would drain the partner. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { inEffectText } from "../../../../plan/procedure/procedure-status.ts";
import { changeSteps } from "../../../../plan/procedure/steps.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { planFootprint } from "../../plans/plan-footprint.ts";
import { allInEffect } from "../in-effect.ts";
import { termsOf } from "../../../base/stored/stored-procedure.ts";
import { readRun } from "./procedure-run.ts";
import { namesOf } from "./step-changes.ts";

/** Empty unless `plan` is a procedure. */
export async function unrevertedReasons(context: CacheContext, plan: string | undefined): Promise<readonly Reason[]> {
  const { store } = context;
  const own = (await store.plan(plan ?? ""))?.plan;
  if (own?.isProcedure !== true) return [];
  const stopped = (await store.plans([PlanState.partial])).filter((view) => view.plan.isProcedure);
  if (stopped.length === 0) return [];
  // The refresh or revert of a stopped procedure ends that one's temporary changes.
  const inherited = new Set(changeSteps(await termsOf(store, own)).map(({ revertsPlan }) => revertsPlan));
  const names = new Set(await namesOf(store, [...(await planFootprint(context, own)).devices]));
  const reasons: Reason[] = [];
  for (const view of stopped.filter((each) => each.plan.plan !== plan)) {
    const run = await readRun(store, view);
    const inEffect = run === undefined ? [] : await allInEffect(store, run);
    const drains = inEffect.filter((each) => each.isTemporary && !inherited.has(each.plan));
    const step = drains.find(({ devices }) => devices.some((name) => names.has(name)));
    if (step === undefined) continue;
    const name = view.plan.plan;
    const remedy = `tenure plan show ${name}`;
    const message = `procedure ${name} has stopped after ${inEffectText(step)}. Continue it or go back first: ${remedy}`;
    reasons.push({ code: "reserved", subject: { kind: "plan", name }, message, remedy });
  }
  return reasons;
}
