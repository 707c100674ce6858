/** Only for a small per-device plan that release 0.8 or earlier began to apply: its history has a child for each device. */
import { PlanState } from "../../contract/plan-state.ts";
import { type UnreadDevice, unreadMessage } from "../../contract/planned-devices.ts";
import { cutOutcomes, notApplied } from "../../contract/temporal/cut-outcomes.ts";
import type {
  ApplyTransactionInput,
  ApplyTransactionResult,
  TransactionDevice,
} from "../../contract/workflows/transaction.ts";
import { DEVICE_WINDOW, inWindows } from "../in-windows.ts";
import { deviceTransaction } from "../transaction/apply-transaction.ts";
import { isReady } from "../transaction/device-readiness.ts";
import { awaitDevice, deviceDeadline } from "./await-devices.ts";
import { type PlanRun, finish, isCancelRequested, nameOf, showPlan } from "./plan-run.ts";
import { runTransaction } from "./run-transactions.ts";

/** Devices that have to be waited for go last, so that they hold up no other. */
export async function runEach(
  run: PlanRun,
  common: ApplyTransactionInput,
  devices: readonly TransactionDevice[],
): Promise<readonly ApplyTransactionResult[]> {
  const applyTo = async (device: TransactionDevice): Promise<ApplyTransactionResult> => {
    const result = await runTransaction(run, deviceTransaction(common, device));
    run.outcomes = cutOutcomes([...run.outcomes, ...result.outcomes]);
    showPlan(run);
    return result;
  };
  const deadline = deviceDeadline(run);
  if (deadline === undefined) return inWindows(devices, DEVICE_WINDOW, applyTo);
  const prompt = await inWindows(devices, DEVICE_WINDOW, async (device) =>
    isCancelRequested(run) || (await isReady({ ...device, name: nameOf(run, device.device) }))
      ? applyTo(device)
      : undefined,
  );
  const absent = devices.filter((_, index) => prompt[index] === undefined);
  const late = await inWindows(absent, DEVICE_WINDOW, async (device) => {
    await awaitDevice(run, device, deadline);
    return applyTo(device);
  });
  return [...prompt.filter((result) => result !== undefined), ...late];
}

export function finishEach(
  run: PlanRun,
  results: readonly ApplyTransactionResult[],
  unreachable: readonly UnreadDevice[],
): Promise<void> {
  const unread = unreachable.map((each) => notApplied(each.device, unreadMessage(each)));
  run.outcomes = cutOutcomes([...results.flatMap((result) => result.outcomes), ...unread]);
  run.reason = results.find((result) => result.reason !== undefined)?.reason ?? run.reason;
  return finish(run, { results: [...results.map(({ kind }) => kind), ...unread.map(() => PlanState.aborted)] });
}
