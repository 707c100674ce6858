/** The rows of state that each round has gained. The checks of `plan revert` leave them out. */
import type { List } from "../../../contract/list.ts";
import type { RequestedRound } from "../../../contract/procedure.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { appendToList, loadList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ReadPair, gainedKeys } from "../../../plan/state/gained-rows.ts";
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
  check: EndedCheck,
): Promise<Progress["gains"]> {
  const { gains, round } = run.progress;
  const keys = await lastingKeys(store, run, check);
  return keys.length === 0 ? gains : appendToList(store, gains ?? [], [{ round, keys }]);
}

async function lastingKeys(
  store: GraphStore,
  run: ProcedureRun,
  { reads, hasPassed }: EndedCheck,
): Promise<readonly string[]> {
  const isDrained = isDrainedNow(run);
  const pairs = await readPairs(store, run.progress.baseline ?? [], reads);
  // After a drain or a loss, new routes are backup paths, which the revert must keep.
  const keys = gainedKeys(hasPassed && !isDrained ? pairs : pairs.map(withoutCounts));
  if (keys.length === 0 || !isDrained) return keys;
  // It must also keep what the drain has brought up.
  const sinceDrain = gainedKeys(await readPairs(store, presentDrainedRead(run) ?? [], reads));
  return keys.filter((key) => sinceDrain.includes(key));
}

async function readPairs(
  store: GraphStore,
  before: List<StateOutcome>,
  after: List<StateOutcome>,
): Promise<readonly ReadPair[]> {
  const now = await loadList(store, after);
  const pairs: ReadPair[] = [];
  for (const first of await loadList(store, before)) {
    const last = now.find(({ device }) => device === first.device);
    pairs.push({ before: (await tablesRead(store, first)).tables, after: (await tablesRead(store, last)).tables });
  }
  return pairs;
}

function withoutCounts({ before, after }: ReadPair): ReadPair {
  return { before, after: after.filter(({ rows = [] }) => rows.every(({ value }) => typeof value === "string")) };
}

export function exceptingGains(requested: RequestedRound, round: number, gains: readonly Gain[]): RequestedRound {
  const keys = gains.filter((gain) => gain.round === round).flatMap((gain) => gain.keys);
  if (keys.length === 0) return requested;
  const steps = requested.steps.map((step) =>
    step.kind === "check" ? { ...step, except: [...new Set([...(step.except ?? []), ...keys])] } : step,
  );
  return { ...requested, steps };
}
