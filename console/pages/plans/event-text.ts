/** The words for the events of a change. */
import type { ChangeEvent } from "../../../contract/api/plans/timeline.ts";
import type { PlanState } from "../../../contract/plan-state.ts";

const ENDS: Readonly<Partial<Record<PlanState, string>>> = {
  applied: "Applied",
  partial: "Partly applied",
  aborted: "Not applied",
  stale: "Out of date",
  expired: "Expired",
  failed: "Failed",
  rejected: "Rejected",
  withdrawn: "Withdrawn",
  cancelled: "Cancelled",
};

export function eventText(event: ChangeEvent, isProcedure: boolean): string {
  const text = actionText(event, isProcedure);
  return event.device === undefined ? text : `${event.device}: ${text}`;
}

function actionText(event: ChangeEvent, isProcedure: boolean): string {
  const { kind, actor = "Tenure", teamsOnly } = event;
  switch (kind) {
    case "requested":
      return `Requested by ${actor}`;
    case "planned":
      return `Planned again by ${actor}${event.keepsApprovals === true ? ", under the same approval" : ""}`;
    case "approved":
      return `Approved by ${actor}${teamsOnly === undefined ? "" : ` for team ${teamsOnly.join(", ")} only`}`;
    case "refused":
      return `${actor} could not ${event.decision ?? "decide"}`;
    case "exception":
      return "Exception granted";
    case "started":
      return `Started by ${actor}`;
    case "retried":
      return `${isProcedure ? "Continued" : "Retried"} by ${actor}`;
    case "ended":
      return endText(event);
    case "cancelled":
      return "Cancelled";
  }
}

function endText({ state = "failed", actor }: ChangeEvent): string {
  const end = ENDS[state] ?? "Stopped";
  const isDecision = state === "rejected" || state === "withdrawn" || state === "cancelled";
  return isDecision && actor !== undefined ? `${end} by ${actor}` : end;
}

export function eventTone({ kind, state = "waiting" }: ChangeEvent): "good" | "bad" | undefined {
  if (kind === "approved" || state === "applied") return "good";
  return ["partial", "aborted", "stale", "expired", "failed", "rejected"].includes(state) ? "bad" : undefined;
}
