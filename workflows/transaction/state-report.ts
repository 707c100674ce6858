/** State before and after, where it is only reported. Nothing here sets `state.abort`, and all of it is limited in time. */
import { condition } from "@temporalio/workflow";
import { longestTiming } from "../../plan/documents/health-check.ts";
import { workflowNow } from "../clock.ts";
import { named } from "../display/ui-text.ts";
import { isHistoryFull } from "../fleet/history-limit.ts";
import { activitiesFor, batchName, batchesOf, inWindow } from "./batches.ts";
import { type DeviceRun, type TransactionState, isAborting } from "./transaction-state.ts";
import { compareWitnesses } from "./witnesses.ts";

/** For one read of all devices. */
const READ_MS = 20_000;
/** Of the time until the decision is due, this much is left alone. */
export const MARGIN_MS = 60_000;
const PAUSE_MS = 3_000;

interface Round {
  readonly state: TransactionState;
  readonly token: number;
  readonly side: "before" | "after";
  /** Epoch milliseconds. */
  readonly until: number;
}

function reporting({ runs }: TransactionState): readonly DeviceRun[] {
  return runs.filter(({ stateTiming, checksState }) => stateTiming !== undefined && checksState !== true);
}

export async function readStateBefore(state: TransactionState, token: number): Promise<void> {
  const { confirmWindowMs, reserveMs } = state.input.timing;
  if (confirmWindowMs - reserveMs <= MARGIN_MS) return;
  await readAll({ state, token, side: "before", until: workflowNow() + READ_MS }, reporting(state));
}

/** Reads again while something is lost and settling time is left: a session that comes back is no loss. */
export async function reportStateAfter(state: TransactionState, token: number, deadline: number): Promise<void> {
  let open = reporting(state);
  const hasWitnesses = state.runs.some(({ witnesses = [] }) => witnesses.some(({ checked }) => checked !== true));
  if (open.length === 0 && !hasWitnesses) return;
  const { delaySeconds, settleSeconds } = longestTiming(
    (open.length > 0 ? open : state.runs).flatMap(({ stateTiming }) => stateTiming ?? []),
  );
  const end = deadline - MARGIN_MS;
  const settledAt = workflowNow() + (delaySeconds + settleSeconds) * 1000;
  const timer = named(`wait before reading the state of ${batchName(state.runs)}`);
  let pauseMs = delaySeconds * 1000;
  while (workflowNow() + pauseMs < end && !isAborting(state)) {
    if (pauseMs > 0) await condition(() => isAborting(state), pauseMs, timer);
    const round = await readAll({ state, token, side: "after", until: Math.min(end, workflowNow() + READ_MS) }, open);
    if (round.isSettled || workflowNow() >= settledAt) return;
    open = round.unsettled;
    pauseMs = Math.max(PAUSE_MS, settleSeconds * 125);
  }
}

async function readAll(
  round: Round,
  runs: readonly DeviceRun[],
): Promise<{ readonly unsettled: readonly DeviceRun[]; readonly isSettled: boolean }> {
  const { state, side, until } = round;
  const witnessed = compareWitnesses(state, { side, checked: false, until }).catch(() => undefined);
  const batches = runs.length === 0 ? [] : batchesOf(runs);
  const unsettled = (await Promise.all(batches.map((batch) => readBatch(round, batch)))).flat();
  return { unsettled, isSettled: (await witnessed)?.failure === undefined && unsettled.length === 0 };
}

/** Returns the devices that have lost something. It waits for the activity, which would take a later step's turn at a device. */
function readBatch({ state, token, side, until }: Round, batch: readonly DeviceRun[]): Promise<readonly DeviceRun[]> {
  return inWindow(state, batch, async () => {
    const reportMs = until - workflowNow();
    if (reportMs <= 0 || isAborting(state) || isHistoryFull()) return [];
    const activity = side === "before" ? "recordBaselines" : "checkHealth";
    const devices = batch.map(({ device }) => device);
    const request = { transaction: state.input.transaction, token, devices, reportMs };
    const results = await activitiesFor(state, `state ${side}`, batch)
      [activity](request)
      .catch(() => []);
    return batch.filter((_, index) => results[index]?.kind === "busy");
  });
}
