/** The rows of state that each device has gained in each round. The checks of `plan revert` leave them out. */
import type { List } from "../../../contract/list.ts";
import type { DeviceGains, RequestedRound } from "../../../contract/procedure.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { appendToList, loadList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { gainedRows, isSameRow } from "../../../plan/state/gained-rows.ts";
import type { RowName, StateTable } from "../../../plan/state/tables.ts";
import { tablesRead } from "../../state/stored-tables.ts";
import { type ProcedureRun, isDrainedNow, presentDrainedRead } from "./procedure-run.ts";
import type { Gain, Progress } from "./progress.ts";

interface EndedCheck {
  readonly reads: List<StateOutcome>;
  readonly hasPassed: boolean;
}

/** Those of earlier checks and of the present one. */
export async function gainsAfterCheck(
  store: GraphStore,
  run: ProcedureRun,
  { reads, hasPassed }: EndedCheck,
): Promise<Progress["gains"]> {
  const { gains, round } = run.progress;
  const found: Gain[] = [];
  for (const read of await loadList(store, reads)) {
    const rows = await lastingRows(store, run, read, hasPassed);
    if (rows.length > 0) found.push({ round, device: read.device, rows });
  }
  return found.length === 0 ? gains : appendToList(store, gains ?? [], found);
}

async function lastingRows(
  store: GraphStore,
  run: ProcedureRun,
  read: StateOutcome,
  hasPassed: boolean,
): Promise<readonly RowName[]> {
  const isDrained = isDrainedNow(run);
  const { tables } = await tablesRead(store, read);
  // After a drain or a loss, new routes are backup paths, which the revert must keep.
  const now = hasPassed && !isDrained ? tables : withoutCounts(tables);
  const gainedSince = async (reads: List<StateOutcome> = []): Promise<readonly RowName[]> => {
    const earlier = (await loadList(store, reads)).find(({ device }) => device === read.device);
    return gainedRows((await tablesRead(store, earlier)).tables, now);
  };
  const rows = await gainedSince(run.progress.baseline);
  if (rows.length === 0 || !isDrained) return rows;
  // It must also keep what the drain has brought up.
  const sinceDrain = await gainedSince(presentDrainedRead(run));
  return rows.filter((row) => sinceDrain.some((other) => isSameRow(row, other)));
}

function withoutCounts(tables: readonly StateTable[]): readonly StateTable[] {
  return tables.filter(({ rows = [] }) => rows.every(({ value }) => typeof value === "string"));
}

/** The round as its revert checks it. */
export function withGains(requested: RequestedRound, round: number, gains: readonly Gain[]): RequestedRound {
  const own = gains.filter((gain) => gain.round === round);
  const gained = own.flatMap((gain): DeviceGains | [] =>
    "rows" in gain ? { device: gain.device, rows: gain.rows } : [],
  );
  const keys = own.flatMap((gain) => ("keys" in gain ? gain.keys : []));
  return { ...excepting(requested, keys), gained };
}

function excepting(requested: RequestedRound, keys: readonly string[]): RequestedRound {
  if (keys.length === 0) return requested;
  const steps = requested.steps.map((step) =>
    step.kind === "check" ? { ...step, except: [...new Set([...(step.except ?? []), ...keys])] } : step,
  );
  return { ...requested, steps };
}

/** Several checks of a round may have found the same row. */
export function gainsOfDevice(gained: readonly DeviceGains[], id: string): readonly RowName[] {
  const rows = gained.flatMap(({ device, rows }) => (device === id ? rows : []));
  return rows.filter((row, at) => rows.findIndex((other) => isSameRow(row, other)) === at);
}
