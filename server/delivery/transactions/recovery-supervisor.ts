/** Watches the transaction journal: starts recovery for a transaction that has no workflow, and closes finished ones. */
import { endPlanAfter } from "./end-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { adoptLegacyTransaction } from "./open-transaction.ts";
import type { TransactionRecord } from "../../../contract/transaction-record.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { TransactionTiming } from "../../../contract/workflows/transaction.ts";
import { isRecoverable } from "../../inventory/transactions/device-progress.ts";
import { releaseDevice } from "./quarantine.ts";
import type { TemporalPort } from "../../../runtime/temporal/temporal-port.ts";
import { isUnresolved } from "../../../graph/transactions/transaction-journal.ts";
import type { TaskRun } from "../../base/background/background-task.ts";
import { noticePlanAhead, requireInterrupted } from "../losses/workflow-ahead.ts";
import type { Tasks } from "../../base/tasks.ts";

export interface SupervisorOptions {
  readonly context: ServerContext;
  readonly temporal: TemporalPort;
  /** Assumed for transactions of version 0.1, which did not journal theirs. */
  readonly timing: TransactionTiming;
  readonly tasks: Tasks;
}

/** Call before the control worker starts. Returns the function that stops it. */
export async function superviseRecovery(options: SupervisorOptions): Promise<() => Promise<void>> {
  const { context, temporal, timing, tasks } = options;
  await context.store.locks.migrate(async (legacy) => {
    await adoptLegacyTransaction(context, legacy, timing);
    await temporal.terminate(
      workflowId.applyTransaction(legacy.transaction),
      "Tenure was upgraded; recovery finishes this transaction",
    );
  });
  const starting = tasks.start("start-recovery", (run) => sweep(options, startRecovery, run));
  const closing = tasks.start("close-transactions", (run) => sweep(options, closeFinished, run));
  return async () => {
    await Promise.all([starting.stop(), closing.stop()]);
  };
}

type IsRunning = (workflow: string) => Promise<boolean>;
type Step = (options: SupervisorOptions, listed: TransactionRecord, isRunning: IsRunning) => Promise<void>;

async function sweep(options: SupervisorOptions, step: Step, { attempt }: TaskRun): Promise<void> {
  const { context, temporal } = options;
  // The transactions of a per-device plan share one parent.
  const running = new Map<string, boolean>();
  const isRunning: IsRunning = async (id) => {
    if (!running.has(id)) running.set(id, (await temporal.state(id))?.kind === "running");
    return running.get(id) === true;
  };
  for (const record of context.store.transactions.list())
    if (context.store.losses.unaccepted === undefined)
      await attempt(record.transaction, () => step(options, record, isRunning));
}

async function startRecovery(
  { context, temporal }: SupervisorOptions,
  listed: TransactionRecord,
  isRunning: IsRunning,
): Promise<void> {
  const { store } = context;
  const { transaction, plan, timing } = listed;
  // The original server may still run a transaction from the backup. One that this server began cannot wait.
  if (store.losses.isPaused && Object.values(listed.devices).some(({ lost }) => lost !== undefined)) return;
  if (!needsRecovery(listed) || (await hasWorkflow(listed, isRunning))) return;
  await requireInterrupted(store, temporal, transaction);
  // `closeFinished` releases a removed device first, so that it is not contacted.
  const mayHaveRemoved = store.graph.isAvailable() && (await isOrphan(listed, isRunning));
  if (mayHaveRemoved && (await removedDevices(context, listed)).length > 0) return;
  // Read again: its workflow may have concluded it just before closing.
  const record = store.transactions.find(transaction);
  if (record === undefined || !needsRecovery(record)) return;
  await store.transactions.update(transaction, { header: { recovered: true } });
  await temporal.start({
    workflow: "recoverTransaction",
    id: workflowId.recoverTransaction(transaction),
    input: { transaction, plan, timing },
    reuse: "after-close",
  });
}

async function closeFinished(
  { context, temporal }: SupervisorOptions,
  listed: TransactionRecord,
  isRunning: IsRunning,
): Promise<void> {
  const { store } = context;
  if (!(await isOrphan(listed, isRunning))) return;
  const view = await store.plan(listed.plan);
  if (view !== undefined) await noticePlanAhead(store, temporal, view);
  store.losses.requireNone();
  for (const device of await removedDevices(context, listed))
    await releaseDevice(store, device, "the device was removed before it was resolved");
  await endPlanAfter(store, listed);
  const isRecorded = Object.values(listed.devices).every(({ recorded }) => recorded === true);
  if (isRecorded && !(await hasWorkflow(listed, isRunning))) await store.transactions.forget(listed.transaction);
}

async function isOrphan({ concluded, parent }: TransactionRecord, isRunning: IsRunning): Promise<boolean> {
  return concluded === true && !(await isRunning(parent));
}

async function hasWorkflow(record: TransactionRecord, isRunning: IsRunning): Promise<boolean> {
  return (await isAttended(record, isRunning)) || isRunning(workflowId.recoverTransaction(record.transaction));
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

/** The unresolved devices that were removed, by id. */
async function removedDevices({ store }: ServerContext, { devices }: TransactionRecord): Promise<readonly string[]> {
  const unresolved = Object.values(devices).filter(isUnresolved);
  const records = await Promise.all(unresolved.map(({ device }) => store.device(device)));
  return records.flatMap((record) => (record?.state === "removed" ? [record.id] : []));
}
