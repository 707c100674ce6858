/** The rows of state that each device has gained in each round. The checks of `plan revert` leave them out. */
import type { List } from "../../../contract/list.ts";
import type { DeviceGains, RequestedRound } from "../../../contract/procedure.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { appendToList, loadList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CheckStep } from "../../../plan/documents/procedure-terms.ts";
import { gainedRows, isSameRow } from "../../../plan/state/gained-rows.ts";
import type { RowName, StateTable } from "../../../plan/state/tables.ts";
import { tablesRead } from "../../state/stored-tables.ts";
import { type ProcedureRun, isDrainedNow, presentDrainedRead } from "./procedure-run.ts";
import type { Gain, Progress } from "./progress.ts";
import { unsettledWitnesses } from "./state-check.ts";

interface EndedCheck {
  readonly step: CheckStep;
  readonly reads: List<StateOutcome>;
  readonly hasPassed: boolean;
}

/** Those of earlier checks and of the present one. */
export async function gainsAfterCheck(
  store: GraphStore,
  run: ProcedureRun,
  { step, reads, hasPassed }: EndedCheck,
): Promise<Progress["gains"]> {
  const { gains, round } = run.progress;
  const isDrained = isDrainedNow(run);
  const unsettled = await unsettledWitnesses(store, run, step, reads);
  const baseline = await readsByDevice(store, run.progress.baseline);
  const drained = await readsByDevice(store, isDrained ? presentDrainedRead(run) : undefined);
  const found: Gain[] = [];
  for (const read of await loadList(store, reads)) {
    const { device } = read;
    const before = (await tablesRead(store, baseline.get(device))).tables;
    const { tables } = await tablesRead(store, read);
    // After a drain or a loss, new routes are backup paths, which the revert must keep.
    const isHealthy = hasPassed && !isDrained && !unsettled.has(device);
    const now = isHealthy ? tables : withoutCounts(tables);
    const gained = gainedRows(before, now);
    // It must also keep what the drain has brought up.
    const rows = isDrained ? await alsoGainedSince(store, drained.get(device), now, gained) : gained;
    if (rows.length > 0) found.push({ round, device, rows });
  }
  return found.length === 0 ? gains : appendToList(store, gains ?? [], found);
}

async function readsByDevice(
  store: GraphStore,
  reads: List<StateOutcome> = [],
): Promise<ReadonlyMap<string, StateOutcome>> {
  return new Map((await loadList(store, reads)).map((read) => [read.device, read]));
}

async function alsoGainedSince(
  store: GraphStore,
  earlier: StateOutcome | undefined,
  now: readonly StateTable[],
  rows: readonly RowName[],
): Promise<readonly RowName[]> {
  if (rows.length === 0) return rows;
  const since = gainedRows((await tablesRead(store, earlier)).tables, now);
  return rows.filter((row) => since.some((other) => isSameRow(row, other)));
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
