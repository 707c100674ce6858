/** The comparisons of state that the server makes: those of witnesses, after an undo, and the second one of a rollout. */
import type { StateControl } from "../../../contract/activities/transaction.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import type { OutcomeView } from "../../../graph/reads.ts";
import { needsAnotherRead } from "../../../plan/state/settling.ts";
import type { StateReport } from "../../../plan/state/state-report.ts";
import { stateFailures } from "../../../plan/state/state-text.ts";
import { inGroups } from "../../base/in-groups.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { undoSteps } from "./after-undo.ts";
import { failureOf, judgeRound, readWitnesses } from "./check-rounds.ts";
import { judgeLosses } from "./judge-losses.ts";
import { compared } from "./stored-tables.ts";

export function stateSteps(context: ServerContext): StateControl {
  const { store } = context;
  return {
    ...undoSteps(context),

    async compareWitnesses({ transaction, side, reads, elapsedMs = 0 }) {
      const compare = side === "before" ? readWitnesses : judgeRound;
      return compare(context, transaction, { reads, seconds: elapsedMs / 1000 });
    },

    async devicesToCompareAgain({ plan }) {
      const reports = (await store.outcomes(plan)).flatMap(dueAgain);
      return storeList(store, [...new Set(reports.map(({ device }) => device))]);
    },

    async compareAgain({ plan, reads, key, failedReads = 0 }) {
      const byDevice = new Map((await loadList(store, reads)).map((read) => [read.device, read]));
      const failures: string[] = [];
      const unread: string[] = [];
      await inGroups(await store.outcomes(plan), async (view) => {
        const { device, transaction, outcome } = view;
        const read: StateReport[] = [];
        for (const earlier of dueAgain(view))
          read.push(await compared(context, { ...earlier, failedReads }, byDevice.get(earlier.device)));
        if (read.some((each) => each.checked && needsAnotherRead(each))) {
          unread.push(device);
          return;
        }
        const again = (await judgeLosses(context, plan, read)).map(
          (each): StateReport => ({ ...each, repeated: true }),
        );
        const state = [...(outcome.state ?? []), ...again];
        if (again.length > 0)
          await store.recordOutcome({
            plan,
            transaction,
            device,
            outcome: { ...outcome, state },
            key: `${key}/${device}`,
          });
        // A repeated activity finds the reports of its first attempt.
        for (const report of state.filter((each) => each.repeated && each.checked && byDevice.has(each.device)))
          if (again.includes(report) || report.after === digestOf(byDevice.get(report.device)))
            failures.push(...stateFailures(report).map((text) => `${report.name}: ${text}`));
      });
      return { ...failureOf([...new Set(failures)].sort()), ...(unread.length > 0 && { needsRead: true }) };
    },
  };
}

function digestOf(read: StateOutcome | undefined): string | undefined {
  return read?.kind === "read" ? read.state : undefined;
}

/** The reports of an outcome that have not been repeated yet. */
export function dueAgain({ outcome: { kind, state = [] } }: OutcomeView): readonly StateReport[] {
  if (kind !== "applied" || state.some(({ repeated }) => repeated)) return [];
  return state.filter(({ before }) => before !== undefined);
}
