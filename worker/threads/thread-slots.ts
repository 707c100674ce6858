/** Places for device threads. A place starts a thread when it has work and no thread. */
import type { ActivityThread, Call } from "./activity-thread.ts";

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
