/** Whether an approval carries over to the plan that Tenure made in place of its own. The approval step asks here. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { type TimedApproval, commonWindow } from "../../../../plan/approval/approval-window.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { allowedSpan, earliest, planSchedule } from "../../calendars/schedule.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { approverStanding } from "../decisions/approver-standing.ts";
import { readSection } from "../../../base/stored/plan-document.ts";
import { planContents, planWindow, revisionBody } from "../../../base/stored/stored-plan.ts";
import { changeParts, readPart } from "./change-parts.ts";
import { type DevicePart, furtherLosses, partDifference } from "./compare-changes.ts";
import { explainSections, explainedDifferences } from "./explain-differences.ts";
import { restated } from "./same-effects.ts";
import { type Approval, approvalsOf, readChange } from "../lifecycle/read-change.ts";
import { planIn } from "../../../../plan/lifecycle/change.ts";
import { whyNotCarried } from "../../../../plan/lifecycle/carrying.ts";
import { whyNotLasting } from "../decisions/change-approval.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";
import { approvalShortfall } from "../decisions/renewal.ts";
import { missingTargets } from "./missing-targets.ts";

type CarriedApproval =
  | { readonly kind: "carried"; readonly times: TimedApproval; readonly from: string }
  | { readonly kind: "refused"; readonly message: string };

const DIFFERENCES: CacheKind<readonly string[]> = {
  name: "change-differences",
  bytes: (texts) => 2 * texts.join().length,
};

export async function carriedApproval(
  context: ServerContext,
  view: PlanView,
  approver: string,
): Promise<CarriedApproval> {
  const { store } = context;
  const earlier = view.plan.isAutomatic ? await store.plan(view.plan.follows ?? "") : undefined;
  const approvals = earlier === undefined ? [] : await approvalsOf(store, earlier.plan.plan);
  const own = approvals.findLast((each) => each.approver === approver);
  if (earlier === undefined || own === undefined)
    return { kind: "refused", message: `${approver} has no approval that plan ${view.plan.plan} can take over` };
  const message = await carryObstacle(context, earlier, view);
  if (message !== undefined) return { kind: "refused", message };
  const standing = await approverStanding(context, earlier.plan, own);
  if (standing.kind === "lapsed") return { kind: "refused", message: standing.message };
  return { kind: "carried", times: carriedTimes(earlier, approvals), from: earlier.plan.plan };
}

/** Why none of the approvals carries over. */
export async function carryObstacle(
  context: ServerContext,
  earlier: PlanView,
  view: PlanView,
): Promise<string | undefined> {
  const change = await readChange(context.store, earlier);
  const before = planIn(change, earlier.plan.plan);
  const plan = planIn(change, view.plan.plan);
  if (before === undefined || plan === undefined) return "that plan was ended";
  const obstacle =
    whyNotCarried(change, before, plan, { now: Date.now(), zone: context.timeZone }) ??
    (await whyNotLasting(context, view.plan)) ??
    (plan.lateDevice === undefined
      ? await endedWindow(context, earlier)
      : (await approvalShortfall(context, earlier, [plan.lateDevice]))?.message);
  if (obstacle !== undefined) return obstacle;
  return (await differences(context, earlier, view)).join("; ") || missingTargets(context, view.plan);
}

/** The new plan must not move to a later window than the one in which the earlier plan was due. */
async function endedWindow({ store, timeZone }: ServerContext, earlier: PlanView): Promise<string | undefined> {
  const due = allowedSpan(await planWindow(store, earlier.plan.plan), Date.parse(earlier.latest.time));
  const end = earliest((await planSchedule(store, earlier.plan, due))[0])?.span.until ?? Infinity;
  return end <= Date.now() ? `the window of that plan ended at ${timestampText(end, timeZone)}` : undefined;
}

/** The documents of a plan never change, so two plans are compared once. The other checks are repeated for each approval. */
function differences(context: ServerContext, earlier: PlanView, view: PlanView): Promise<readonly string[]> {
  return context.caches.load(DIFFERENCES, `${earlier.plan.plan} ${view.plan.plan}`, async () => {
    const approved = await changeParts(context, earlier.plan);
    const { lateDevice } = view.plan;
    if (lateDevice === undefined) return explainedDifferences(context, approved, await changeParts(context, view.plan));
    const now = await latePart(context, earlier, view, lateDevice);
    const [planned] = (await planContents(context.store, view.plan)).sections;
    const stored = { part: approved.devices.get(lateDevice), section: approved.sections.get(lateDevice) };
    const difference = partDifference(await restated(context, stored, { part: now, section: planned?.section }), now);
    if (difference === undefined) return furtherLosses(approved, await changeParts(context, view.plan));
    const detail = await explainSections(context.store, stored.section, planned?.section);
    return [`${now?.name ?? lateDevice}: ${detail ?? difference}`];
  });
}

async function latePart(
  context: ServerContext,
  earlier: PlanView,
  view: PlanView,
  device: string,
): Promise<DevicePart | undefined> {
  const { store } = context;
  const [planned] = (await planContents(store, view.plan)).sections;
  const [writes] = entriesFor((await revisionBody(store, earlier.plan.body))?.devices ?? [], [device]);
  return planned && readPart(context, await readSection(store, planned.section), writes);
}

/** Each gets the window that all had in common, so none can widen it. A plan that has started needs no second `plan apply`. */
function carriedTimes({ state }: PlanView, approvals: readonly Approval[]): TimedApproval {
  const { at, until, start } = commonWindow(approvals);
  const hasStarted = state !== PlanState.withdrawn;
  const isEarly = at !== undefined && at > Date.now();
  const hasEnd = approvals.some((each) => each.hasEnd === true) || undefined;
  if (start === "manual" && !hasStarted) return { hold: "hold", expires: until, hasEnd };
  return { hold: isEarly ? "hold" : "start", at, expires: until, hasEnd };
}
