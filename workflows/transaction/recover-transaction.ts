/**
 * Recovery: finishes a transaction from the journal. The server starts it when a transaction has no running workflow
 * and is not finished. An undecided transaction is aborted.
 */
import { condition, continueAsNew, sleep, upsertSearchAttributes } from "@temporalio/workflow";
import type { RecoverTransactionInput } from "../../contract/workflows/transaction.ts";
import { transactionControl } from "../activity-proxies.ts";
import { backoffMs } from "../backoff.ts";
import { keywordList } from "../keyword-list.ts";
import { carryOut } from "./carry-out.ts";
import { enterStep, newRun, newState } from "./transaction-state.ts";
import { attemptText, named } from "../display/ui-text.ts";

const LONGEST_PAUSE_MS = 300_000;
const REFRESH_PATIENCE_MS = 5_000;

export async function recoverTransaction(input: RecoverTransactionInput): Promise<void> {
  const { transaction, plan, timing, round = 0 } = input;
  const control = transactionControl(timing);
  const state = newState(input);
  // Not awaited first: a pending commit must be confirmed even while the graph database is busy.
  const refreshed = control.refreshDevices({ transaction }).catch(() => undefined);
  const decided = await control.decideTransaction({ transaction, value: "abort", deadline: undefined });
  await Promise.race([refreshed, sleep(REFRESH_PATIENCE_MS, named("limit on waiting for device settings"))]);
  state.runs = decided.touched.map(newRun);
  upsertSearchAttributes({ TenurePlan: [plan], TenureDevice: keywordList(state.runs.map(({ device }) => device)) });
  const { recoverable } = await carryOut(state, decided, round === 0 ? timing.reserveMs : 0);
  if (!recoverable) return;
  enterStep(state, "recovering");
  const unresolved = state.runs.find(({ outcome }) => outcome?.kind === "unknown");
  const attempt = attemptText("recovery", round + 2, unresolved?.briefTrouble);
  await condition(() => state.wakeUps > 0, backoffMs(round + 2, LONGEST_PAUSE_MS), named(`wait before ${attempt}`));
  await continueAsNew<typeof recoverTransaction>({ ...input, round: round + 1 });
}
