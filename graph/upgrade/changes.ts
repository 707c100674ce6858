/** Reads what format versions up to 20 stored about changes. The journal is hash-chained, so it cannot be rewritten. */
import type { FactEntry, FactType } from "../journal/change-record.ts";
import type { ApprovalEntry, PlanRecord } from "../journal/plan-record.ts";
import type { ConditionEntry } from "../journal/record.ts";
import type { ChangeEventLookup } from "../plans/change-events.ts";

/** A fact was a condition of a service named `plan/PLAN` or `plan/PLAN/ABOUT`. Undefined for any other condition. */
export function factOfCondition(condition: ConditionEntry): FactEntry | undefined {
  const { subject, type, status, reason, message, observation } = condition;
  const [prefix, plan, about] = subject.kind === "service" ? subject.name.split("/") : [];
  if (prefix !== "plan" || plan === undefined) return undefined;
  const holds = status === "true";
  return { event: "fact", plan, about, type: type as FactType, holds, message, code: reason, document: observation };
}

/** A plan did not name its change. That began with the first stored plan that it refreshes. */
export function changeOfPlan(plan: PlanRecord, find: (id: string) => PlanRecord | undefined): string {
  if (plan.change !== undefined) return plan.change;
  const earlier = plan.followsAs === "refresh" ? find(plan.follows ?? "") : undefined;
  return earlier === undefined ? plan.plan : changeOfPlan(earlier, find);
}

/** Releases up to 0.27 told the operator that a paused device gets nothing. Releases up to 0.30 recorded a fact instead. */
export function outlastsPause(events: ChangeEventLookup, approval: ApprovalEntry): boolean {
  return approval.outlastsPause ?? events.fact({ plan: approval.plan, type: "OutlastsPause" })?.holds === true;
}
