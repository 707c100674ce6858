/** Whether the checks of a round can start from the state that was read. */
import type { List } from "../../../contract/list.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { requiredTableProblem } from "../../../plan/state/required-tables.ts";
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
    const routing = await runningRouting(context, read.device);
    const problem = baselineProblem(tables) ?? requiredTableProblem(tables, routing, uncheckedTables(run, read.device));
    if (problem === undefined) continue;
    const [name = ""] = await namesOf(store, [read.device]);
    const advice = problem === NO_MODEL ? ". Remove the check; with each, also set checkEach: false" : "";
    return visibleText(`the state of ${name} cannot be compared: ${problem}${advice}`);
  }
  return undefined;
}

/** The tables that may be unreadable, because every check of this device leaves them out. All of them, if the round does not check it. */
export function uncheckedTables(run: ProcedureRun, device: string): readonly TableName[] {
  // The change may be what has made a table unreadable, and nobody can add an exception to its revert.
  if (run.isRevert) return TABLE_NAMES;
  const checks = presentSteps(run).filter((step) => step.kind === "check");
  const own = checks.filter(({ devices }) => devices.some((each) => each.device === device));
  return TABLE_NAMES.filter((table) => own.every(({ except = [] }) => except.includes(table)));
}
