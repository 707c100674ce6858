/** After the wait between two batches, compares the state of the applied devices and their witnesses again. */
import type { StateJob } from "../../contract/workflows/fleet.ts";
import { stateControl } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { readEach } from "../read/read-devices.ts";
import { readAndCompare } from "../read/second-comparison.ts";
import type { RolloutState } from "./rollout-state.ts";
import type { TransactionState } from "../transaction/transaction-state.ts";

/**
 * For the read of each device. A check gets longer, because an unread device stops its rollout.
 * The limit is an option of the activity, which a replay does not compare, so it needs no patch.
 */
const READ_MS = { report: 30_000, check: 120_000 } as const;

export function noteComparisons({ position }: RolloutState, { runs }: TransactionState): void {
  if (runs.some(({ checksState }) => checksState)) position.comparesState = "check";
  if (runs.some(({ stateTiming }) => stateTiming !== undefined)) position.comparesState ??= "report";
  const named = runs.flatMap(({ statePrefixes = [] }) => statePrefixes);
  if (named.length > 0) position.statePrefixes = [...new Set([...(position.statePrefixes ?? []), ...named])];
}

/** Under a state check, a loss stops the rollout. The applied devices are confirmed, and keep the change. */
export async function compareAgain(state: RolloutState, batch: number): Promise<void> {
  const { comparesState = "report", statePrefixes: prefixes } = state.position;
  const { plan, transaction } = state.input.common;
  const key = `${transaction}/state/${String(batch)}`;
  const compare = async (): Promise<string | undefined> => {
    const devices = await stateControl.devicesToCompareAgain({ plan });
    const query = { tables: true, prefixes, countsOnly: comparesState === "report" } as const;
    const job: StateJob = { kind: "state", submission: key, query, limitMs: READ_MS[comparesState] };
    return readAndCompare({ plan, key, job, devices, read: readEach });
  };
  const failure = await compare().catch((error: unknown) => failureText(error).message);
  if (failure !== undefined && comparesState === "check")
    state.stop ??= {
      kind: "aborted",
      reason: `the rollout stopped because its state check failed after the wait: ${failure}`,
    };
}
