/** One device of a rollout. */
import { workflowId } from "../../contract/workflows.ts";
import type { RolloutDevice } from "../../contract/workflows/fleet.ts";
import { failureText } from "../failure-text.ts";
import { isReady, pollDevice } from "../transaction/device-readiness.ts";
import { deviceTransaction, runTransaction } from "../transaction/apply-transaction.ts";
import { recoveredResult } from "../transaction/recovered-result.ts";
import { hostedState } from "../transaction/transaction-state.ts";
import { type RolloutState, countResult, isStopped, showRollout } from "./rollout-state.ts";

/** Never throws: one device's failure must not end the transactions of the others. */
export async function applyToDevice(state: RolloutState, target: RolloutDevice): Promise<void> {
  if (!(await awaitTurn(state, target))) return;
  const { common } = state.input;
  const input = deviceTransaction(common, target);
  const transaction = hostedState(input);
  state.running.set(transaction, target);
  const result = await runTransaction(transaction, { ...input, host: workflowId.rollOut(common.transaction) })
    .catch(() => recoveredResult(input, workflowId.planAndApply(common.plan)))
    .catch((error: unknown) => ({ kind: "partial" as const, reason: failureText(error).message }));
  state.running.delete(transaction);
  countResult(state, target, result);
}

/** `--wait-for-devices`. A batch waits for its devices; in a plan without batches they go last. False: not now. */
async function awaitTurn(state: RolloutState, target: RolloutDevice): Promise<boolean> {
  const { waitForDevicesMs, until = Infinity, schedule } = state.input;
  if (waitForDevicesMs === undefined || (await isReady(target))) return !isStopped(state);
  if (schedule.batches === 1 && target.deferred === undefined) {
    state.deferred.push({ ...target, deferred: true });
    return false;
  }
  const deadline = Math.min((state.position.batch?.since ?? 0) + waitForDevicesMs, until);
  state.awaited.add(target.name);
  showRollout(state);
  await pollDevice(target, deadline, () => state.stop !== undefined);
  state.awaited.delete(target.name);
  return !isStopped(state);
}
