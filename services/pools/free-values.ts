/** Finds the lowest free value of one pool. The cost follows the values that are held or in use, not the size of the pool. */
import { appendTo } from "../../model/grouped.ts";
import { type Extent, type Indexes, compareIndexes, countOf, indexesOf } from "./extent.ts";
import type { Use } from "./in-use.ts";

export interface UsedRun extends Indexes {
  /** The only service that uses these values. */
  readonly owner: string | undefined;
}

/** The values of a pool that are in use, as sorted runs that do not overlap. */
export function usedRuns(extent: Extent, uses: readonly Use[]): readonly UsedRun[] {
  const edges = uses
    .flatMap(({ span, owner }) => {
      const indexes = indexesOf(extent, span);
      if (indexes === undefined) return [];
      return [
        { at: indexes.from, owner, change: 1 },
        { at: indexes.to + 1n, owner, change: -1 },
      ];
    })
    .sort((a, b) => compareIndexes(a.at, b.at));
  const open = new Map<string | undefined, number>();
  const runs: UsedRun[] = [];
  let from = 0n;
  for (const { at, owner, change } of edges) {
    if (at > from && open.size > 0)
      runs.push({ from, to: at - 1n, owner: open.size === 1 ? [...open.keys()][0] : undefined });
    from = at;
    const count = (open.get(owner) ?? 0) + change;
    if (count === 0) open.delete(owner);
    else open.set(owner, count);
  }
  return runs;
}

export class FreeValues {
  readonly #count: bigint;
  readonly #runs: readonly UsedRun[];
  /** What is left of the runs that only one service uses, highest first. */
  readonly #own = new Map<string, { from: bigint; readonly to: bigint }[]>();
  readonly #isHeld: (index: bigint) => boolean;
  /** No value below it is free for every service. */
  #lowest = 0n;
  #nextRun = 0;

  /** A value for which `isHeld` was true once must stay held. */
  constructor(extent: Extent, uses: readonly Use[], isHeld: (index: bigint) => boolean) {
    this.#count = countOf(extent);
    this.#runs = usedRuns(extent, uses);
    this.#isHeld = isHeld;
    for (const { from, to, owner } of [...this.#runs].reverse())
      if (owner !== undefined) appendTo(this.#own, owner, { from, to });
  }

  /** A value that only the service itself uses is free for it. */
  lowestFor(service: string): bigint | undefined {
    const own = this.#lowestOwn(service) ?? this.#count;
    const common = this.#lowestCommon();
    const lowest = own < common ? own : common;
    return lowest < this.#count ? lowest : undefined;
  }

  #lowestCommon(): bigint {
    for (;;) {
      const run = this.#runs[this.#nextRun];
      if (run !== undefined && run.from <= this.#lowest) {
        this.#lowest = run.to + 1n;
        this.#nextRun += 1;
      } else if (this.#isHeld(this.#lowest)) this.#lowest += 1n;
      else return this.#lowest;
    }
  }

  #lowestOwn(service: string): bigint | undefined {
    const runs = this.#own.get(service) ?? [];
    for (let run = runs.at(-1); run !== undefined; run = runs.at(-1)) {
      if (run.from > run.to) runs.pop();
      else if (this.#isHeld(run.from)) run.from += 1n;
      else return run.from;
    }
    return undefined;
  }
}
