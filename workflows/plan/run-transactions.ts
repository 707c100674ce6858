/** An approved plan becomes transactions: one of all its devices, or one of each. */
import { ParentClosePolicy, patched, startChild, workflowInfo } from "@temporalio/workflow";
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
import { cutOutcomes, cutText, notApplied } from "../../contract/temporal/cut-outcomes.ts";
import { failureWords } from "../failure-text.ts";
import { DEVICE_WINDOW, inWindows } from "../in-windows.ts";
import type { MadePlan } from "./make-plan.ts";
import {
  type PlanRun,
  directionOf,
  enter,
  isCancelRequested,
  nameOf,
  showPlan,
  attemptOf,
  withoutNames,
} from "./plan-run.ts";
import { withLocks } from "../with-locks.ts";
import { awaitDevice, deviceDeadline, isReady } from "./await-devices.ts";
import { expiryText, isExpired } from "./await-start.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { type List, isStored } from "../../contract/list.ts";
import { type UnreadDevice, unreadMessage } from "../../contract/planned-devices.ts";

interface SmallPlan extends MadePlan {
  readonly devices: readonly TransactionDevice[];
  readonly unreachable: readonly UnreadDevice[];
}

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
  // Who cancelled, and why, is said in the plan; the transaction knows only that somebody did.
  run.reason = result.kind === "cancelled" ? (run.reason ?? result.reason) : (result.reason ?? run.reason);
  await enter(run, together(run, [result.kind]));
}

/** Desired state takes the change at approval; each device then follows on its own. */
export async function applyEach(run: PlanRun, made: SmallPlan): Promise<void> {
  run.unstarted = made.devices.length;
  await enter(run, PlanState.applying);
  const ended = await commitUnderLocks(
    run,
    made,
    made.devices.map(({ device }) => device),
  );
  if (ended !== undefined) {
    await enter(run, ended);
    return;
  }
  const results = await runEach(run, made);
  const unplanned = made.unreachable.map((each) => notApplied(each.device, unreadMessage(each)));
  run.outcomes = cutOutcomes([...results.flatMap((result) => result.outcomes), ...unplanned]);
  run.reason = results.find((result) => result.reason !== undefined)?.reason ?? run.reason;
  await enter(run, together(run, [...results.map((result) => result.kind), ...unplanned.map(() => PlanState.aborted)]));
}

/** Devices that have to be waited for go last, so that they hold up no other. */
async function runEach(run: PlanRun, made: SmallPlan): Promise<readonly ApplyTransactionResult[]> {
  const applyTo = async (device: TransactionDevice): Promise<ApplyTransactionResult> => {
    const transaction = `${attemptId(run.input)}/${device.device}`;
    const result = await runTransaction(
      run,
      transactionInput(run, made, { transaction, devices: [device], body: undefined }),
    );
    run.outcomes = cutOutcomes([...run.outcomes, ...result.outcomes]);
    showPlan(run);
    return result;
  };
  const deadline = deviceDeadline(run);
  if (deadline === undefined) return inWindows(made.devices, DEVICE_WINDOW, applyTo);
  const prompt = await inWindows(made.devices, DEVICE_WINDOW, async (device) =>
    isCancelRequested(run) || (await isReady({ ...device, name: nameOf(run, device.device) }))
      ? applyTo(device)
      : undefined,
  );
  const absent = made.devices.filter((_, index) => prompt[index] === undefined);
  const late = await inWindows(absent, DEVICE_WINDOW, async (device) => {
    await awaitDevice(run, device, deadline);
    return applyTo(device);
  });
  return [...prompt.filter((result) => result !== undefined), ...late];
}

