/** Reports each halt with an unreverted change, and each wait for a confirmation, once. That holds across restarts. */
import type { GraphStore } from "../../../../graph/store.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { awaitsConfirmation } from "../procedure-status.ts";
import { reportConfirmation, reportReverted, reportUnreverted } from "./reports.ts";
import { type Halt, devicesOf, haltsOf, unfinishedRuns } from "./unreverted.ts";

/** Returns the function that stops it. */
export function watchProcedures(context: RequestContext): () => Promise<void> {
  const { store, tasks } = context;
  return tasks.start("procedures", async ({ attempt }) => {
    if (!store.graph.isAvailable()) return;
    const runs = await unfinishedRuns(context);
    for (const run of runs.filter(awaitsConfirmation))
      await attempt(run.view.plan.plan, () => reportConfirmation(store, run));
    for (const halt of await haltsOf(context, runs)) await attempt(halt.run.view.plan.plan, () => report(store, halt));
  }).stop;
}

async function report(store: GraphStore, halt: Halt): Promise<void> {
  const { run, reason, changes, isReverted } = halt;
  if (isReverted) await reportReverted(store, run, reason);
  else if (changes.length > 0) await reportUnreverted(store, run, reason, devicesOf(halt));
}
