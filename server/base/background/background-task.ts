import { type Burst, withRequest } from "./burst.ts";

export interface TaskTiming {
  /** The pause after a run. Without it, a task that has succeeded runs again only when it is woken. */
  readonly everyMs?: number;
  /** The pause is at least this many times as long as the run. */
  readonly restFactor?: number;
  /** Limits that pause. A run is also long if it only waits, for example for a rebuild of the graph. */
  readonly longestRestMs?: number;
  /** The pause after a failure, which doubles with each further one. */
  readonly retryMs: readonly [first: number, longest: number];
}

export interface TaskRun {
  /** Fires when the task is stopped. */
  readonly signal: AbortSignal;
  /** Works on one item, which fails and backs off without delaying the others. */
  readonly attempt: (item: string, work: () => Promise<void>) => Promise<void>;
}

export type TaskWork = (run: TaskRun) => Promise<void>;

interface TaskObserver {
  readonly succeeded: () => void;
  readonly failed: (error: unknown, item?: string) => void;
}

interface Retry {
  readonly at: number;
  readonly pauseMs: number;
}

/** Repeats its work until it is stopped. The first run starts at once, and runs never overlap. */
export class BackgroundTask {
  readonly #timing: TaskTiming;
  readonly #work: TaskWork;
  readonly #observer: TaskObserver;
  readonly #stop = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #running: Promise<void> | undefined;
  #wakes: Burst | undefined;
  #retry: Retry | undefined;
  #itemRetries = new Map<string, Retry>();

  constructor(timing: TaskTiming, work: TaskWork, observer: TaskObserver) {
    this.#timing = timing;
    this.#work = work;
    this.#observer = observer;
    this.#schedule(0);
  }

  /** Moves the next run to `quietMs` after the last call. A run in progress does not count: it may have read too early. */
  wake(quietMs: number): void {
    this.#wakes = withRequest(this.#wakes, quietMs, performance.now());
    if (this.#running === undefined) this.#schedule(this.#wakes.due);
  }

  /** Waits for the run in progress. */
  readonly stop = async (): Promise<void> => {
    this.#stop.abort();
    clearTimeout(this.#timer);
    await this.#running;
  };

  #schedule(at: number): void {
    clearTimeout(this.#timer);
    if (at === Infinity || this.#stop.signal.aborted) return;
    const start = (): void => {
      this.#running = this.#run().then((next) => {
        this.#running = undefined;
        this.#schedule(this.#wakes?.due ?? next);
      });
    };
    this.#timer = setTimeout(start, Math.max(0, at - performance.now()));
  }

  /** Returns the time of the next run. */
  async #run(): Promise<number> {
    const { everyMs = Infinity, restFactor = 0, longestRestMs = Infinity } = this.#timing;
    const { signal } = this.#stop;
    const [start, earlier] = [performance.now(), this.#itemRetries];
    this.#wakes = undefined;
    this.#itemRetries = new Map();
    const attempt: TaskRun["attempt"] = async (item, work) => {
      let retry = earlier.get(item);
      if (!signal.aborted && (retry?.at ?? 0) <= performance.now()) retry = await this.#try(work, retry, item);
      if (retry !== undefined) this.#itemRetries.set(item, retry);
    };
    this.#retry = await this.#try(() => this.#work({ signal, attempt }), this.#retry);
    if (this.#retry !== undefined) return this.#retry.at;
    if (this.#itemRetries.size === 0) this.#observer.succeeded();
    const end = performance.now();
    const restMs = Math.min(restFactor * (end - start), longestRestMs);
    return end + Math.max(everyMs, restMs);
  }

  async #try(work: () => Promise<void>, last: Retry | undefined, item?: string): Promise<Retry | undefined> {
    try {
      await work();
      return undefined;
    } catch (error) {
      if (!this.#stop.signal.aborted) this.#observer.failed(error, item);
      const [first, longest] = this.#timing.retryMs;
      const pauseMs = last === undefined ? first : Math.min(2 * last.pauseMs, longest);
      return { at: performance.now() + pauseMs, pauseMs };
    }
  }
}
