/** The progress of a pull, from the sources that it asks: first each device, then its trial puts. */
import type { DevicesRead } from "../../../contract/workflows/read-progress.ts";
import type { Goal, PullSources } from "../../../services/pull/pull-sources.ts";

export type OnProgress = (progress: DevicesRead) => void;

export function withProgress(sources: PullSources, onProgress: OnProgress): PullSources {
  const { goal, before, devices, inventory, tryPut } = sources;
  const total = devices.length;
  const names = new Map(inventory.map(({ id, name }) => [id, name]));
  const watched = (each: Goal, doing: string): Goal => {
    const open = new Set(devices);
    return {
      ...each,
      targetOf: (id) => {
        const done = total - open.size;
        if (open.delete(id)) onProgress({ done, total, step: `${names.get(id) ?? id}: ${doing}` });
        return each.targetOf(id);
      },
    };
  };
  return {
    ...sources,
    goal: watched(goal, "comparing"),
    before: before && watched(before, "comparing without the load"),
    tryPut: (documents, removed) => {
      onProgress({ done: total, total, step: "verifying the edits" });
      return tryPut(documents, removed);
    },
  };
}
