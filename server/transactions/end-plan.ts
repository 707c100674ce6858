/** The state of a plan whose own workflow can no longer record it: it was terminated, or it ended before recovery did. */
import { PlanState } from "../../contract/plan-state.ts";
import type { TransactionRecord } from "../../contract/transaction-record.ts";
import type { PlanView } from "../../graph/reads.ts";
import { isUnchanged } from "./transaction-result.ts";
import type { ServerContext } from "../server-context.ts";

/** Needs: the transaction is concluded and its parent workflow is closed. */
export async function endPlanAfter(context: ServerContext, record: TransactionRecord): Promise<void> {
  const { store } = context;
  const { plan } = record;
  const view = await store.plan(plan);
  if (view === undefined || !isLeftOpen(view, record)) return;
  if (store.transactions.list().some((other) => other.plan === plan && other.concluded !== true)) return;
  const committed = await store.answerTo("revision", `plan/${plan}/revision`);
  const revision = committed === undefined ? undefined : Number(committed);
  const state = await stateByOutcomes(context, view, revision);
  if (state === view.state) return;
  await store.recordPlanState({
    plan,
    state,
    actor: undefined,
    comment: undefined,
    reason: "finished by recovery",
    revision,
  });
}

function isLeftOpen({ state, latest }: PlanView, { openedAt, recovered }: TransactionRecord): boolean {
  // A plan that became `applying` after this transaction began is being retried.
  if (state === PlanState.applying) return Date.parse(latest.time) <= openedAt;
  return state === PlanState.partial && recovered === true;
}

async function stateByOutcomes(
  { store, read }: ServerContext,
  { plan }: PlanView,
  revision: number | undefined,
): Promise<PlanState> {
  const { sections, unreachable } = JSON.parse(await read(plan.contents)) as Record<
    "sections" | "unreachable",
    readonly unknown[]
  >;
  const outcomes = (await store.outcomes(plan.plan)).map(({ outcome }) => outcome);
  const isWhole = outcomes.filter(({ kind }) => kind === "applied").length === sections.length + unreachable.length;
  if (isWhole && (plan.body === undefined || revision !== undefined)) return PlanState.applied;
  return revision === undefined && outcomes.every(isUnchanged) ? PlanState.aborted : PlanState.partial;
}
