/** Saves the running configuration of a device outside a transaction. No lock is held between attempts. */
import {
  ParentClosePolicy,
  condition,
  setCurrentDetails,
  sleep,
  startChild,
  upsertSearchAttributes,
  workflowInfo,
} from "@temporalio/workflow";
import type { SavedDevice } from "../../contract/activities/transaction.ts";
import { FailureType } from "../../contract/failure.ts";
import { wasNotTried } from "../../contract/suspension.ts";
import type { SaveResult } from "../../contract/transaction-record.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { SaveDeviceInput } from "../../contract/workflows/transaction.ts";
import { graph, writeTo } from "../activity-proxies.ts";
import { backoffMs } from "../backoff.ts";
import { failureText } from "../failure-text.ts";
import { withLocks } from "../with-locks.ts";
import { attemptText, named } from "../display/ui-text.ts";

/** About a quarter of an hour. */
const RETRIES = 8;
/** Each attempt that a suspended credential prevents adds a retry, up to this total: over two hours, or two trials. */
const MAX_RETRIES = 42;
const LONGEST_PAUSE_MS = 300_000;
const SAVES_AT_ONCE = 50;
/** Another plan may hold the lock. The save then goes on after the transaction has ended. */
const SAVE_WAIT_MS = 60_000;

export async function saveDevice(input: SaveDeviceInput): Promise<SaveResult> {
  const { device, mode } = input;
  upsertSearchAttributes({ TenureDevice: [device], TenurePhase: ["saving"] });
  if (mode !== "retry") return saveOnce(input, 0);
  let retries = RETRIES;
  for (let retry = 1; ; retry += 1) {
    const repeat = attemptText("save", retry + 1);
    setCurrentDetails(`Attempt ${retry} of ${retries + 1} to save failed`);
    await sleep(backoffMs(retry + 1, LONGEST_PAUSE_MS), named(`wait before ${repeat}`));
    try {
      const result = await saveOnce(input, retry, repeat);
      if (result.kind !== "failed" || retry === retries) return result;
    } catch (error) {
      const { type, details } = failureText(error);
      if (wasNotTried(details)) retries = Math.min(retries + 1, MAX_RETRIES);
      // A rejected login is repeated too: the state of the credential decides whether it is sent.
      if (type === FailureType.hostKey || retry === retries) throw error;
    }
  }
}

/** Under the device's lock, so that the unconfirmed commit of a later plan is never saved. */
function saveOnce(input: SaveDeviceInput, attempt: number, repeat?: string): Promise<SaveResult> {
  const { device } = input;
  const { workflowId: id } = workflowInfo();
  const request = { request: `${id}/${attempt}`, keys: [`device/${device}`], workflowId: id, transaction: undefined };
  return withLocks(request, async ({ token }) => {
    const reference = await graph.deviceToSave(input);
    if (reference === undefined) return { kind: "saved" };
    const result = await writeTo(`save ${reference.name}`, [reference], { repeat }).saveRunning({
      device: reference,
      token,
      plan: input.plan,
    });
    const startedBy = input.mode !== "once" || input.isTest === true ? "tenure" : "user";
    await graph.recordSaving({ device, result, startedBy });
    return result;
  });
}

/** Starts the retries of a failed save, which outlive the transaction. Recovery may find them already started. */
export async function retrySave({ device, name }: SavedDevice, transaction: string): Promise<void> {
  await startChild(saveDevice, {
    args: [{ device, mode: "retry" }],
    workflowId: workflowId.saveDevice(device, transaction),
    parentClosePolicy: ParentClosePolicy.ABANDON,
    staticSummary: `save ${name}`,
  }).catch(() => undefined);
}

/** Saves the devices that had the change already. Call it once the transaction has released their locks. */
export async function saveUnwritten(due: readonly SavedDevice[], transaction: string): Promise<void> {
  for (let start = 0; start < due.length; start += SAVES_AT_ONCE)
    await Promise.all(due.slice(start, start + SAVES_AT_ONCE).map((each) => saveOrRetry(each, transaction)));
}

async function saveOrRetry(participant: SavedDevice, transaction: string): Promise<void> {
  const { device, name } = participant;
  const attempt: { kind?: SaveResult["kind"] } = {};
  void startChild(saveDevice, {
    args: [{ device, mode: "due" }],
    workflowId: workflowId.saveDevice(device, `${transaction}/due`),
    parentClosePolicy: ParentClosePolicy.ABANDON,
    staticSummary: `save ${name}`,
  })
    .then((child) => child.result())
    .then(
      ({ kind }) => (attempt.kind = kind),
      () => (attempt.kind = "failed"),
    );
  await condition(() => attempt.kind !== undefined, SAVE_WAIT_MS, named(`limit on waiting for the save of ${name}`));
  if (attempt.kind === undefined || attempt.kind === "failed") await retrySave(participant, transaction);
}
