/**
 * Paths in order, so that what lies below a path is one range, found in the logarithm of their number: all at once
 * (`SortedPaths`), or while more are added (`GrowingPaths`).
 */
import { lowerBound } from "../../model/compare-text.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { PackedItems } from "../../codec/packed-items.ts";

export class SortedPaths {
  /** The paths that are not before `start`. */
  readonly #from: (start: string) => Iterable<string>;

  private constructor(from: (start: string) => Iterable<string>) {
    this.#from = from;
  }

  /** Of the keys of a map that does not change any more; made once for each map. */
  static of(map: ReadonlyMap<string, unknown>): SortedPaths {
    if (map instanceof PackedItems) return new SortedPaths((start) => map.keysFrom(start));
    return getOrCreate(made, map, () => {
      const sorted = [...map.keys()].sort();
      return new SortedPaths((start) => pathsFrom(sorted, start));
    });
  }

  /** The paths strictly below; the cost follows their number. */
  below(path: string): string[] {
    return this.startingWith(prefixBelow(path));
  }

  startingWith(prefix: string): string[] {
    return rangeOf(this.#from(prefix), prefix);
  }

  /** Stops at the first path with the prefix that passes the test. */
  some(prefix: string, test: (path: string) => boolean): boolean {
    return this.find(prefix, test) !== undefined;
  }

  find(prefix: string, test: (path: string) => boolean): string | undefined {
    for (const path of this.#from(prefix)) {
      if (!path.startsWith(prefix)) break;
      if (test(path)) return path;
    }
    return undefined;
  }
}

const made = new WeakMap<ReadonlyMap<string, unknown>, SortedPaths>();

/** A set of paths that only grows. Adding costs the logarithm of their number, and so does asking, beside the answer. */
export class GrowingPaths {
  readonly #all = new Set<string>();
  /** Sorted runs, each longer than the next: few, and merged rarely. */
  readonly #runs: string[][] = [];
  /** Added since the last question. */
  readonly #unsorted: string[] = [];

  has(path: string): boolean {
    return this.#all.has(path);
  }

  add(path: string): void {
    if (this.#all.has(path)) return;
    this.#all.add(path);
    this.#unsorted.push(path);
  }

  #sortAdded(): void {
    if (this.#unsorted.length === 0) return;
    let run = this.#unsorted.splice(0).sort();
    for (let last = this.#runs.at(-1); last !== undefined && last.length <= run.length; last = this.#runs.at(-1)) {
      this.#runs.pop();
      // Two sorted runs one after the other: the sort merges them in one pass.
      run = [...last, ...run].sort();
    }
    this.#runs.push(run);
  }

  startingWith(prefix: string): string[] {
    this.#sortAdded();
    return this.#runs.flatMap((run) => rangeOf(pathsFrom(run, prefix), prefix)).sort();
  }
}

/** What every path strictly below starts with. */
export function prefixBelow(path: string): string {
  return path === "/" ? "/" : `${path}/`;
}

function rangeOf(paths: Iterable<string>, prefix: string): string[] {
  const found: string[] = [];
  for (const path of paths) {
    if (!path.startsWith(prefix)) break;
    found.push(path);
  }
  return found;
}

function* pathsFrom(sorted: readonly string[], start: string): Generator<string> {
  for (let at = lowerBound(sorted, start); at < sorted.length; at += 1) yield sorted[at] ?? "";
}
