/** How long an approval lasts, and for which plans. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { ANY_TIME, type ApprovalWindow, type WindowRequest } from "../../../../plan/approval/approval-window.ts";
import { DEFAULT_WINDOW_MS } from "../../../../plan/approval/requested-window.ts";
import type { Span } from "../../../../services/documents/calendars/calendar-types.ts";
import { conflict } from "../../../base/request-error.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import { planParts } from "../../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { restrictedDevices } from "../../calendars/restrictions.ts";
import { allowedSpan, planSchedule, separateSlots } from "../../calendars/schedule.ts";
import { changeParts } from "../carry/change-parts.ts";
import { explainedDifferences } from "../carry/explain-differences.ts";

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

/** Whether an approval of the change would now survive a new plan. One exact approval among them prevents it. */
export async function mayLast(context: ServerContext, plan: PlanRecord): Promise<boolean> {
  const given = await context.store.approvals(plan.plan);
  if (given.some((each) => each.kind === "approval" && each.carry !== true)) return false;
  return (await whyNotLasting(context, plan)) === undefined;
}

/**
 * The end of an approval that states none: four hours after its start, or else the end of the next window of
 * the calendars, or else seven days after it can start. Where devices have different windows, the last one counts.
 * A review lasts at least seven days, because its pull request is merged and cannot be reviewed again.
 */
export async function defaultExpiry(
  store: GraphStore,
  plan: PlanRecord,
  { at, hold, isReview }: WindowRequest & { readonly isReview: boolean },
  earlier: ApprovalWindow,
): Promise<number> {
  const now = Date.now();
  if (at !== undefined) return Math.max(at, now) + DEFAULT_WINDOW_MS;
  if (earlier.at !== undefined) return earlier.until ?? Math.max(earlier.at, now) + DEFAULT_WINDOW_MS;
  // The person who holds a plan chooses among the windows later.
  if (hold === "hold") return now + LIFETIME_MS;
  const within = allowedSpan(ANY_TIME, now);
  const scheduled = (await planSchedule(store, plan, within)).flat().flatMap(({ span }) => span ?? []);
  const spans = [...scheduled, ...(await spansOfUnread(store, plan, within))];
  const ends = spans.map(({ from, until }) => Math.min(until, from + LIFETIME_MS));
  return ends.length === 0 || isReview ? Math.max(now + LIFETIME_MS, ...ends) : Math.max(...ends);
}

/** The devices that were down at planning get the change in windows of their own. */
async function spansOfUnread(store: GraphStore, plan: PlanRecord, within: Span): Promise<readonly Span[]> {
  const ids = ((await planParts(store, plan))?.unreachable ?? []).map(({ device }) => device);
  if (ids.length === 0) return [];
  const restricted = await restrictedDevices(store, plan.plan, ids);
  return restricted.length === 0 ? [within] : separateSlots(restricted, within).flatMap(({ span }) => span ?? []);
}

/**
 * The full digest of the earlier plan that the approver reviewed, if that makes the same change.
 * Undefined for the plan's own digest, and for any other, which the plan's workflow refuses and records.
 */
export async function earlierDigest(
  context: ServerContext,
  { plan }: PlanView,
  reviewed: string,
): Promise<string | undefined> {
  if (plan.digest.startsWith(reviewed)) return undefined;
  const earlier = (await context.store.planIndex())
    .refreshed(plan)
    .find((each) => each.plan.digest.startsWith(reviewed));
  if (earlier === undefined || (await whyNotLasting(context, plan)) !== undefined) return undefined;
  const shown = await changeParts(context, earlier.plan);
  const differences = await explainedDifferences(context, shown, await changeParts(context, plan));
  if (differences.length === 0) return earlier.plan.digest;
  const message = `the change is no longer the one of plan ${earlier.plan.plan}: ${differences.join("; ")}`;
  throw conflict("wrong-digest", message, `review it again: tenure plan show ${plan.plan}`);
}
