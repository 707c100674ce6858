/** The approval of a change, as `tenure approve` and the console give it. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { ANY_TIME, type WindowRequest } from "../../../../plan/approval/approval-window.ts";
import { DEFAULT_WINDOW_MS } from "../../../../plan/approval/requested-window.ts";
import { conflict } from "../../../base/request-error.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { allowedSpan, planSchedule } from "../../calendars/schedule.ts";
import { changeParts } from "../carry/change-parts.ts";
import { changeDifferences } from "../carry/compare-changes.ts";

const LIFETIME_MS = 7 * 86_400_000;

/** Why an approval can be only for this exact plan. Undefined if it may last. */
export async function whyNotLasting(
  { store, approvalPolicy }: Pick<ServerContext, "store" | "approvalPolicy">,
  { plan, direction, digest, step }: PlanRecord,
): Promise<string | undefined> {
  if (approvalPolicy.lastingApprovals === false)
    return `policy ${approvalPolicy.name} allows only approvals of one exact plan`;
  if (step !== undefined) return `plan ${plan} is a step of a procedure`;
  const { test, decommissioned } = await readHeader(store, digest);
  const writes = (direction === "change" || direction === "enforce") && (test ?? decommissioned) === undefined;
  return writes ? undefined : `plan ${plan} changes neither devices nor services`;
}

/**
 * The end of an approval that states none: that of its window, or seven days after it can start.
 * Where devices have different windows, the last one counts.
 */
export async function defaultExpiry(
  { store }: ServerContext,
  plan: PlanRecord,
  { at, hold }: WindowRequest,
): Promise<number> {
  const now = Date.now();
  const within = allowedSpan({ ...ANY_TIME, at }, now);
  // The person who holds a plan chooses among the windows later.
  const slots = hold === "hold" ? [] : (await planSchedule(store, plan, within)).flat();
  const spans = slots.flatMap(({ span }) => span ?? []);
  const length = at === undefined ? LIFETIME_MS : DEFAULT_WINDOW_MS;
  return Math.max(...(spans.length === 0 ? [within] : spans).map(({ from, until }) => Math.min(until, from + length)));
}

/**
 * The plan's own digest, if the approver reviewed it or an earlier plan that makes the same change.
 * Any other digest is returned as it is, so that the plan's workflow refuses and records it.
 */
export async function digestForChange(context: ServerContext, { plan }: PlanView, reviewed: string): Promise<string> {
  if (plan.digest.startsWith(reviewed)) return plan.digest;
  const earlier = (await context.store.planIndex())
    .refreshed(plan)
    .find((each) => each.plan.digest.startsWith(reviewed));
  if (earlier === undefined || (await whyNotLasting(context, plan)) !== undefined) return reviewed;
  const differences = changeDifferences(await changeParts(context, earlier.plan), await changeParts(context, plan));
  if (differences.length === 0) return plan.digest;
  const message = `the change is no longer the one of plan ${earlier.plan.plan}: ${differences.join("; ")}`;
  throw conflict("wrong-digest", message, `review it again: tenure plan show ${plan.plan}`);
}
