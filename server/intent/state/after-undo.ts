/** Whether the state that a change had lost is back after its undo. */
import type { StateControl } from "../../../contract/activities/transaction.ts";
import type { OutcomeView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type StateReport, unreadReport } from "../../../plan/state/state-report.ts";
import { stateFailures } from "../../../plan/state/state-text.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { judgeLosses } from "./judge-losses.ts";
import { compared } from "./stored-tables.ts";

/** A few devices tell whether the network is back, and a large transaction must not read all of its own again. */
const MOST_READ = 20;

export function undoSteps(context: ServerContext): Pick<StateControl, "devicesWithLosses" | "compareUndone"> {
  const { store } = context;
  const outcomesOf = async (transaction: string): Promise<readonly OutcomeView[]> => {
    const all = await store.outcomes(store.transactions.get(transaction).plan);
    return all.filter((view) => view.transaction === transaction);
  };
  return {
    async devicesWithLosses({ transaction }) {
      const reports = (await outcomesOf(transaction)).flatMap(dueReports);
      const failed = reports.filter(hasFailed);
      const read = failed.length === 0 ? [] : new Set([...failed, ...reports]);
      return [...read].slice(0, MOST_READ).map(({ device }) => device);
    },

    async compareUndone({ transaction, reads, isLast }) {
      const outcomes = await outcomesOf(transaction);
      const earlier = outcomes.flatMap(dueReports);
      const now: StateReport[] = [];
      for (const report of earlier) {
        const read = reads.find(({ device }) => device === report.device);
        now.push(read ? await compared(context, { ...report, undone: true }, read) : unreadReport(report, "not read"));
      }
      const { plan } = store.transactions.get(transaction);
      const failed = new Set(earlier.filter(hasFailed).map(({ device }) => device));
      const judged = await judgeLosses(context, plan, now);
      const shown = judged.filter((report) => report.undone && (failed.has(report.device) || hasFailed(report)));
      const isBack = !shown.some(hasFailed);
      if (isBack || isLast) for (const view of outcomes) await addReports(store, { ...view, plan, transaction }, shown);
      return { isBack };
    },
  };
}

/** None once the comparison after the undo is recorded. */
function dueReports({ outcome: { state = [] } }: OutcomeView): readonly StateReport[] {
  return state.some(({ undone }) => undone) ? [] : state.filter(({ after }) => after !== undefined);
}

function hasFailed(report: StateReport): boolean {
  return stateFailures(report).length > 0;
}

async function addReports(
  store: GraphStore,
  view: OutcomeView & { readonly plan: string; readonly transaction: string },
  reports: readonly StateReport[],
): Promise<void> {
  const { plan, transaction, device, outcome } = view;
  const own = reports.filter((report) => dueReports(view).some((each) => each.device === report.device));
  if (own.length === 0) return;
  const state = [...(outcome.state ?? []), ...own];
  const key = `${transaction}/undone/${device}`;
  await store.recordOutcome({ plan, transaction, device, outcome: { ...outcome, state }, key });
}
