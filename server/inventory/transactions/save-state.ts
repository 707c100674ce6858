/**
 * Whether a device would start with its running configuration.
 *
 * A device cannot refuse the save of a worker that has been replaced:
 * 1. Plan A allows a worker to save, and the worker freezes. Another one finishes A. The device gets `SaveUnanswered`.
 * 2. Plan B writes. The first worker wakes, and saves B's change.
 * 3. B is undone, but a reboot would bring it back. So the device gets `NotSaved`.
 */
import type { SaveResult } from "../../../contract/transaction-record.ts";
import type { DeviceLock, SaveReport } from "../../../contract/activities/transaction.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { deviceOfPlan, endFact, factOf, recordFact } from "../../../graph/plans/plan-facts.ts";
import { plansWithFact, writeFacts } from "../../../graph/plans/write-facts.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { OpenDevice } from "../../../graph/transactions/transaction-journal.ts";
import { isSaveWaived } from "../../../plan/device/profile/write-rules.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import type { ServerContext } from "../server-context.ts";
import { clearCondition, setCondition } from "./device-conditions.ts";
import { mayKeepWrite, outcomeOf } from "./device-progress.ts";

/** The audit action for a plan whose last device was saved after the plan had ended. */
export const PLAN_SAVED = "plan.saved";
/** The same, if a user has stated that this device need not be saved. */
export const PLAN_SAVE_WAIVED = "plan.save-waived";

const NOT_SAVED = "NotSaved";
const UNFINISHED = "Unfinished";
const SAVE_UNANSWERED = "SaveUnanswered";
const IN_PROGRESS = "InProgress";
const WORKER_LOST = "WorkerLost";
const SAVE_REASONS = {
  failed: "SaveFailed",
  withheld: "SaveWithheld",
  disabled: "SavingDisabled",
  unsupported: "SavingUnsupported",
} as const;

async function recordSaving(store: GraphStore, device: string, result: SaveResult): Promise<void> {
  if (result.kind === "saved") {
    await endUnsavedWrites(store, device, PLAN_SAVED);
    await clearCondition(store, device, {
      type: NOT_SAVED,
      reason: "Saved",
      message: "the running configuration was saved",
    });
  } else
    await setCondition(store, device, {
      type: NOT_SAVED,
      status: "true",
      reason: SAVE_REASONS[result.kind],
      message: result.message,
    });
}

/** A save covers every earlier write to the device. One that is `Lost` was not saved, and may come back unsaved. */
async function endUnsavedWrites(store: GraphStore, device: string, action: string): Promise<void> {
  const uncovered = action === PLAN_SAVED ? await plansWithFact(store, "Lost", device) : [];
  for (const plan of await plansWithFact(store, "Unsaved", device)) {
    if (uncovered.includes(plan)) continue;
    await endFact(store, deviceOfPlan(plan, device), "Unsaved");
    await announceIfSaved(store, plan, action);
    const procedure = (await store.plan(plan))?.plan.step?.procedure;
    if (procedure !== undefined) await announceIfSaved(store, procedure, action);
  }
}

async function announceIfSaved(store: GraphStore, plan: string, action: string): Promise<void> {
  const index = await store.planIndex();
  const risks = [...(await writeFacts(store, "Unsaved")), ...(await writeFacts(store, "Lost"))];
  if (risks.some((each) => each.plan === plan || index.get(each.plan)?.plan.step?.procedure === plan)) return;
  if (
    (await store.plan(plan))?.state === PlanState.applied &&
    (await factOf(store, plan, "WriteDropped")) === undefined
  )
    await store.audit.record({ action, result: "ok", subject: plan });
}

/** For a change that another plan may have brought to the device: it is unsaved for as long as that plan is. */
export async function inheritUnsaved(store: GraphStore, plan: string, device: string): Promise<void> {
  const lost = await plansWithFact(store, "Lost", device);
  const unsaved = (await writeFacts(store, "Unsaved")).find(
    (each) => each.device === device && !lost.includes(each.plan),
  );
  if (unsaved !== undefined) await recordFact(store, deviceOfPlan(plan, device), "Unsaved", unsaved.message);
}

/** True if a user has stated that the device need not be saved. No write to it counts as unsaved then. */
export async function endWaivedSaves(context: ServerContext, device: string): Promise<boolean> {
  const { store } = context;
  if (!(await needsNoSave(context, device))) return false;
  await endUnsavedWrites(store, device, PLAN_SAVE_WAIVED);
  await clearCondition(store, device, { type: NOT_SAVED, reason: "NotNeeded", message: "it need not be saved" });
  return true;
}

/** A missing profile waives nothing, and must not keep a transaction from releasing its locks. */
async function needsNoSave(context: ServerContext, device: string): Promise<boolean> {
  const record = await context.device(device);
  try {
    return isSaveWaived(record.save, context.profileOf(record));
  } catch (error) {
    if (error instanceof UnknownProfileError) return record.save === false;
    throw error;
  }
}

