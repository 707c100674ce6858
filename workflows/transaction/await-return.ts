/** After a state check has undone a change, waits for the lost state, so that the outcome can say whether it is back. */
import { condition } from "@temporalio/workflow";
import { longestTiming } from "../../plan/documents/health-check.ts";
import { stateControl } from "../activity-proxies.ts";
import { backoffMs } from "../backoff.ts";
import { workflowNow } from "../clock.ts";
import { named } from "../display/ui-text.ts";
import { isHistoryFull } from "../fleet/history-limit.ts";
import { deviceState } from "../read/device-state.ts";
import type { TransactionState } from "./transaction-state.ts";

const READ_MS = 30_000;
const LONGEST_PAUSE_MS = 8_000;

/** It ends with the check's settling time. Never throws, because the transaction has ended. */
export async function awaitReturn(state: TransactionState, isCancelled: () => boolean): Promise<void> {
  const { runs } = state;
  const { settleSeconds } = longestTiming(runs.flatMap(({ stateTiming }) => stateTiming ?? []));
  const prefixes = runs.flatMap(({ statePrefixes = [] }) => statePrefixes);
  await compareUntil(state, workflowNow() + settleSeconds * 1000, prefixes, isCancelled).catch(() => undefined);
}

async function compareUntil(
  state: TransactionState,
  until: number,
  prefixes: readonly string[],
  isCancelled: () => boolean,
): Promise<void> {
  const { transaction } = state.input;
  const job = { query: { tables: true, prefixes }, limitMs: READ_MS } as const;
  const devices = await stateControl.devicesWithLosses({ transaction });
  for (let round = 0; devices.length > 0; round += 1) {
    const isLast = workflowNow() >= until || isCancelled() || isHistoryFull();
    const reads = await Promise.all(devices.map((device) => deviceState(job, device, { attempts: 1 })));
    const { isBack } = await stateControl.compareUndone({ transaction, reads, isLast });
    if (isBack || isLast) return;
    const pauseMs = Math.max(1, Math.min(backoffMs(round, LONGEST_PAUSE_MS), until - workflowNow()));
    await condition(isCancelled, pauseMs, named("wait for the earlier state"));
  }
}
