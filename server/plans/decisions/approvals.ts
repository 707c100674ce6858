/** Verifies approvals and journals them, or their refusal. */
import type { GraphActivities } from "../../../contract/activities.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { givenApprovals } from "../../../graph/reads/plan-reads.ts";
import { type StoreErrorCode, isStoreError } from "../../../graph/store-error.ts";
import { describeProgress } from "../../../plan/approval/approvals.ts";
import type { ServerContext } from "../../server-context.ts";
import { planWindow } from "../stored-plan.ts";
import {
  type TimedApproval,
  commonWindow,
  conditionOf,
  timedApproval,
  windowRefusal,
} from "../../../plan/approval/approval-window.ts";
import { type ApproveArgs, Message } from "../../../contract/messages.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { UNVERIFIED, unsignedRefusal } from "../../identity/access-control.ts";
import type { StepRuntime } from "../../step-runtime.ts";
import { checkApproval } from "./approval-rules.ts";
import { statedSource } from "./stated-source.ts";
import { heldChangesOf } from "../holds/held-changes.ts";
import { expectHold } from "../holds/holds.ts";
import { carriedApproval } from "../carry/carried-approval.ts";
import type { CalendarTerms } from "../../../contract/activities/calendar.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { startVerdict } from "../../calendars/calendar-guard.ts";
import { storedCalendars } from "../../calendars/stored-calendars.ts";
import { isDeferred } from "../../calendars/wake-plans.ts";
import { reservedAtStart } from "../../procedures/run/reservations.ts";

export function approvalSteps(
  context: ServerContext,
  runtime: StepRuntime,
): Pick<GraphActivities, "journalApproval" | "journalRefusal"> {
  // An activity that is delivered twice records one refusal.
  const refusalKey = (plan: string): string => `refuse/${plan}/${runtime.activityId()}`;
  return {
    async journalApproval({ plan, approve }) {
      const isTrusted = isAuthentic(context, plan, approve);
      const source = isTrusted ? statedSource(approve) : {};
      const refuse = async (code: string, message: string) => {
        await context.store.recordRefusal({
          plan,
          what: "approve",
          actor: isTrusted ? approve.approver : UNVERIFIED,
          code,
          message,
          ...source,
          key: refusalKey(plan),
        });
        return { kind: "refused" as const, code, message };
      };
      const view = await context.store.plan(plan);
      if (view === undefined) return { kind: "refused", code: "unknown-plan", message: `there is no plan ${plan}` };
      if (!isTrusted) {
        const { code, message } = unsignedRefusal("the approval");
        return refuse(code, message);
      }
      const { approval: needs = { approvals: 1 } } = view.plan;
      const { approver } = approve;
      const verdict = await checkApproval(context, view, {
        approver,
        isUser: context.access?.hasUsers() === true,
        ...source,
      });
      if (verdict.kind === "refused" && verdict.code !== "already-approved")
        return refuse(verdict.code, verdict.message);
      // A repeat finds its record whatever key it was written under: those of earlier versions named no approver.
      const earlier = (await context.store.approvals(plan)).filter((entry) => entry.kind === "approval");
      const own = earlier.find((each) => each.approver === approver);
      const isRepeat = own !== undefined;
      const times = { now: Date.now(), earlier, expiresAfterMs: context.approvalPolicy.expiresAfterMs };
      const carried = approve.isCarried && !isRepeat ? await carriedApproval(context, view, approver) : undefined;
      if (carried?.kind === "refused") return refuse("not-carried", carried.message);
      const timed = carried?.times ?? timedApproval(approve, times);
      const badWindow = isRepeat || carried ? undefined : windowRefusal(approve, times);
      if (badWindow !== undefined) return refuse("bad-window", badWindow);
      if (isRepeat && !approve.isCarried && isNarrower(timed, own))
        return refuse(
          "bad-window",
          `${approver} has already approved plan ${plan} for another time; to change that, run: tenure plan refresh ${plan}`,
        );
      const condition = conditionOf(timed);
      const [held] = isRepeat ? [] : await heldChangesOf(context, view, condition);
      if (held !== undefined) return refuse(held.code, held.message);
      const common = commonWindow([...earlier, timed]);
      const start = isRepeat ? undefined : await startVerdict(context.store, view.plan, { window: common });
      if (start?.kind === "never") return refuse(start.reason.code, withRemedy(start.reason));
      const startsNow = start?.kind === "open" && timed.hold === "start" && common.start === "automatic";
      const isLast = verdict.kind === "counts" && verdict.leadsTo === PlanState.applying;
      const [reserved] = startsNow && isLast ? await reservedAtStart(context, view) : [];
      if (reserved !== undefined) return refuse(reserved.code, reserved.message);
      if (condition !== undefined || start?.kind === "closed") expectHold(context.store, plan);
      try {
        if (verdict.kind === "counts")
          await context.store.recordApproval({
            plan,
            digest: approve.digest,
            approver,
            comment: approve.comment,
            ...timed,
            carry: approve.carry === true || carried !== undefined || undefined,
            carriedFrom: carried?.from,
            groups: verdict.as.groups,
            teamsOnly: verdict.as.teamsOnly,
            isDeferred: start?.kind === "closed",
            ...source,
            key: `approve/${plan}/${approver}`,
          });
      } catch (error) {
        if (isStoreError(error) && REFUSED_APPROVALS.has(error.code)) return refuse(error.code, error.message);
        throw error;
      }
      const approved = await context.store.plan(plan);
      const state = approved?.state;
      const window = await planWindow(context.store, plan);
      if (approved !== undefined && (state === PlanState.held || state === PlanState.applying))
        return { kind: "approved", state, window, ...(await calendarTerms(context.store, approved)) };
      if (state !== PlanState.waiting) return refuse("wrong-state", `plan ${plan} is ${state ?? "gone"}, not waiting`);
      const given = givenApprovals(await context.store.approvals(plan));
      return { kind: "counted", progress: describeProgress(needs, given), window };
    },

    async journalRefusal({ plan, actor, what, code, message }) {
      await context.store.recordRefusal({
        plan,
        what,
        actor: context.access?.hasUsers() ? UNVERIFIED : actor,
        code,
        message,
        key: refusalKey(plan),
      });
    },
  };
}

function withRemedy({ message, remedy }: Reason): string {
  return remedy === undefined ? message : `${message}. To continue: ${remedy}`;
}

/** Empty without calendars, so that the workflow takes the steps of earlier releases. */
async function calendarTerms(store: GraphStore, view: PlanView): Promise<CalendarTerms> {
  if (await isDeferred(store, view)) return { hasCalendars: true, isDeferred: true };
  return (await storedCalendars(store)).length > 0 ? { hasCalendars: true } : {};
}

/** The signature covers the plan, the digest, the approver, the credential, the address and the window. */
function isAuthentic({ access }: ServerContext, plan: string, args: ApproveArgs): boolean {
  if (!access?.hasUsers()) return true;
  return access.signer.verify({ id: workflowId.planAndApply(plan), name: Message.approve, args }) !== undefined;
}

const REFUSED_APPROVALS: ReadonlySet<string> = new Set<StoreErrorCode>([
  "wrong-digest",
  "wrong-state",
  "wrong-approver",
]);

/** A second approval by one person is not recorded, so a window that it adds would be lost silently. */
function isNarrower(again: TimedApproval, first: TimedApproval): boolean {
  return (again.at ?? 0) > (first.at ?? 0) || (again.expires ?? Infinity) < (first.expires ?? Infinity);
}
