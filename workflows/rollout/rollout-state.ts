/** The state of a rollout, the rule that stops it, and its messages. */
import { defineQuery, defineSignal, setHandler } from "@temporalio/workflow";
import { cutOutcomes, cutText } from "../../contract/temporal/cut-outcomes.ts";
import { Message } from "../../contract/messages.ts";
import type {
  RolloutDevice,
  RolloutInput,
  RolloutPosition,
  RolloutProgress,
  RolloutResult,
} from "../../contract/workflows/fleet.ts";
import { type ApplyTransactionResult, RESOLVE_SIGNAL } from "../../contract/workflows/transaction.ts";
import { counted, namesText } from "../../plan/text/value-text.ts";
import { locks } from "../activity-proxies.ts";
import { workflowNow } from "../clock.ts";
import { CANCELLED, type TransactionState, isAborting, shownDevices } from "../transaction/transaction-state.ts";
import { answering } from "../uncancellable.ts";
import type { RolloutCounts } from "../../plan/rollout/rollout.ts";
import type { ApplyReport, AttemptFailure } from "../../contract/workflows/apply-report.ts";
import { ApplyDisplay } from "../display/apply-display.ts";
import { finishedDevice, mostUrgent } from "../display/report-text.ts";
import { CALENDAR_SIGNAL } from "../../contract/activities/calendar.ts";
import { timestampText } from "../../plan/text/time-text.ts";

export interface RolloutState {
  readonly input: RolloutInput;
  readonly position: RolloutPosition;
  readonly display: ApplyDisplay;
  readonly running: Map<TransactionState, RolloutDevice>;
  /** Names of the paused or unreachable devices that are being waited for, with the end of the wait. */
  readonly awaited: Map<string, number>;
  /** Devices to append to the queue. */
  readonly deferred: RolloutDevice[];
  /** The end of the wait between two batches, in epoch milliseconds. */
  resumesAt: number | undefined;
  /** The window that it waits for. */
  opening: string | undefined;
  /** When the first of the open devices closes, in epoch milliseconds. */
  closesAt: number;
  /** Since the server last said which devices are open. */
  calendarChanged: boolean;
  stop: RolloutResult["stop"];
}

export const CANCELLED_PLAN = { kind: "cancelled", reason: "the plan was cancelled" } as const;
/** Each further device would use some of the reserve only to be refused. */
const OUT_OF_SPACE = { kind: "aborted", reason: "the rollout stopped for lack of disk space" } as const;

/** Also installs the handlers. */
export function newRolloutState(input: RolloutInput): RolloutState {
  const state: RolloutState = {
    input,
    position: input.position ?? {
      next: 0,
      batch: undefined,
      applied: 0,
      failed: 0,
      kinds: [],
      firstFailure: undefined,
    },
    display: new ApplyDisplay({
      kind: "Rollout",
      plan: input.common.plan,
      caption: input.caption,
      reports: input.position?.reports,
      read: () => reportOf(state),
    }),
    running: new Map(),
    awaited: new Map(),
    deferred: [],
    resumesAt: undefined,
    opening: undefined,
    closesAt: Infinity,
    calendarChanged: false,
    stop: undefined,
  };
  setHandler(defineQuery<RolloutProgress>(Message.progress), () => progressOf(state));
  setHandler(defineSignal(Message.cancel), () => cancelRollout(state));
  setHandler(defineSignal(CALENDAR_SIGNAL), () => {
    state.calendarChanged = true;
  });
  setHandler(defineSignal(RESOLVE_SIGNAL), () => {
    for (const transaction of state.running.keys()) transaction.wakeUps += 1;
  });
  return state;
}

/** Starts no further device and aborts the undecided transactions. The decision closes their fences at once. */
export async function cancelRollout(state: RolloutState): Promise<void> {
  state.stop = CANCELLED_PLAN;
  const abort = (each: TransactionState): Promise<unknown> => {
    each.abort ??= CANCELLED;
    return locks.decide({ transaction: each.input.transaction, value: "abort", deadline: undefined });
  };
  await answering(() =>
    Promise.allSettled([...state.running.keys()].filter(({ decided }) => decided === undefined).map(abort)),
  );
}

export function isStopped(state: RolloutState): boolean {
  const { until = Infinity, common } = state.input;
  if (workflowNow() >= until)
    state.stop ??= { kind: "expired", reason: `the approval expired at ${timestampText(until, common.timing.zone)}` };
  // A device that locked Tenure out has no outcome until its rollback timer fires. No other may start meanwhile.
  const failing = [...state.running].filter(([transaction]) => isAborting(transaction));
  for (const [, device] of failing) stopAtLimit(state, device, state.position.failed + failing.length);
  return state.stop !== undefined;
}

