/** Warns an approver of held plans that write to the same device. Without lasting approvals, only the first is applied. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { planParts } from "../../../base/stored/stored-plan.ts";
import { mayBeCarried } from "../lifecycle/plan-questions.ts";
import { planFootprint, touchesDevices } from "../plan-footprint.ts";
import type { HoldContext } from "./planned-changes.ts";
import { staleDevices } from "./stale-warnings.ts";

/** For a plan that has just become held. Undefined if it has no rival. */
export async function rivalHoldWarning(context: HoldContext, view: PlanView): Promise<string | undefined> {
  const devices = [...(await planFootprint(context, view.plan)).devices];
  for (const other of await context.store.plans([PlanState.held])) {
    if (other.plan.plan === view.plan.plan || !(await touchesDevices(context, other.plan, devices))) continue;
    const names = new Set([...(await lostTo(context, view, other)), ...(await lostTo(context, other, view))]);
    if (names.size === 0) continue;
    return (
      `plan ${other.plan.plan} is also scheduled for ${namesText([...names])}, and the plan that runs first can invalidate ` +
      "the other, because one has an approval of its exact plan. To apply both, refresh and approve them again"
    );
  }
  return undefined;
}

/** The devices on which `first` would end the ordinary approval of `second`. */
async function lostTo(context: HoldContext, first: PlanView, second: PlanView): Promise<readonly string[]> {
  if (second.plan.isProcedure === true || (await mayBeCarried(context.store, second))) return [];
  const parts = await planParts(context.store, first.plan);
  return parts === undefined ? [] : staleDevices(context, second, parts);
}
