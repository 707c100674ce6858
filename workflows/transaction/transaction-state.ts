/** What the workflow of a transaction knows about its devices, and how it shows that: query, details, search attribute. */
import { defineQuery, defineSignal, setCurrentDetails, setHandler, upsertSearchAttributes } from "@temporalio/workflow";
import type { Abort, Participant } from "../../contract/activities/transaction.ts";
import { cutOutcomes, cutText } from "../../contract/temporal/cut-outcomes.ts";
import { type DevicePhase, Message, type TransactionProgress } from "../../contract/messages.ts";
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import {
  type ApplyTransactionResult,
  RESOLVE_SIGNAL,
  type RecoverTransactionInput,
} from "../../contract/workflows/transaction.ts";
import { markdownText } from "../../plan/review/markdown.ts";
import type { DecisionValue } from "../../contract/transaction-record.ts";

export interface DeviceRun extends Participant {
  phase: DevicePhase;
  /** Failed attempts at the current step, and why the latest failed. */
  failures: number;
  trouble: string | undefined;
  outcome: DeviceOutcome | undefined;
  /** Epoch milliseconds. When it is no longer retried for being busy in the current phase. */
  busyUntil?: number | undefined;
  isWritten?: true;
  /** From the latest round of health checks that it passed. */
  holdSeconds?: number | undefined;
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
  readonly input: Pick<RecoverTransactionInput, "transaction" | "plan" | "timing">;
  /** It shares a rollout's workflow, which shows the progress and takes the messages. */
  readonly isHosted: boolean;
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

export function hostedState(input: TransactionState["input"]): TransactionState {
  return {
    input,
    isHosted: true,
    runs: [],
    step: "starting",
    abort: undefined,
    decided: undefined,
    active: 0,
    wakeUps: 0,
  };
}

/** For a transaction with a workflow of its own. Also installs the handlers that read and wake it. */
export function newState(input: TransactionState["input"]): TransactionState {
  const state = { ...hostedState(input), isHosted: false };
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
  show(state);
}

export function enterPhase(state: TransactionState, runs: readonly DeviceRun[], phase: DevicePhase): void {
  for (const run of runs) Object.assign(run, { phase, failures: 0, trouble: undefined, busyUntil: undefined });
  show(state);
}

export function noteTrouble(state: TransactionState, run: DeviceRun, message: string): void {
  run.failures += 1;
  run.trouble = cutText(message, TROUBLE_CHARACTERS);
  show(state);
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

/** For someone who has only Temporal's UI. Devices in trouble come first, finished ones last. */
function show({ input, step, decided, abort, runs, isHosted }: TransactionState): void {
  if (isHosted) return;
  const rank = ({ trouble, phase }: DeviceRun): number => (trouble === undefined ? Number(phase === "done") : -1);
  const lines = [...runs]
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, SHOWN_DEVICES)
    .map(deviceLine);
  if (runs.length > SHOWN_DEVICES) lines.push(`- and ${runs.length - SHOWN_DEVICES} more`);
  const done = runs.filter(({ phase }) => phase === "done").length;
  setCurrentDetails(
    [
      `**Transaction ${input.transaction}** of plan ${input.plan}: ${step}, ${decided === undefined ? "undecided" : `decided ${decided}`}`,
      ...(abort === undefined || decided === "confirm"
        ? []
        : [`Reason: ${markdownText(cutText(abort.reason, TROUBLE_CHARACTERS))}`]),
      `Devices done: ${done} of ${runs.length}`,
      lines.join("\n"),
    ].join("\n\n"),
  );
}

function deviceLine({ name, commitClass, phase, outcome, failures, trouble }: DeviceRun): string {
  const retry = trouble === undefined ? "" : `, attempt ${failures} failed: ${markdownText(trouble)}`;
  return `- ${name}: ${outcome?.kind ?? phase} (${commitClass})${retry}`;
}