/** The server must say again which devices are open, before another one starts. */
export function needsOpening({ calendarChanged, closesAt }: RolloutState): boolean {
  return calendarChanged || workflowNow() >= closesAt;
}

export function countResult(
  state: RolloutState,
  device: RolloutDevice,
  { kind, reason = kind, causes, outcomes }: Omit<ApplyTransactionResult, "revision">,
  failure: AttemptFailure | undefined,
): void {
  const { position } = state;
  if (state.input.listsDevices) position.outcomes = cutOutcomes([...(position.outcomes ?? []), ...outcomes]);
  if (!position.kinds.includes(kind)) position.kinds = [...position.kinds, kind];
  position[kind === "applied" ? "applied" : "failed"] += 1;
  if (kind !== "applied") {
    if (position.firstFailure === undefined) position.firstCauses = causes;
    position.firstFailure ??= cutText(reason, 600);
    if (causes?.some(({ code }) => code === "no-space")) state.stop ??= OUT_OF_SPACE;
    if (!isStopped(state)) stopAtLimit(state, device, position.failed);
  }
  const finished = outcomes.map((outcome) => finishedDevice(device.name, outcome, failure));
  position.shown = mostUrgent([...(position.shown ?? []), ...finished]);
  state.display.update();
}

function stopAtLimit(state: RolloutState, device: RolloutDevice, failed: number): void {
  const limit = exceededLimit(state, device, failed);
  if (limit !== undefined) state.stop ??= { kind: "aborted", reason: `the rollout stopped because ${limit}` };
}

function exceededLimit(
  { input }: RolloutState,
  { name, batch, operations }: RolloutDevice,
  failed: number,
): string | undefined {
  const { canary, maxFailures = Infinity } = input.schedule;
  if (operations === 0) return undefined;
  if (canary && batch === 0) return `canary ${name} failed`;
  if (failed <= maxFailures) return undefined;
  return `${maxFailures === 0 ? name : `more than ${counted(maxFailures, "device")}`} failed`;
}

function countsOf({ input: { schedule }, position: { applied, failed, batch } }: RolloutState): RolloutCounts {
  return { devices: schedule.devices, applied, failed, batch: (batch?.index ?? 0) + 1, batches: schedule.batches };
}

function waitingFor({ input, resumesAt, opening, awaited }: RolloutState): string | undefined {
  const { zone } = input.common.timing;
  if (opening !== undefined) return opening;
  if (resumesAt !== undefined) return `the next batch at ${timestampText(resumesAt, zone)}`;
  const [deadline] = awaited.values();
  if (deadline === undefined) return undefined;
  return `${namesText([...awaited.keys()])} to be reachable and not paused, until ${timestampText(deadline, zone)}`;
}

function progressOf(state: RolloutState): RolloutProgress {
  const runs = [...state.running.keys()].flatMap((transaction) => transaction.runs);
  const active = runs.map(({ device, phase, trouble, outcome }) => ({
    device,
    phase,
    trouble,
    outcome: state.input.listsDevices && outcome,
  }));
  const counts = countsOf(state);
  if (!state.input.listsDevices) return { counts, waitingFor: waitingFor(state), devices: active };
  const { outcomes = [] } = state.position;
  const left = counts.devices - counts.applied - counts.failed;
  return {
    waitingFor: waitingFor(state) ?? (left === 0 ? undefined : counted(left, "transaction")),
    ...(waitingFor(state) === undefined && { waitsOnlyForItself: true }),
    devices: [...active, ...outcomes.map((outcome) => ({ device: outcome.device, phase: "done" as const, outcome }))],
  };
}

function reportOf(state: RolloutState): ApplyReport {
  const active = [...state.running.keys()].flatMap(shownDevices);
  return {
    counts: countsOf(state),
    retrying: active.filter(({ standing }) => standing === "retrying").length,
    waitingFor: waitingFor(state),
    reason: state.stop?.reason ?? state.position.firstFailure,
    devices: mostUrgent([...active, ...(state.position.shown ?? [])]),
  };
}

/** The search attribute TenurePhase of a rollout that has ended. */
export function finalPhase({ input, position, stop }: RolloutState): string {
  if (position.applied === input.schedule.devices) return "applied";
  if (position.applied > 0 || position.kinds.includes("partial")) return "partial";
  return stop?.kind ?? "aborted";
}
