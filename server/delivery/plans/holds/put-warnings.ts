/** Warns of the held plans that a put contradicts: those that stay approved, and those that it supersedes. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { heldText } from "../../../../plan/approval/approval-window.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { CacheContext } from "../../../base/caches.ts";
import type { Submitter } from "../../commits/superseded.ts";
import { type Put, contradictedHolds } from "./contradicted-holds.ts";
import { approvedHold, isHandedOn, isLifted, wasApplied } from "./holds.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";
import type { Notice } from "../../../base/stored/notices.ts";

export async function differingHoldWarnings(
  context: CacheContext & ZoneContext,
  put: Put,
  submitter: Submitter,
): Promise<readonly Notice[]> {
  return (await contradictedHolds(context, put, submitter)).map(({ view, heldFor, differing, isSuperseded }) => {
    const { plan } = view.plan;
    const outcome = isSuperseded
      ? "A plan of these files supersedes it, so that none of its changes is sent"
      : `To stop it, run: tenure plan cancel ${plan}`;
    const text = `plan ${plan} is scheduled for ${heldFor}, and differs from these files in ${namesText(differing)}. ${outcome}`;
    // To end another plan is a part of the change. That one merely exists is not.
    return { kind: isSuperseded ? "request" : "held-plan", text };
  });
}

/** Of the plans of one change, only the last that has a condition is named, and none if the change was sent. */
export async function supersededHoldWarnings(
  { store, timeZone }: ZoneContext,
  later: PlanRecord,
): Promise<readonly string[]> {
  const warnings: string[] = [];
  for (const { plan } of store.superseded.table.filter(({ by }) => by === later.plan)) {
    const view = await store.plan(plan);
    const hold = view && (await approvedHold(store, view));
    if (hold?.condition === undefined || (await isLifted(store, hold))) continue;
    if ((await isHandedOn(store, hold.view)) || (await wasApplied(store, hold.view))) continue;
    warnings.push(`this plan supersedes plan ${plan}, which was approved for ${heldText(hold.window, timeZone)}`);
  }
  return warnings;
}