/** One word for all devices. Where desired state or a device already took the change, a plan that is not applied is partial. */
export function together(
  run: PlanRun,
  kinds: readonly ApplyTransactionResult["kind"][],
): ApplyTransactionResult["kind"] {
  const [only = PlanState.applied, ...others] = new Set(kinds);
  if (others.length > 0) return PlanState.partial;
  if (only === PlanState.applied) return run.others.failed === 0 ? only : PlanState.partial;
  if (run.revision !== undefined || run.others.changed > 0) return PlanState.partial;
  // Devices that this retry left out can still be retried.
  return run.others.failed === 0 ? only : PlanState.aborted;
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

/** Never throws: what becomes of one device neither ends nor hides the others. */
export async function runTransaction(run: PlanRun, input: ApplyTransactionInput): Promise<ApplyTransactionResult> {
  const { transaction } = input;
  run.unstarted -= 1;
  if (isCancelRequested(run))
    return withoutAnswer(input, { kind: "cancelled", outcome: "not-applied", reason: "cancelled before it started" });
  if (isExpired(run)) return withoutAnswer(input, { kind: "expired", outcome: "not-applied", reason: expiryText(run) });
  run.running.set(transaction, undefined);
  try {
    const child = await startChild(applyTransaction, {
      args: [input],
      workflowId: workflowId.applyTransaction(transaction),
      parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
      staticSummary: `apply plan ${input.plan} to ${cutText(namesText(input.devices.map(({ device }) => nameOf(run, device))), 100)}`,
    });
    run.running.set(transaction, child);
    showPlan(run);
    // A cancel that came while it started had nobody to tell.
    if (isCancelRequested(run)) await child.signal(Message.cancel).catch(() => undefined);
    return await child.result();
  } catch (error) {
    // Terminated, failed, or begun by another version: recovery finishes it from the journal.
    const recovered = patched("recovered-result") ? await recoveredResult(input).catch(() => undefined) : undefined;
    if (recovered !== undefined) return recovered;
    return withoutAnswer(input, {
      kind: "partial",
      outcome: "unknown",
      reason: `its transaction ended without a result: ${failureWords(error).message}`,
    });
  } finally {
    run.running.delete(transaction);
    showPlan(run);
  }
}

interface NoAnswer {
  readonly kind: ApplyTransactionResult["kind"];
  readonly outcome: "not-applied" | "unknown";
  readonly reason: string;
}

function withoutAnswer(input: ApplyTransactionInput, { kind, outcome, reason }: NoAnswer): ApplyTransactionResult {
  const outcomes = input.devices.map(({ device }) => ({
    device,
    kind: outcome,
    message: reason,
    observation: undefined,
    differences: [],
  }));
  return { kind, reason, revision: undefined, outcomes: cutOutcomes(outcomes) };
}

/** Commits the revision of a per-device plan. Defined: the plan ends here, in that state. */
export async function commitUnderLocks(
  run: PlanRun,
  made: MadePlan,
  devices: List<string>,
): Promise<typeof PlanState.stale | typeof PlanState.cancelled | typeof PlanState.expired | undefined> {
  const { plan, actor } = run.input;
  const { body } = made;
  if (body === undefined) return undefined;
  const request = {
    request: `${plan}/revision`,
    devices,
    keys: made.keys,
    workflowId: workflowInfo().workflowId,
    transaction: undefined,
  };
  const result = await withLocks(request, async () => {
    if (isExpired(run)) return { kind: "expired" as const };
    const base = await graph.checkBase({ plan, digest: made.stored.digest, body, devices: [], writes: [] });
    if (base.kind !== "valid") return { kind: "stale" as const, reasons: base.reasons };
    if (isCancelRequested(run)) return { kind: "cancelled" as const };
    return graph.commitRevision({
      body,
      key: `plan/${plan}/revision`,
      actor,
      cause: { kind: directionOf(run.input) === "accept" ? "accept" : "change", plan },
    });
  });
  switch (result.kind) {
    case "committed":
      run.revision = result.revision;
      return undefined;
    case "stale":
      run.reason = result.reasons.join("; ");
      return PlanState.stale;
    case "expired":
      run.reason = expiryText(run);
      return PlanState.expired;
    case "cancelled":
      return PlanState.cancelled;
  }
}
