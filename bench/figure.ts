/** What a benchmark tells: figures, each ours beside a peer's from the same run. */

/** Times are processor seconds, user and system: they hold on a busy machine, and count our helper threads against us. */
export interface Figure {
  readonly name: string;
  readonly unit: "s" | "us/leaf" | "bytes/leaf" | "bytes/item" | "rows/s" | "MB" | "times" | "events";
  /** Medians, in `unit`. Null where there is nothing to measure, or it could not be measured. */
  readonly ours: number | null;
  readonly peer: number | null;
  /** ours / peer. */
  readonly ratio: number | null;
  /** In words, as `met` judges it; null where the figure is for information. */
  readonly goal: string | null;
  /** Null when there is no goal, or when it could not be judged: then `reason` says why. */
  readonly met: boolean | null;
  /** Seconds on the wall beside the processor's, where the figure is a time. */
  readonly oursWall?: number;
  readonly peerWall?: number;
  /** Why a figure is missing. */
  readonly reason?: string;
  /** What the figure stands for: which program, which input, what is included. */
  readonly note?: string;
  /** The measurements of its part, as tables for docs/guides/sizing.md. */
  readonly markdown?: string;
}

export interface BenchSizes {
  /** Of the large document or device, in leafs. */
  readonly leafs: number;
  /** Of the large graph, in items. */
  readonly items: number;
}

export interface BenchOptions extends BenchSizes {
  /** Of the fleet; each part has its own default. */
  readonly devices?: number | undefined;
  /** Of the soak. */
  readonly plans?: number | undefined;
  /** The commit whose build is the peer. */
  readonly against?: string | undefined;
  /** How often each side is measured; the median counts. */
  readonly runs: number;
  /** Where things are that were fetched for the bench; undefined with the reason in `missing`. */
  readonly openConfig: string | undefined;
  readonly pyang: string | undefined;
  /** The Python that has `yang.ncdiff`. */
  readonly ncdiff: string | undefined;
  readonly missing: string | undefined;
}

export interface Bench {
  readonly name: string;
  readonly about: string;
  /** What it measures when nobody asks for another size; a size that it does not name has no meaning to it. */
  readonly sizes: Partial<BenchSizes>;
  /** Parts that can be asked for one by one, in the order in which they run. */
  readonly parts: Readonly<Record<string, (options: BenchOptions) => Promise<readonly Figure[]>>>;
}

/** A time of ours against a peer's, judged by their ratio where `atMost` is given. */
export function comparedFigure(input: {
  readonly name: string;
  readonly ours: Sample;
  readonly peer: Sample;
  readonly atMost?: number;
  readonly note?: string;
}): Figure {
  const { name, ours, peer, atMost, note } = input;
  const ratio = ours.cpu / peer.cpu;
  return {
    name,
    unit: "s",
    ours: ours.cpu,
    peer: peer.cpu,
    ratio,
    goal: atMost === undefined ? null : `ratio at most ${String(atMost)}`,
    met: atMost === undefined ? null : ratio <= atMost,
    oursWall: ours.wall,
    peerWall: peer.wall,
    ...(note === undefined ? {} : { note }),
  };
}

/** A quantity of ours that has no peer, judged by itself. */
export function boundedFigure(input: {
  readonly name: string;
  readonly unit: Figure["unit"];
  readonly ours: number;
  readonly atMost?: number;
  readonly wall?: number;
  readonly note?: string;
}): Figure {
  const { name, unit, ours, atMost, wall, note } = input;
  return {
    name,
    unit,
    ours,
    peer: null,
    ratio: null,
    goal: atMost === undefined ? null : `at most ${String(atMost)} ${unit}`,
    met: atMost === undefined ? null : ours <= atMost,
    ...(wall === undefined ? {} : { oursWall: wall }),
    ...(note === undefined ? {} : { note }),
  };
}

/** A figure that could not be measured, and why. */
export function missingFigure(name: string, reason: string, goal: string | null = null): Figure {
  return { name, unit: "s", ours: null, peer: null, ratio: null, goal, met: null, reason };
}

/** Seconds on the wall and of the processor. */
export interface Sample {
  readonly wall: number;
  readonly cpu: number;
}

/** The median of each, not the sample in the middle: the two need not come from the same run. */
export function medianSample(samples: readonly Sample[]): Sample {
  return { wall: median(samples.map(({ wall }) => wall)), cpu: median(samples.map(({ cpu }) => cpu)) };
}

export function sumOf(samples: readonly Sample[]): Sample {
  return samples.reduce((sum, { wall, cpu }) => ({ wall: sum.wall + wall, cpu: sum.cpu + cpu }), { wall: 0, cpu: 0 });
}

export function median(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError("no samples for the median");
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** The median of the second half: what the engine compiled while it ran the first is in use. */
export function warmOf(samples: readonly Sample[]): Sample {
  return medianSample(samples.slice(samples.length >> 1));
}

/**
 * How cost grows, judged by the greatest rise: how many times the cost of one leaf, entry or the like is that of the same
 * in any smaller size. `costs` is seconds for one, by size, smallest first.
 */
export function growthFigure(input: {
  readonly name: string;
  readonly costs: ReadonlyMap<number, number>;
  readonly atMost: number;
  /** What is counted and what else is to be said. */
  readonly note: string;
}): Figure {
  const { name, costs, atMost, note } = input;
  let lowest = Number.POSITIVE_INFINITY;
  let rise = 1;
  for (const cost of costs.values()) {
    rise = Math.max(rise, cost / lowest);
    lowest = Math.min(lowest, cost);
  }
  const each = [...costs].map(([size, cost]) => `${String(size)}: ${shortTime(cost)}`).join(", ");
  return boundedFigure({ name, unit: "times", ours: rise, atMost, note: `${note}; each: ${each}` });
}

function shortTime(seconds: number): string {
  return seconds < 1e-3 ? `${(seconds * 1e6).toFixed(2)} us` : `${(seconds * 1e3).toFixed(0)} ms`;
}
