/**
 * The entry runs of each device's latest reply. A transaction passes over the fleet several times, so a cache that is a
 * little too small would never hit. Runs that do not fit are therefore compressed, not dropped.
 */
import { LRUCache } from "lru-cache";
import type { StoredText } from "../../codec/packed-items.ts";
import type { EntryRun } from "../../codec/entry-runs.ts";
import { expiresAfter } from "../../runtime/cache-budget.ts";
import { compressedText } from "../../runtime/compressed-text.ts";

interface Runs<Reading> {
  readonly reading: Reading;
  readonly runs: readonly EntryRun[];
}

interface CompressedRuns<Reading> {
  readonly reading: Reading;
  readonly lists: readonly EntryRun["list"][];
  readonly text: StoredText;
}

const RUN_BYTES = 500;
/** Frees the schema of a removed device. */
const EXPIRY = expiresAfter(7 * 24 * 3_600_000);

export class RunCache<Reading> {
  readonly #plain: LRUCache<string, Runs<Reading>>;
  readonly #compressed: LRUCache<string, CompressedRuns<Reading>>;

  constructor(plainBytes: number, compressedBytes: number) {
    this.#compressed = new LRUCache({
      ...EXPIRY,
      maxSize: compressedBytes,
      sizeCalculation: ({ text }) => RUN_BYTES + text.bytes,
    });
    this.#plain = new LRUCache({
      ...EXPIRY,
      maxSize: plainBytes,
      sizeCalculation: ({ runs }) =>
        Math.min(
          plainBytes,
          runs.reduce((sum, { json }) => sum + RUN_BYTES + json.length, RUN_BYTES),
        ),
      dispose: (entry, target, reason) => {
        if (reason === "evict") this.#compressed.set(target, compress(entry));
      },
    });
  }

  get(target: string): Runs<Reading> | undefined {
    const compressed = this.#compressed.get(target);
    return compressed === undefined ? this.#plain.get(target) : expand(compressed);
  }

  set(target: string, entry: Runs<Reading>): void {
    this.#plain.set(target, entry);
    this.#compressed.delete(target);
  }

  clear(): void {
    this.#plain.clear();
    this.#compressed.clear();
  }

  compressAll(): void {
    while (this.#plain.size > 0) this.#plain.pop();
  }
}

function compress<Reading>({ reading, runs }: Runs<Reading>): CompressedRuns<Reading> {
  const text = compressedText(JSON.stringify(runs.map((run) => ({ ...run, list: undefined }))));
  return { reading, lists: runs.map(({ list }) => list), text };
}

function expand<Reading>({ reading, lists, text }: CompressedRuns<Reading>): Runs<Reading> {
  const runs = JSON.parse(text.read()) as readonly Omit<EntryRun, "list">[];
  return { reading, runs: lists.flatMap((list, at) => (runs[at] === undefined ? [] : { ...runs[at], list })) };
}
