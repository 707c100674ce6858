/** Whether the checks of a round can start from the state that was read. */
import type { List } from "../../../contract/list.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { type Routing, requiredTableProblem } from "../../../plan/state/required-tables.ts";
import { NO_MODEL, TABLE_NAMES, type TableName, baselineProblem } from "../../../plan/state/tables.ts";
import type { ServerContext } from "../../server-context.ts";
import { runningRouting } from "../../state/running-routing.ts";
import { tablesRead } from "../../state/stored-tables.ts";
import { type ProcedureRun, presentSteps } from "./procedure-run.ts";
import { namesOf } from "./step-changes.ts";

/** Why a check would miss a loss. */
export async function unusableBaseline(
  context: ServerContext,
  run: ProcedureRun,
  reads: List<StateOutcome>,
): Promise<string | undefined> {
  const { store } = context;
  for (const read of await loadList(store, reads)) {
    const { tables } = await tablesRead(store, read);
    const routing = await expectedRouting(context, run, read.device);
    const problem = baselineProblem(tables) ?? requiredTableProblem(tables, routing, uncheckedTables(run, read.device));
    if (problem === undefined) continue;
    const [name = ""] = await namesOf(store, [read.device]);
    const advice = problem === NO_MODEL ? ". Remove the check; with each, also set checkEach: false" : "";
    return visibleText(`the state of ${name} cannot be compared: ${problem}${advice}`);
  }
  return undefined;
}

/** The tables that every check of this device leaves out. All of them, if the round does not check it. */
export function uncheckedTables(run: ProcedureRun, device: string): readonly TableName[] {
  const checks = presentSteps(run).filter((step) => step.kind === "check");
  const own = checks.filter(({ devices }) => devices.some((each) => each.device === device));
  return TABLE_NAMES.filter((table) => own.every(({ except = [] }) => except.includes(table)));
}

/** A drain, or the change that is being reverted, may have stopped BGP. The device then rightly lists no session. */
async function expectedRouting(context: ServerContext, run: ProcedureRun, device: string): Promise<Routing> {
  const routing = await runningRouting(context, device);
  const [task] = run.progress.tasks;
  const isDrained = task?.kind === "baseline" && task.before !== undefined;
  return isDrained || run.view.plan.followsAs === "revert" ? { ...routing, hasBgpPeers: false } : routing;
}
