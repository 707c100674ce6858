/** After a restore or a loss, no late device gets a change by itself: its cancel may be among the lost records. */
import type { GraphStore } from "../../../graph/store.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { lateDevicesOf } from "../plans/lifecycle/plan-questions.ts";
import { unresolvedPartialPlans } from "../../inventory/transactions/unfinished-plans.ts";

/** One line for each such change, with the command that continues it. */
export async function pendingChangeLines(store: GraphStore): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const view of await unresolvedPartialPlans(store)) {
    const { plan } = view.plan;
    const names = (await lateDevicesOf(store, view)).map(({ name }) => name);
    if (names.length > 0)
      lines.push(`plan ${plan} was pending on ${namesText(names)}; to send it, run: tenure plan refresh ${plan}`);
  }
  return lines;
}
