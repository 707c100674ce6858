/** What the workflow of a transaction knows about its devices, and how it shows that: query, details, search attribute. */
import { defineQuery, defineSignal, setHandler, upsertSearchAttributes } from "@temporalio/workflow";
import type { Abort, Participant } from "../../contract/activities/transaction.ts";
import { cutOutcomes, cutText } from "../../contract/temporal/cut-outcomes.ts";
import { type DevicePhase, Message, type TransactionProgress } from "../../contract/messages.ts";
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import {
  type ApplyTransactionResult,
  RESOLVE_SIGNAL,
  type ApplyTransactionInput,
  type RecoverTransactionInput,
} from "../../contract/workflows/transaction.ts";
import type { DecisionValue } from "../../contract/transaction-record.ts";
import type { ApplyReport, AttemptFailure, PlanCaption, ShownDevice } from "../../contract/workflows/apply-report.ts";
import { ApplyDisplay } from "../display/apply-display.ts";
import { countsOfDevices, finishedDevice, mostUrgent } from "../display/report-text.ts";
import { reportedText, shortText } from "../display/ui-text.ts";

export interface DeviceRun extends Participant {
  phase: DevicePhase;
  /** Failed attempts at the current step, and why the latest failed. */
  failures: number;
  trouble: string | undefined;
  briefTrouble?: string | undefined;
  /** For Temporal's UI. It outlasts the step. */
  lastFailure?: AttemptFailure;
  outcome: DeviceOutcome | undefined;
  /** Epoch milliseconds. When it is no longer retried for being busy in the current phase. */
  busyUntil?: number | undefined;
  isWritten?: true;
  /** From the latest round of health checks that it passed. */
  holdSeconds?: number | undefined;
  evidenceSeconds?: number | undefined;
  lostPrefixes?: true | undefined;
}

export type TransactionStep =
  | "waiting for locks"
  | "preflight"
  | "preparing"
  | "verifying"
  | "writing"
  | "checking health"
  | "confirming"
  | "aborting"
  | "recovering";

export interface TransactionState {
  /** The ids of the witnesses that the default check leaves out. */
  unreadWitnesses?: ReadonlySet<string>;
  /** A state check has failed, so the lost state is awaited after the undo. */
  awaitsReturn?: boolean;
  readonly input: Pick<RecoverTransactionInput, "transaction" | "plan" | "timing"> &
    Pick<ApplyTransactionInput, "test" | "testPort">;
  /** It shares a rollout's workflow, which shows the progress and takes the messages. */
  readonly isHosted: boolean;
  readonly display: ApplyDisplay;
  runs: readonly DeviceRun[];
  step: string;
  /** The first reason to abort. Once it is set, no further step is started. */
  abort: Abort | undefined;
  decided: DecisionValue | undefined;
  /** Devices in running activities. */
  active: number;
  /** Counts the requests to try unresolved devices again now. */
  wakeUps: number;
}

const SHOWN_DEVICES = 30;
const TROUBLE_CHARACTERS = 600;

export const CANCELLED: Abort = { kind: "cancelled", reason: "cancelled" };

export function hostedState(input: TransactionState["input"], display: ApplyDisplay): TransactionState {
  return {
    input,
    isHosted: true,
    display,
    runs: [],
    step: "starting",
    abort: undefined,
    decided: undefined,
    active: 0,
    wakeUps: 0,
  };
}

/** For a transaction with a workflow of its own. Also installs the handlers that read and wake it. */
export function newState(input: TransactionState["input"], caption?: PlanCaption): TransactionState {
  const display = new ApplyDisplay({ kind: "Transaction", plan: input.plan, caption, read: () => reportOf(state) });
  const state: TransactionState = { ...hostedState(input, display), isHosted: false };
  setHandler(defineQuery<TransactionProgress>(Message.progress), () => progressOf(state));
  setHandler(defineSignal(RESOLVE_SIGNAL), () => {
    state.wakeUps += 1;
  });
  return state;
}

export function newRun(participant: Participant): DeviceRun {
  return { ...participant, phase: "waiting", failures: 0, trouble: undefined, outcome: undefined };
}

/** Read through a call, because handlers and other batches set it while the caller awaits. */
export function isAborting(state: TransactionState): boolean {
  return state.abort !== undefined;
}

export function enterStep(state: TransactionState, step: TransactionStep | ApplyTransactionResult["kind"]): void {
  state.step = step;
  if (!state.isHosted) upsertSearchAttributes({ TenurePhase: [step] });
  state.display.update();
}

export function enterPhase(state: TransactionState, runs: readonly DeviceRun[], phase: DevicePhase): void {
  for (const run of runs) Object.assign(run, { phase, failures: 0, trouble: undefined, busyUntil: undefined });
  state.display.update();
}

/** For every failed attempt. `noteTrouble` follows if the step is repeated. */
export function noteFailure(run: DeviceRun, step: string, message: string): void {
  run.lastFailure = { step, attempt: run.failures + 1, reason: reportedText(message) };
}

export function noteTrouble(state: TransactionState, run: DeviceRun, message: string, brief?: string): void {
  run.failures += 1;
  run.briefTrouble = brief;
  run.trouble = cutText(message, TROUBLE_CHARACTERS);
  state.display.update();
}

export function noteOutcomes(state: TransactionState, outcomes: readonly DeviceOutcome[]): void {
  const byDevice = new Map(outcomes.map((outcome) => [outcome.device, outcome]));
  const runs = state.runs.filter(({ device }) => byDevice.has(device));
  for (const run of runs) run.outcome = byDevice.get(run.device);
  enterPhase(state, runs, "done");
}

function progressOf({ input, decided, runs }: TransactionState): TransactionProgress {
  const outcomes = new Map(cutOutcomes(runs.flatMap((run) => run.outcome ?? [])).map((each) => [each.device, each]));
  const troubled = new Set(runs.filter(({ trouble }) => trouble !== undefined).slice(0, SHOWN_DEVICES));
  return {
    transaction: input.transaction,
    decided,
    devices: runs.map((run) => ({
      device: run.device,
      phase: run.phase,
      outcome: outcomes.get(run.device),
      ...(troubled.has(run) ? { trouble: run.trouble } : {}),
    })),
  };
}

function reportOf(state: TransactionState): ApplyReport {
  const { step, decided, abort } = state;
  const devices = shownDevices(state);
  return {
    counts: countsOfDevices(devices),
    retrying: devices.filter(({ standing }) => standing === "retrying").length,
    step: `${step}, ${decided === undefined ? "undecided" : `decided ${decided}`}`,
    reason: abort === undefined || decided === "confirm" ? undefined : shortText(abort.reason),
    devices: mostUrgent(devices),
  };
}

export function shownDevices(state: TransactionState): readonly ShownDevice[] {
  return state.runs.map((run): ShownDevice => {
    const { device, name, phase, outcome, lastFailure: failure } = run;
    if (outcome !== undefined) return finishedDevice(name, outcome, failure);
    const status = state.step === "waiting for locks" ? state.step : `${phase} (${run.commitClass})`;
    return { device, name, status, standing: isRetried(state, run) ? "retrying" : "active", failure };
  });
}

/** An abort ends the retries of the steps before the decision. */
function isRetried(state: TransactionState, { trouble, phase }: DeviceRun): boolean {
  if (trouble === undefined) return false;
  return !isAborting(state) || phase === "confirming" || phase === "cancelling" || phase === "compensating";
}
