/** Whether the checks of a round can start from the state that was read. */
import type { List } from "../../../../contract/list.ts";
import type { StateOutcome } from "../../../../contract/workflows/state.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import { visibleText } from "../../../../model/visible-text.ts";
import { namedPrefixProblem, startProblem } from "../../../../plan/state/required-tables.ts";
import { NO_MODEL, type StateTable, TABLE_NAMES, type TableName } from "../../../../plan/state/tables.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { runningRouting } from "../../../intent/state/running-routing.ts";
import { tablesRead } from "../../../intent/state/stored-tables.ts";
import { type ProcedureRun, presentSteps } from "./procedure-run.ts";
import { namedPrefixes } from "./state-check.ts";
import { namesOf } from "./step-changes.ts";

/** Why a check would miss a loss. */
export async function unusableBaseline(
  context: ServerContext,
  run: ProcedureRun,
  reads: List<StateOutcome>,
): Promise<string | undefined> {
  const { store } = context;
  const all: (readonly StateTable[])[] = [];
  for (const read of await loadList(store, reads)) {
    const { tables } = await tablesRead(store, read);
    all.push(tables);
    const routing = await runningRouting(context, read.device);
    const except = uncheckedTables(run, read.device);
    const problem = startProblem(tables, routing, { except, isUndo: run.isRevert || undefined });
    if (problem === undefined) continue;
    const [name = ""] = await namesOf(store, [read.device]);
    const advice = problem === NO_MODEL ? ". Remove the check; with each, also set checkEach: false" : "";
    return visibleText(`the state of ${name} cannot be compared: ${problem}${advice}`);
  }
  // A drain may take a named prefix away.
  const isFirstRead = run.progress.baseline === undefined && !run.isRevert;
  return isFirstRead ? namedPrefixProblem(all, namedPrefixes(presentSteps(run))) : undefined;
}

/** The tables that may be unreadable, because every check of this device leaves them out. All of them, if the round does not check it. */
export function uncheckedTables(run: ProcedureRun, device: string): readonly TableName[] {
  // The change may be what has made a table unreadable, and nobody can add an exception to its revert.
  if (run.isRevert) return TABLE_NAMES;
  const checks = presentSteps(run).filter((step) => step.kind === "check");
  const exceptions = checks.flatMap(({ devices, except = [] }) =>
    devices.filter((each) => each.device === device).map((own) => [...except, ...(own.except ?? [])]),
  );
  return TABLE_NAMES.filter((table) => exceptions.every((except) => except.includes(table)));
}
