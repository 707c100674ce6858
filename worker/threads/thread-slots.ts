/** Places for device threads. A place starts a thread when it has work and no thread. */
import type { ActivityThread, Call } from "./activity-thread.ts";
import { SharedLoss, isLoss } from "./lost-calls.ts";

export type StartThread = () => Promise<ActivityThread>;

export class ThreadSlot {
  readonly #start: StartThread;
  #thread: Promise<ActivityThread> | undefined;

  constructor(start: StartThread) {
    this.#start = start;
  }

  thread(): Promise<ActivityThread> {
    this.#thread ??= this.#fill();
    return this.#thread;
  }

  async run(call: Call): Promise<unknown> {
    call.context.cancellationSignal.throwIfAborted();
    const thread = await this.thread();
    return thread.run(call);
  }

  async close(): Promise<void> {
    const thread = await this.#thread;
    await thread?.close();
  }

  #fill(): Promise<ActivityThread> {
    const empty = (): void => {
      this.#thread = undefined;
    };
    const starting = this.#start();
    starting.then((thread) => thread.ended.then(empty), empty);
    return starting;
  }
}

/** A queue whose threads run one call at a time, and exist only while calls wait. */
export class SoloThreads {
  readonly #start: StartThread;
  readonly #waiting: ((slot: ThreadSlot) => Promise<void>)[] = [];
  #free: number;

  constructor(threads: number, start: StartThread) {
    this.#free = threads;
    this.#start = start;
  }

  run(call: Call): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#waiting.push((slot) => slot.run(call).then(resolve, reject));
      if (this.#free > 0) void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    const slot = new ThreadSlot(this.#start);
    this.#free -= 1;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) await next(slot);
    this.#free += 1;
    await slot.close();
  }
}

interface BusyThread {
  readonly slot: ThreadSlot;
  calls: number;
  isShared: boolean;
}

/**
 * For calls with a deadline, which must not wait. Each gets its own thread, or joins the least busy one if there are too many.
 *
 * Example: one of 16 confirms ends its thread. In 4 threads, 12 succeed. The workflow repeats the other 4, which then run alone.
 */
export class UrgentThreads {
  readonly #threads: number;
  readonly #start: StartThread;
  readonly #busy = new Set<BusyThread>();

  constructor(threads: number, start: StartThread) {
    this.#threads = threads;
    this.#start = start;
  }

  async run(call: Call): Promise<unknown> {
    const thread = this.#busy.size < this.#threads ? this.#add() : this.#leastBusy();
    thread.calls += 1;
    thread.isShared ||= thread.calls > 1;
    try {
      return await thread.slot.run(call);
    } catch (error) {
      throw isLoss(error) && thread.isShared ? new SharedLoss(error) : error;
    } finally {
      thread.calls -= 1;
      if (thread.calls === 0) {
        this.#busy.delete(thread);
        await thread.slot.close();
      }
    }
  }

  #add(): BusyThread {
    const thread = { slot: new ThreadSlot(this.#start), calls: 0, isShared: false };
    this.#busy.add(thread);
    return thread;
  }

  #leastBusy(): BusyThread {
    return [...this.#busy].reduce((least, thread) => (thread.calls < least.calls ? thread : least));
  }
}
