import { breathe } from "../../runtime/in-turns.ts";

const GROUP_SIZE = 50;

/** Maps a group at a time: its writes share a commit, and heartbeats run between groups. */
export async function inGroups<T, Result>(
  list: readonly T[],
  work: (each: T) => Result | Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (let start = 0; start < list.length; start += GROUP_SIZE) {
    await breathe();
    results.push(...(await Promise.all(list.slice(start, start + GROUP_SIZE).map(async (each) => work(each)))));
  }
  return results;
}
