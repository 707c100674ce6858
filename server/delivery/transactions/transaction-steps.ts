/** The server's steps of a transaction. */
import type { TransactionControl } from "../../../contract/activities/transaction.ts";
import { isRecoverable } from "../../inventory/transactions/device-progress.ts";
import { GRAPH_PATIENCE_MS } from "./fence.ts";
import { reviewWrites } from "./lost-writes.ts";
import {
  endWaivedSaves,
  recordSaveEnd,
  recordSaveStart,
  unsavedState,
} from "../../inventory/transactions/save-state.ts";
import { INTERRUPTED, dueSaves, transactionResult } from "./transaction-result.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { checkBase, checkRevision } from "./check-base.ts";
import { commitDecision, concludeTransaction, releaseDevices } from "./conclude-transaction.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { adoptTransaction, beginTransaction, refreshReferences } from "./open-transaction.ts";
import { POLL_MS, type StepRuntime } from "../../base/step-runtime.ts";
import { stateSteps } from "../../intent/state/state-steps.ts";
import { quarantineOf } from "../../inventory/transactions/quarantined.ts";

export function transactionSteps(
  context: ServerContext,
  runtime: StepRuntime,
): Omit<TransactionControl, "commitRevision"> {
  const { store } = context;
  return {
    ...stateSteps(context),

    async beginTransaction({ input, parent }) {
      const begun = await beginTransaction(context, input, parent);
      return begun.kind === "open" ? { ...begun, serverTime: store.transactions.now() } : begun;
    },

    async checkBase(question) {
      if (question.transaction === undefined)
        return question.devices.length === 0 ? checkRevision(context, question) : checkBase(context, question);
      // The wait for locks may have been long.
      await refreshReferences(context, question.transaction);
      const verdict = await checkBase(context, question);
      return verdict.kind === "valid" ? { ...verdict, serverTime: context.store.transactions.now() } : verdict;
    },

    async refreshDevices({ transaction }) {
      const refreshed = refreshReferences(context, transaction);
      refreshed.catch(() => undefined);
      // Until the graph is there, the decision is carried out with the journalled addresses and credentials.
      if (await store.graph.availableWithin(GRAPH_PATIENCE_MS)) await refreshed;
    },

    commitDecision: ({ transaction }) => commitDecision(context, transaction),
    releaseDevices: ({ abort = INTERRUPTED, ...request }) => releaseDevices(context, { ...request, abort }),

    async recordSaving(report) {
      const { device, result } = report;
      if (result.kind === "saved" && result.observation !== undefined)
        await reviewWrites(context, { device, observation: result.observation });
      await recordSaveEnd(store, report);
      await endWaivedSaves(context, device);
    },

    async deviceToSave({ device, mode }) {
      if (mode !== "once" && (await unsavedState(store, device))?.hasFailed !== true) return undefined;
      const record = await context.device(device);
      const refusal =
        record.state === "managed" ? await quarantineOf(store, device) : `${record.name} is ${record.state}`;
      if (refusal !== undefined) throw new RefusedError(`not saved: ${refusal}`, []);
      await recordSaveStart(store, device);
      return context.referenceOf(record);
    },

    async concludeTransaction({ transaction, abort = INTERRUPTED }) {
      await concludeTransaction(context, transaction, abort);
      const record = store.transactions.get(transaction);
      return {
        result: transactionResult(record, abort),
        recoverable: Object.values(record.devices).some(isRecoverable),
        dueSaves: dueSaves(record),
      };
    },

    async awaitRecovery({ input, parent }) {
      const { transaction } = input;
      if (store.transactions.find(transaction) === undefined)
        await adoptTransaction(context, input, { parent, commits: [] });
      await store.transactions.update(transaction, { header: { recovered: true } });
      while (store.transactions.get(transaction).concluded !== true) await runtime.sleep(POLL_MS);
      return transactionResult(store.transactions.get(transaction));
    },
  };
}
