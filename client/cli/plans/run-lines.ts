/** The runs that `plan show` lists. */
import type { PlanRunView } from "../../../contract/api/plans/plan-run.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { PRUNED_RUNS, lacksEarlierRuns, startText } from "../../../plan/text/run-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { timeText } from "../output/value-text.ts";

type ShownPlan = Pick<PlanDetail, "plan" | "change" | "isProcedure" | "reason">;

const MAX_RUNS = 10;

/** Empty unless a run was retried, or failed in another plan of the change. One that was only planned again needs `full`. */
export function runLines(plan: ShownPlan, { full }: { readonly full?: true | undefined }): readonly string[] {
  const runs = plan.change?.runs ?? [];
  const quiet: readonly PlanState[] = [PlanState.applied, PlanState.applying, ...(full ? [] : [PlanState.stale])];
  const hasFailed = ({ state }: PlanRunView): boolean => !quiet.includes(state);
  if (!runs.some((run) => run.isRetry || (run.plan !== plan.plan && hasFailed(run)))) return [];
  const shown = full ? runs : runs.slice(-MAX_RUNS);
  const omitted = runs.length - shown.length;
  const newest = runs.filter((run) => run.plan === plan.plan).at(-1);
  const lines = [
    ...(lacksEarlierRuns(runs) ? [PRUNED_RUNS] : []),
    ...(omitted === 0 ? [] : [`${counted(omitted, "earlier run")}; see: tenure plan show ${plan.plan} --full`]),
    // The plan's own reason has been printed above.
    ...shown.flatMap((run) => linesOf(plan, run === newest && run.reason === plan.reason ? withoutReason(run) : run)),
  ];
  return ["Runs:", ...lines.map((line) => `  ${line}`)];
}

function withoutReason(run: PlanRunView): PlanRunView {
  return { ...run, reason: undefined };
}

function linesOf({ plan, isProcedure = false }: ShownPlan, run: PlanRunView): readonly string[] {
  const where = run.plan === plan ? "" : `, in plan ${run.plan}`;
  const details = [run.reason, run.workflowUrl].filter((text) => text !== undefined);
  return [
    `${startText(run, isProcedure)}, ${timeText(run.started)}${where}: ${run.state}`,
    ...details.map((text) => `  ${text}`),
  ];
}
