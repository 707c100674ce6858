/** Runs transactions as child workflows of their plan. */
import { ParentClosePolicy, startChild } from "@temporalio/workflow";
import { Message } from "../../contract/messages.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { workflowId, attemptId } from "../../contract/workflows.ts";
import type {
  ApplyTransactionInput,
  ApplyTransactionResult,
  TransactionDevice,
} from "../../contract/workflows/transaction.ts";
import { graph } from "../activity-proxies.ts";
import { applyTransaction } from "../transaction/apply-transaction.ts";
import { recoveredResult } from "../transaction/recovered-result.ts";
import { cutOutcomes, cutText } from "../../contract/temporal/cut-outcomes.ts";
import { failureText } from "../failure-text.ts";
import { DEVICE_WINDOW, inWindows } from "../in-windows.ts";
import type { MadePlan } from "./make-plan.ts";
import {
  type PlanRun,
  directionOf,
  enter,
  finish,
  isCancelRequested,
  nameOf,
  showPlan,
  attemptOf,
  withoutNames,
} from "./plan-run.ts";
import { awaitDevice, deviceDeadline } from "./await-devices.ts";
import { expiryText, isExpired } from "./await-start.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { isStored } from "../../contract/list.ts";
import { captionOf } from "../display/plan-details.ts";
import { hasPatch } from "../patches.ts";

export async function applyTogether(run: PlanRun, made: MadePlan): Promise<void> {
  run.unstarted = 1;
  await enter(run, PlanState.applying);
  const devices = isStored(made.devices) ? withoutNames(run, await graph.attemptDevices(attemptOf(run))) : made.devices;
  const deadline = deviceDeadline(run);
  if (deadline !== undefined) await inWindows(devices, DEVICE_WINDOW, (device) => awaitDevice(run, device, deadline));
  const result = await runTransaction(
    run,
    transactionInput(run, made, { transaction: attemptId(run.input), devices, body: made.body }),
  );
  run.outcomes = result.outcomes;
  run.revision ??= result.revision;
  // Only the plan knows who cancelled, and why.
  run.reason = result.kind === "cancelled" ? (run.reason ?? result.reason) : (result.reason ?? run.reason);
  if (result.kind !== "cancelled") run.causes = result.causes;
  await finish(run, { results: [result.kind] });
}

interface TransactionPart {
  readonly transaction: string;
  readonly devices: readonly TransactionDevice[];
  readonly body: string | undefined;
}

export function transactionInput({ input }: PlanRun, made: MadePlan, part: TransactionPart): ApplyTransactionInput {
  return {
    ...part,
    plan: input.plan,
    digest: made.stored.digest,
    actor: input.actor,
    direction: directionOf(input),
    keys: part.body === undefined ? [] : made.keys,
    unrelated: input.options.unrelated,
    timing: input.timing,
  };
}

/** Never throws: one device's failure must not end the transactions of the others. */
export async function runTransaction(run: PlanRun, input: ApplyTransactionInput): Promise<ApplyTransactionResult> {
  const { transaction } = input;
  run.unstarted -= 1;
  if (isCancelRequested(run))
    return withoutResult(input, { kind: "cancelled", outcome: "not-applied", reason: "cancelled before it started" });
  if (isExpired(run)) return withoutResult(input, { kind: "expired", outcome: "not-applied", reason: expiryText(run) });
  run.running.set(transaction, undefined);
  try {
    const child = await startChild(applyTransaction, {
      args: [{ ...input, caption: captionOf(run) }],
      workflowId: workflowId.applyTransaction(transaction),
      parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
      staticSummary: `apply plan ${input.plan} to ${cutText(namesText(input.devices.map(({ device }) => nameOf(run, device))), 100)} (progress: see User Metadata)`,
    });
    run.running.set(transaction, child);
    run.child = workflowId.applyTransaction(transaction);
    showPlan(run);
    // A cancel that arrived during the start has not reached the child.
    if (isCancelRequested(run)) await child.signal(Message.cancel).catch(() => undefined);
    return await child.result();
  } catch (error) {
    // Terminated, failed, or begun by another version: recovery finishes it from the journal.
    const recovered = hasPatch("recovered-result") ? await recoveredResult(input).catch(() => undefined) : undefined;
    if (recovered !== undefined) return recovered;
    return withoutResult(input, {
      kind: "partial",
      outcome: "unknown",
      reason: `its transaction ended without a result: ${failureText(error).message}`,
    });
  } finally {
    run.running.delete(transaction);
    showPlan(run);
  }
}

interface NoResult {
  readonly kind: ApplyTransactionResult["kind"];
  readonly outcome: "not-applied" | "unknown";
  readonly reason: string;
}

function withoutResult(input: ApplyTransactionInput, { kind, outcome, reason }: NoResult): ApplyTransactionResult {
  const outcomes = input.devices.map(({ device }) => ({
    device,
    kind: outcome,
    message: reason,
    observation: undefined,
    differences: [],
  }));
  return { kind, reason, revision: undefined, outcomes: cutOutcomes(outcomes) };
}
