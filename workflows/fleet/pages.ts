/** Works through a stored list: one page in each workflow run, and a window of that page at a time. */
import { condition } from "@temporalio/workflow";
import type { ListActivities } from "../../contract/activities/fleet.ts";
import { type List, chunksOf } from "../../contract/list.ts";
import { graph } from "../activity-proxies.ts";
import { BATCH_SIZE } from "./batching.ts";
import { isHistoryLong } from "./history-limit.ts";

const PAGE_SIZE = 500;
/** The back-pressure: further devices start only as earlier ones finish. */
const WINDOW = 100;

/** A workflow task may have to replay a whole page on a busy worker. */
export const PAGE_TASK_TIMEOUT = "30 seconds";

const lists: ListActivities = graph;

export function readPage<Item>(list: List<Item>, from: number): Promise<readonly Item[]> {
  return lists.readPage({ list, from, count: PAGE_SIZE });
}

export async function appendAll<Item>(start: List<Item>, added: readonly Item[]): Promise<List<Item>> {
  let list = start;
  for (const items of chunksOf(added)) list = await lists.appendPage({ list, items });
  return list;
}

/**
 * Starts the items in order, a whole batch at a time, so that their activities merge. Starts no more after an error,
 * once `isStopped`, or when the history is long. Waits for all that it started and returns their results.
 */
export async function workOnPage<Item, Result>(
  page: readonly Item[],
  work: (item: Item) => Promise<Result>,
  isStopped: () => boolean = () => false,
): Promise<readonly Result[]> {
  const started: Promise<Result>[] = [];
  const ended = { succeeded: 0, failed: 0 };
  try {
    for (const batch of chunksOf(page, { count: BATCH_SIZE })) {
      await condition(() => ended.failed > 0 || started.length - ended.succeeded + batch.length <= WINDOW);
      if (ended.failed > 0 || isStopped() || isHistoryLong()) break;
      for (const result of batch.map(work)) {
        started.push(result);
        result.then(
          () => (ended.succeeded += 1),
          () => (ended.failed += 1),
        );
      }
    }
  } finally {
    await Promise.allSettled(started);
  }
  return Promise.all(started);
}
