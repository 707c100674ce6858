/** Batches keep the history of a large transaction short, and a window bounds its concurrent sessions. */
import { condition } from "@temporalio/workflow";
import type { DeviceWrites } from "../../contract/activities/transaction.ts";
import { writeTo } from "../activity-proxies.ts";
import { DEVICE_WINDOW } from "../in-windows.ts";
import type { DeviceRun, TransactionState } from "./transaction-state.ts";
import { MAX_INLINE, chunksOf } from "../../contract/list.ts";
import { BATCH_SIZE } from "../fleet/batching.ts";
import { attemptText, named } from "../display/ui-text.ts";
import { hasPatch } from "../patches.ts";

/** After this time, a batch that is confirming or undoing no longer counts against the window. */
const SLOW_BATCH_MS = 10_000;

/** A batch goes to the workers of one site. */
export function batchesOf(runs: readonly DeviceRun[]): readonly (readonly DeviceRun[])[] {
  if (runs.length <= MAX_INLINE) return runs.map((run) => [run]);
  const count = Math.min(BATCH_SIZE, Math.ceil(runs.length / (hasPatch("full-batches") ? 2 : MAX_INLINE)));
  const sites = [...new Set(runs.map(({ site }) => site))];
  return sites.flatMap((site) =>
    chunksOf(
      runs.filter((run) => run.site === site),
      { count },
    ),
  );
}

/** Runs one activity when the window has room. Pauses between attempts take no room. */
export async function inWindow<T>(
  state: TransactionState,
  batch: readonly DeviceRun[],
  work: () => Promise<T>,
): Promise<T> {
  const hasRoom = (): boolean => state.active + batch.length <= DEVICE_WINDOW;
  while (!hasRoom()) await condition(hasRoom);
  let held = batch.length;
  const leave = (): void => {
    state.active -= held;
    held = 0;
  };
  state.active += held;
  // Two devices that do not answer must not keep the others from being confirmed before their timers fire.
  if (state.decided !== undefined && state.runs.length > DEVICE_WINDOW && hasPatch("full-batches"))
    condition(() => held === 0, SLOW_BATCH_MS, named(`limit on waiting for ${batchName(batch)}`)).then(leave, leave);
  try {
    return await work();
  } finally {
    leave();
  }
}

/** The device activities, named for the UI: `prepare r1`, `confirm r1 and 24 more`. */
export function activitiesFor({ input }: TransactionState, verb: string, batch: readonly DeviceRun[]): DeviceWrites {
  const options = { heartbeatMs: input.timing.heartbeatMs, repeat: repeatText(verb, batch) };
  return writeTo(`${verb} ${batchName(batch)}`, batch, options);
}

/** Names the timer before the next attempt. */
export function pauseText(verb: string, batch: readonly DeviceRun[]): string {
  return `wait before ${repeatText(verb, batch) ?? `${verb} ${batchName(batch)}`}`;
}

export function batchName(batch: readonly DeviceRun[], lead: DeviceRun | undefined = batch[0]): string {
  const more = batch.length > 1 ? ` and ${batch.length - 1} more` : "";
  return `${lead?.name ?? ""}${more}`;
}

/** Undefined for a first attempt. */
function repeatText(verb: string, batch: readonly DeviceRun[]): string | undefined {
  const lead = batch.find(({ trouble }) => trouble !== undefined);
  if (lead?.trouble === undefined) return undefined;
  return attemptText(`${verb} ${batchName(batch, lead)}`, lead.failures + 1, lead.briefTrouble);
}
