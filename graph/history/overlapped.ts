/** Lets the disk and zlib work on the next documents while the event loop handles one. */

/** The size of Node's thread pool. */
const AT_ONCE = 4;

/** The results in the order of `items`. No work is still running when it ends, also after an error. */
export async function* overlapped<Item, Result>(
  items: Iterable<Item> | AsyncIterable<Item>,
  work: (item: Item) => Promise<Result>,
): AsyncGenerator<Result> {
  const running: Promise<Result>[] = [];
  try {
    for await (const item of items) {
      const result = work(item);
      // An error is thrown in its turn.
      result.catch(() => undefined);
      if (running.push(result) === AT_ONCE) yield* running.splice(0, 1);
    }
    yield* running;
  } finally {
    await Promise.allSettled(running);
  }
}
