/** Copies the decision, the revision and the outcomes of a transaction to the main journal, and frees its locks. */
import type { Abort, CommitResult } from "../../../contract/activities/transaction.ts";
import type { DeviceProgress, TransactionRecord } from "../../../contract/transaction-record.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { Lesson } from "../../../contract/documents.ts";
import { recordBehaviour } from "../../inventory/devices/behaviour/stored-behaviour.ts";
import { outcomeOf } from "../../inventory/transactions/device-progress.ts";
import { recordQuarantine } from "./quarantine.ts";
import { reviewWrites } from "./lost-writes.ts";
import { endWaivedSaves, recordSaveState } from "../../inventory/transactions/save-state.ts";
import { defectText, isDefect } from "../../base/defect.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { recordOutcomes } from "./record-outcomes.ts";
import { commitBody } from "./revisions.ts";
import { requireJournalled } from "../losses/workflow-ahead.ts";
import { inGroups } from "../../base/in-groups.ts";
import { isUnresolved } from "../../../graph/transactions/transaction-journal.ts";
import { switchCredentials } from "./switch-credentials.ts";

/** Afterwards the transaction holds device locks only. */
export async function commitDecision(context: ServerContext, transaction: string): Promise<void> {
  const { store } = context;
  await requireJournalled(store, transaction, "decided");
  const record = store.transactions.get(transaction);
  const { decision = "abort", missedDeadline } = record;
  await store.decide({
    transaction,
    value: missedDeadline === undefined ? decision : "confirm",
    deadline: missedDeadline,
  });
  const isDue = decision === "confirm" && record.revision === undefined && record.revisionError === undefined;
  const result = isDue ? await commitRevision(context, record) : undefined;
  if (result !== undefined) {
    const header =
      result.kind === "committed" ? { revision: result.revision } : { revisionError: result.reasons.join("; ") };
    await store.transactions.update(transaction, { header });
  }
  const held = store.locks.list().holders.find(({ request }) => request.request === transaction)?.request.keys ?? [];
  await store.locks.releaseKeys(
    transaction,
    held.filter((key) => !key.startsWith("device/")),
  );
}

/** The body and the nodes that devices made themselves, as one revision. Undefined: there is neither. */
async function commitRevision(context: ServerContext, record: TransactionRecord): Promise<CommitResult | undefined> {
  const { transaction, plan, body, actor, direction } = record;
  const adopted = Object.values(record.devices).flatMap((each) => each.adopted ?? []);
  if (body === undefined && adopted.length === 0) return undefined;
  const kind = direction === "accept" ? "accept" : "change";
  try {
    return await commitBody(context, {
      body,
      adopted,
      actor,
      isWritten: true,
      key: body === undefined ? `adopted/${transaction}` : `plan/${plan}/revision`,
      cause: { kind: body === undefined ? "adopted" : kind, plan },
    });
  } catch (error) {
    if (isStoreError(error, "bad-body")) return { kind: "stale", reasons: [error.message] };
    if (!isDefect(error)) throw error;
    // Recovery would meet it again and again, with the locks held. The plan ends partial instead.
    context.logDefect(error);
    return { kind: "stale", reasons: [defectText(error)] };
  }
}

export interface DeviceRelease {
  readonly transaction: string;
  readonly devices: readonly string[];
  readonly abort?: Abort | undefined;
}

/** Journals the outcomes of these devices and frees their locks. An unresolved device is quarantined instead of locked. */
export async function releaseDevices(
  context: ServerContext,
  { transaction, devices, abort }: DeviceRelease,
): Promise<void> {
  const { store } = context;
  await requireJournalled(store, transaction, "decided");
  const record = store.transactions.get(transaction);
  const open = devices.flatMap((device) => record.devices[device] ?? []).filter(({ recorded }) => recorded !== true);
  const view = await store.plan(record.plan);
  const outcomes = open.map((progress) => outcomeOf(record, progress, abort));
  const isAfterLoss = open.some(({ lost }) => lost);
  const finished: Record<string, Partial<DeviceProgress>> = {};
  await inGroups(open, async (progress) => {
    await switchCredentials(store, { record, progress });
    await recordQuarantine(store, { record, progress });
    if (progress.learned !== undefined)
      await recordBehaviour(store, progress.device, JSON.parse(await context.read(progress.learned)) as Lesson);
    const { device, saving } = progress;
    const { observation } = outcomeOf(record, progress);
    if (saving?.kind === "saved" && observation !== undefined) await reviewWrites(context, { device, observation });
    await recordSaveState(store, { record, progress }, { isWaived: await endWaivedSaves(context, device) });
    if (!isUnresolved(progress))
      finished[progress.device] = { recorded: true, outcome: outcomeOf(record, progress, abort) };
  });
  if (view !== undefined) await recordOutcomes(context, view, { outcomes, revision: record.revision, isAfterLoss });
  if (Object.keys(finished).length > 0) await store.transactions.update(transaction, { devices: finished });
  await store.locks.releaseKeys(
    transaction,
    devices.map((device) => `device/${device}`),
  );
}

export async function concludeTransaction(
  context: ServerContext,
  transaction: string,
  abort: Abort | undefined,
): Promise<void> {
  const { transactions, locks } = context.store;
  await requireJournalled(context.store, transaction, "decided");
  const devices = Object.keys(transactions.get(transaction).devices);
  await releaseDevices(context, { transaction, devices, abort }).catch((error: unknown) => {
    if (!isDefect(error)) throw error;
    // The transaction journal keeps the outcomes, and recovery copies them later, without the locks.
    context.logDefect(error);
  });
  await locks.release({ request: transaction });
  await transactions.update(transaction, { header: { concluded: true } });
}
