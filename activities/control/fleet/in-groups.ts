import { setImmediate as nextTurn } from "node:timers/promises";
import { batches } from "../../../graph/ladybug.ts";

const GROUP_SIZE = 50;

/** Maps a group at a time: its writes share a commit, and heartbeats run between groups. */
export async function inGroups<T, Result>(
  list: readonly T[],
  work: (each: T) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (const group of batches(list, GROUP_SIZE)) {
    if (results.length > 0) await nextTurn();
    results.push(...(await Promise.all(group.map(work))));
  }
  return results;
}
