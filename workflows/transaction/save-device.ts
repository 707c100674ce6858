/** Saves the running configuration of a device outside a transaction. No lock is held between attempts. */
import {
  ParentClosePolicy,
  setCurrentDetails,
  sleep,
  startChild,
  upsertSearchAttributes,
  workflowInfo,
} from "@temporalio/workflow";
import type { Participant } from "../../contract/activities/transaction.ts";
import type { SaveResult } from "../../contract/transaction-record.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { SaveDeviceInput } from "../../contract/workflows/transaction.ts";
import { graph, writeTo } from "../activity-proxies.ts";
import { backoffMs } from "../backoff.ts";
import { failureText, isTerminalAccess } from "../failure-text.ts";
import { withLocks } from "../with-locks.ts";

/** About a quarter of an hour. */
const RETRIES = 8;
const LONGEST_PAUSE_MS = 300_000;

export async function saveDevice({ device, mode }: SaveDeviceInput): Promise<SaveResult> {
  upsertSearchAttributes({ TenureDevice: [device], TenurePhase: ["saving"] });
  if (mode === "once") return saveOnce({ device, mode }, 0);
  for (let retry = 1; ; retry += 1) {
    setCurrentDetails(`Saving failed. Waiting for retry ${retry} of ${RETRIES}.`);
    await sleep(backoffMs(retry + 1, LONGEST_PAUSE_MS));
    try {
      const result = await saveOnce({ device, mode }, retry);
      if (result.kind !== "failed" || retry === RETRIES) return result;
    } catch (error) {
      if (isTerminalAccess(failureText(error)) || retry === RETRIES) throw error;
    }
  }
}

/** Under the device's lock, so that the unconfirmed commit of a later plan is never saved. */
function saveOnce(input: SaveDeviceInput, attempt: number): Promise<SaveResult> {
  const { device } = input;
  const { workflowId: id } = workflowInfo();
  const request = { request: `${id}/${attempt}`, keys: [`device/${device}`], workflowId: id, transaction: undefined };
  return withLocks(request, async ({ token }) => {
    const reference = await graph.deviceToSave(input);
    if (reference === undefined) return { kind: "saved" };
    const result = await writeTo(`save ${reference.name}`, [reference]).saveRunning({ device: reference, token });
    await graph.recordSaving({ device, result });
    return result;
  });
}

/** Starts the retries of a failed save, which outlive the transaction. Recovery may find them already started. */
export async function retrySave({ device, name }: Participant, transaction: string): Promise<void> {
  await startChild(saveDevice, {
    args: [{ device, mode: "retry" }],
    workflowId: workflowId.saveDevice(device, transaction),
    parentClosePolicy: ParentClosePolicy.ABANDON,
    staticSummary: `save ${name}`,
  }).catch(() => undefined);
}
