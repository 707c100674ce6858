/** The comparisons of state that the server makes: those of witnesses, and the second one of a rollout. */
import type { StateControl } from "../../../contract/activities/transaction.ts";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import type { OutcomeView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { startProblem } from "../../../plan/state/required-tables.ts";
import { type StateReport, reportAfter, reportBefore } from "../../../plan/state/state-report.ts";
import { stateFailures } from "../../../plan/state/state-text.ts";
import { type StateTable, baselineProblem } from "../../../plan/state/tables.ts";
import { inGroups } from "../../base/in-groups.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { runningRouting } from "./running-routing.ts";
import { storedTables, tablesRead } from "./stored-tables.ts";

const MESSAGE_CHARACTERS = 600;

export function stateSteps(context: ServerContext): StateControl {
  const { store } = context;
  return {
    async compareWitnesses({ transaction, side, reads }) {
      const keeper = Object.values(store.transactions.get(transaction).devices).find((each) => each.witnessReports);
      if (keeper?.witnessReports === undefined) return {};
      const witnessReports: StateReport[] = [];
      const failures: string[] = [];
      for (const earlier of keeper.witnessReports) {
        const read = reads.find(({ device }) => device === earlier.device);
        const { report, failed } = await witnessed(context, earlier, read, side);
        witnessReports.push(report);
        failures.push(...failed.map((text) => `witness ${report.name}: ${text}`));
      }
      await store.transactions.update(transaction, { devices: { [keeper.device]: { witnessReports } } });
      return failureOf(failures);
    },

    async devicesToCompareAgain({ plan }) {
      const reports = (await store.outcomes(plan)).flatMap(dueAgain);
      return storeList(store, [...new Set(reports.map(({ device }) => device))]);
    },

    async compareAgain({ plan, reads, key }) {
      const byDevice = new Map((await loadList(store, reads)).map((read) => [read.device, read]));
      const failures: string[] = [];
      await inGroups(await store.outcomes(plan), async (view) => {
        const { device, transaction, outcome } = view;
        const again: StateReport[] = [];
        for (const earlier of dueAgain(view))
          again.push({ ...(await compared(store, earlier, byDevice.get(earlier.device))), repeated: true });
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
      return failureOf([...new Set(failures)].sort());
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

interface Witnessed {
  readonly report: StateReport;
  readonly failed: readonly string[];
}

async function witnessed(
  context: ServerContext,
  earlier: StateReport,
  read: StateOutcome | undefined,
  side: "before" | "after",
): Promise<Witnessed> {
  const { store } = context;
  if (read === undefined) return { report: earlier, failed: [] };
  if (side === "after") {
    const report = await compared(store, earlier, read);
    return { report, failed: stateFailures(report) };
  }
  const found = await tablesRead(store, read);
  const problem = await witnessProblem(context, earlier, found.tables);
  if (problem === undefined) return { report: reportBefore(earlier, found), failed: [] };
  // A retry compares with the read that is kept here, so a check keeps none that it has rejected.
  const kept = earlier.checked ? { tables: found.tables } : found;
  return { report: reportBefore(earlier, kept), failed: [problem] };
}

async function witnessProblem(
  context: ServerContext,
  witness: StateReport,
  tables: readonly StateTable[],
): Promise<string | undefined> {
  if (witness.checked !== true) return baselineProblem(tables);
  return startProblem(tables, await runningRouting(context, witness.device), { ...witness, prefixes: undefined });
}

async function compared(store: GraphStore, earlier: StateReport, read: StateOutcome | undefined): Promise<StateReport> {
  const { before } = earlier;
  if (before === undefined) return earlier;
  return reportAfter({ ...earlier, before }, await tablesRead(store, read), (digest) => storedTables(store, digest));
}

function failureOf(failures: readonly string[]): { readonly failure?: string } {
  return failures.length === 0 ? {} : { failure: cutText(visibleText(failures.join("; ")), MESSAGE_CHARACTERS) };
}
