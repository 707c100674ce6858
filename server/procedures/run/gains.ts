/** The rows of state that each round has gained. The checks of `plan revert` leave them out. */
import type { List } from "../../../contract/list.ts";
import type { RequestedRound } from "../../../contract/procedure.ts";
import type { StateOutcome } from "../../../contract/workflows/state.ts";
import { appendToList, loadList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ReadPair, gainedKeys } from "../../../plan/state/gained-rows.ts";
import { tablesRead } from "../../state/stored-tables.ts";
import type { Gain, Progress } from "./progress.ts";

/** `reads` are those of a check that has passed. */
export async function withGains(store: GraphStore, progress: Progress, reads: List<StateOutcome>): Promise<Progress> {
  const now = await loadList(store, reads);
  const pairs: ReadPair[] = [];
  for (const first of await loadList(store, progress.baseline ?? [])) {
    const last = now.find(({ device }) => device === first.device);
    pairs.push({ before: (await tablesRead(store, first)).tables, after: (await tablesRead(store, last)).tables });
  }
  const keys = gainedKeys(pairs);
  if (keys.length === 0) return progress;
  return { ...progress, gains: await appendToList(store, progress.gains ?? [], [{ round: progress.round, keys }]) };
}

export function exceptingGains(requested: RequestedRound, round: number, gains: readonly Gain[]): RequestedRound {
  const keys = gains.filter((gain) => gain.round === round).flatMap((gain) => gain.keys);
  if (keys.length === 0) return requested;
  const steps = requested.steps.map((step) =>
    step.kind === "check" ? { ...step, except: [...new Set([...(step.except ?? []), ...keys])] } : step,
  );
  return { ...requested, steps };
}
