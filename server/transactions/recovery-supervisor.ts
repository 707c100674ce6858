/** Watches the transaction journal: starts recovery for a transaction that has no workflow, and closes finished ones. */
import { setTimeout } from "node:timers/promises";
import type { Logger } from "pino";
import { endPlanAfter } from "./end-plan.ts";
import type { ServerContext } from "../server-context.ts";
import { adoptLegacyTransaction } from "./open-transaction.ts";
import type { TransactionRecord } from "../../contract/transaction-record.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { TransactionTiming } from "../../contract/workflows/transaction.ts";
import { isRecoverable } from "./device-progress.ts";
import { releaseDevice } from "./quarantine.ts";
import type { TemporalPort } from "../../runtime/temporal/temporal-port.ts";
import { isUnresolved } from "../../graph/transactions/transaction-journal.ts";

export interface SupervisorOptions {
  readonly context: ServerContext;
  readonly temporal: TemporalPort;
  /** Assumed for transactions of version 0.1, which did not journal theirs. */
  readonly timing: TransactionTiming;
  readonly logger: Logger;
}

const SWEEP_MS = 2_000;

/** Call before the control worker starts. Returns the function that stops it. */
export async function superviseRecovery(options: SupervisorOptions): Promise<() => Promise<void>> {
  const { context, temporal, timing } = options;
  await context.store.locks.migrate(async (legacy) => {
    await adoptLegacyTransaction(context, legacy, timing);
    await temporal.terminate(
      workflowId.applyTransaction(legacy.transaction),
      "Tenure was upgraded; recovery finishes this transaction",
    );
  });
  const stop = new AbortController();
  const ended = sweepUntil(options, stop.signal);
  return () => {
    stop.abort();
    return ended;
  };
}

async function sweepUntil(options: SupervisorOptions, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await sweep(options, signal);
    await setTimeout(SWEEP_MS, undefined, { signal }).catch(() => undefined);
  }
}

type IsRunning = (workflow: string) => Promise<boolean>;

async function sweep(options: SupervisorOptions, signal: AbortSignal): Promise<void> {
  const { context, temporal, logger } = options;
  // The transactions of a per-device plan share one parent.
  const running = new Map<string, boolean>();
  const isRunning: IsRunning = async (id) => {
    if (!running.has(id)) running.set(id, (await temporal.state(id))?.kind === "running");
    return running.get(id) === true;
  };
  for (const record of context.store.transactions.list()) {
    if (signal.aborted) return;
    await supervise(options, record, isRunning).catch((error: unknown) => {
      logger.warn({ err: error, transaction: record.transaction }, "cannot check an open transaction");
    });
  }
}

async function supervise(
  { context, temporal }: SupervisorOptions,
  listed: TransactionRecord,
  isRunning: IsRunning,
): Promise<void> {
  const { store } = context;
  const { transaction, plan, timing, parent } = listed;
  const recovery = workflowId.recoverTransaction(transaction);
  const isOrphan = listed.concluded === true && !(await isRunning(parent));
  if (isOrphan) {
    await releaseRemoved(context, listed);
    await endPlanAfter(store, listed);
  } else if (!needsRecovery(listed)) return;
  if ((await isAttended(listed, isRunning)) || (await isRunning(recovery))) return;
  // Read again: its workflow may have concluded it just before closing.
  const record = store.transactions.find(transaction);
  if (record === undefined) return;
  if (needsRecovery(record)) {
    await store.transactions.update(transaction, { header: { recovered: true } });
    await temporal.start({
      workflow: "recoverTransaction",
      id: recovery,
      input: { transaction, plan, timing },
      reuse: "after-close",
    });
  } else if (isOrphan && Object.values(listed.devices).every(({ recorded }) => recorded === true)) {
    await store.transactions.forget(transaction);
  }
}

/** A rollout goes on with other devices after it has left a transaction to recovery. */
async function isAttended(record: TransactionRecord, isRunning: IsRunning): Promise<boolean> {
  const { transaction, host, concluded, recovered } = record;
  if (host === undefined) return isRunning(workflowId.applyTransaction(transaction));
  const isLeft = needsRecovery(record) && (concluded === true || recovered === true);
  return !isLeft && (await isRunning(host));
}

function needsRecovery({ concluded, devices }: TransactionRecord): boolean {
  return concluded !== true || Object.values(devices).some(isRecoverable);
}

async function releaseRemoved({ store }: ServerContext, { devices }: TransactionRecord): Promise<void> {
  for (const { device } of Object.values(devices).filter(isUnresolved)) {
    if ((await store.device(device))?.state === "removed")
      await releaseDevice(store, device, "the device was removed before it was resolved");
  }
}