/** Records the result of a transaction's save, or that it left a write on the device and never came to save it. */
export async function recordSaveState(
  store: GraphStore,
  { record: header, progress }: OpenDevice,
  { isWaived = false }: { readonly isWaived?: boolean } = {},
): Promise<void> {
  const { device, state, savesByCommit, reference } = progress;
  const saving = progress.saving ?? dueSave(progress);
  await recordLostSavers(store, progress);
  if (isWaived) return;
  if (saving !== undefined && outcomeOf(header, progress).kind === "applied") {
    await recordSaving(store, device, saving);
    // With the other results, the review has said that the change is not saved.
    if (saving.kind === "failed" || saving.kind === "withheld")
      await recordFact(store, deviceOfPlan(header.plan, device), "Unsaved", saving.message);
    return;
  }
  if (state === "intended") return;
  const present = await store.condition({ kind: "device", id: device }, NOT_SAVED);
  const isOwn = progress.markedUnsaved === true && present?.reason === UNFINISHED;
  // The condition of an earlier write outlasts this one.
  if (present?.status === "true" && !isOwn) return;
  if (!mayKeepWrite(progress) || savesByCommit === true) return recordUndoneWrite(store, { record: header, progress });
  await store.transactions.update(header.transaction, { devices: { [device]: { markedUnsaved: true } } });
  const message = `not saved: what transaction ${header.transaction} wrote may not survive a reboot. To keep it, run: tenure device save ${reference.name}`;
  await setCondition(store, device, { type: NOT_SAVED, status: "true", reason: UNFINISHED, message });
}

/** A device that had the change already counts as failed until the workflow has saved it. */
function dueSave({ savesOnly, savesByCommit, reference }: OpenDevice["progress"]): SaveResult | undefined {
  if (savesOnly === undefined || savesByCommit === true) return undefined;
  const message = `not saved: the change was made on the device out of band, and a reboot may lose it. Run: tenure device save ${reference.name}`;
  return { kind: "failed", message };
}

/** Undefined if all of Tenure's writes to the device are saved. `hasFailed`: another attempt may succeed. */
export async function unsavedState(
  store: GraphStore,
  id: string,
): Promise<{ readonly message: string; readonly hasFailed: boolean } | undefined> {
  const condition = await store.condition({ kind: "device", id }, NOT_SAVED);
  if (condition?.status !== "true") return undefined;
  return { message: condition.message, hasFailed: condition.reason === SAVE_REASONS.failed };
}

/** Before a save outside a transaction. It holds the device's lock, so a save that is still open is a lost worker's. */
export async function recordSaveStart(store: GraphStore, device: string): Promise<void> {
  const message = await unansweredSave(store, device);
  if (message === undefined) return;
  await setCondition(store, device, { type: SAVE_UNANSWERED, status: "true", reason: WORKER_LOST, message });
}

/** A worker announces such a save after its login, so an attempt that cannot connect sets no condition. */
export async function recordSaveIntent(store: GraphStore, { device, token }: DeviceLock): Promise<void> {
  if (!store.locks.holds(token, `device/${device}`)) return;
  if ((await unansweredSave(store, device)) !== undefined) return;
  const message = unansweredMessage("a device worker");
  await setCondition(store, device, { type: SAVE_UNANSWERED, status: "true", reason: IN_PROGRESS, message });
}

/** A result answers only its own save. The exception is a user's successful one: the user was told to end a lost worker first. */
export async function recordSaveEnd(store: GraphStore, { device, result, startedBy }: SaveReport): Promise<void> {
  const open = await store.condition({ kind: "device", id: device }, SAVE_UNANSWERED);
  const isOwn = startedBy !== undefined && open?.reason === IN_PROGRESS;
  const isAcknowledged = startedBy === "user" && result.kind === "saved";
  if (isOwn || isAcknowledged)
    await clearCondition(store, device, { type: SAVE_UNANSWERED, reason: "Answered", message: "no save is open" });
  // A refusal to save drift leaves no write of Tenure unsaved.
  if (startedBy === "user" && result.kind === "withheld" && (await unsavedState(store, device)) === undefined) return;
  await recordSaving(store, device, result);
}

async function recordLostSavers(store: GraphStore, { device, savers = [] }: OpenDevice["progress"]): Promise<void> {
  if (savers.length === 0) return;
  const message = unansweredMessage([...new Set(savers)].join(" and "));
  await setCondition(store, device, { type: SAVE_UNANSWERED, status: "true", reason: WORKER_LOST, message });
}

/** Tenure does not save after an undo, because that would also save other people's changes without an approval. */
async function recordUndoneWrite(store: GraphStore, { record, progress }: OpenDevice): Promise<void> {
  const { device, operations, savesByCommit, reference } = progress;
  const unanswered = operations === 0 || savesByCommit === true ? undefined : await unansweredSave(store, device);
  if (unanswered === undefined)
    return clearCondition(store, device, { type: NOT_SAVED, reason: "Recovered", message: "no unsaved write remains" });
  const message = `a reboot may bring back the undone change of plan ${record.plan}: ${unanswered}. End that process if it is frozen, then run: tenure device save ${reference.name}`;
  await setCondition(store, device, { type: NOT_SAVED, status: "true", reason: "LateSave", message });
}

/** The message of the condition, while the device has it. */
async function unansweredSave(store: GraphStore, id: string): Promise<string | undefined> {
  const condition = await store.condition({ kind: "device", id }, SAVE_UNANSWERED);
  return condition?.status === "true" ? condition.message : undefined;
}

function unansweredMessage(worker: string): string {
  return `${worker} was allowed to save and reported no result, so its save may arrive at any time`;
}
