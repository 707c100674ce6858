/** The server's answers about calendars and state reports in workflow tests. A test scripts them by plan. */
import type { GraphActivities } from "../../contract/activities.ts";
import type { CalendarActivities, CalendarTerms, Closed, Ended } from "../../contract/activities/calendar.ts";
import type { StateControl } from "../../contract/activities/transaction.ts";
import type { RolloutSchedule } from "../../contract/workflows/fleet.ts";
import type { ApprovalWindow } from "../../plan/approval/approval-window.ts";

export interface WaitScript {
  /** Part of the answer to the last approval, which then holds the plan. */
  readonly held?: CalendarTerms & { readonly window: ApprovalWindow };
  /** The answers to the plan and then to its rollout, in order. After the last, devices open one at a time. */
  readonly openings?: (Closed | Ended | "open")[];
  readonly schedule?: Partial<RolloutSchedule>;
  readonly comparedAgain?: readonly string[];
  /** Called at each comparison after an undo. The lost state never returns. */
  readonly onUndone?: () => void;
}

export function closedFor(waitMs: number): Closed {
  return { kind: "closed", waitMs, closesAt: Date.now() + waitMs + 3_600_000, waitsFor: "the window of calendar core" };
}

export function waitActivities(
  scripts: ReadonlyMap<string, WaitScript>,
  { scheduleRollout }: Pick<GraphActivities, "scheduleRollout">,
): CalendarActivities & StateControl & Pick<GraphActivities, "scheduleRollout"> {
  const nextOpening = (plan: string): Closed | Ended | "open" => scripts.get(plan)?.openings?.shift() ?? "open";
  const undoneScript = (transaction: string) => scripts.get(transaction.replace(/\/.*/u, ""))?.onUndone;
  return {
    async planOpening({ plan }) {
      const answer = nextOpening(plan);
      return answer === "open" ? { kind: "open" } : answer;
    },
    async batchOpening({ plan, queue }) {
      const answer = nextOpening(plan);
      return answer === "open" ? { kind: "open", queue, count: 1, openMs: 3_600_000 } : answer;
    },
    async scheduleRollout(attempt) {
      const usual = await scheduleRollout(attempt);
      return { ...usual, schedule: { ...usual.schedule, ...scripts.get(attempt.plan)?.schedule } };
    },
    compareWitnesses: async () => ({}),
    devicesToCompareAgain: async ({ plan }) => scripts.get(plan)?.comparedAgain ?? [],
    compareAgain: async () => ({}),
    devicesWithLosses: async ({ transaction }) => (undoneScript(transaction) === undefined ? [] : ["peer"]),
    async compareUndone({ transaction }) {
      undoneScript(transaction)?.();
      return { isBack: false };
    },
  };
}
