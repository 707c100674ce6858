/** Starts, watches and ends a thread. Its program offers functions with `serveParent`. */
import { randomUUID } from "node:crypto";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { type ResourceLimits, SHARE_ENV, Worker } from "node:worker_threads";
import { errorCode } from "../durable-folder.ts";
import { errorMessage } from "../error-message.ts";
import { packageRoot } from "../package-root.ts";
import { startWithHeadroom } from "./heap-headroom.ts";
import { type ErrorCodec, type Remote, connect } from "./thread-calls.ts";
import { liveHeap } from "./used-heap.ts";

export interface ThreadOptions {
  /** The program's `workerData`. */
  readonly data?: unknown;
  /** The functions that the program may call. */
  readonly serves?: object;
  readonly errors?: ErrorCodec;
  readonly limits?: ResourceLimits;
  /** The thread is ended if its event loop is blocked for so long. */
  readonly hangMs?: number;
  /** Beyond this size the heap is collected. The thread is ended if that frees too little. */
  readonly heapBytes?: number;
  /** It does not keep the process running. */
  readonly isBackground?: boolean;
}

/** Rejects a call only after its thread has exited, so the call can have no further effect. */
export class ThreadEnded extends Error {
  readonly kind: "memory" | "hang" | "crash" | "closed";

  constructor(kind: ThreadEnded["kind"], what: string, cause?: unknown) {
    super(`the thread ${what}`, { cause });
    this.name = "ThreadEnded";
    this.kind = kind;
  }
}

const PINGS_A_HANG = 12;
const HEAP_CHECK_MS = 200;
/** A fuller heap would be collected again at once. */
const MAX_LIVE_SHARE = 0.8;

export class Thread<Functions> {
  readonly remote: Remote<Functions>;
  readonly ended: Promise<ThreadEnded>;
  readonly #name = randomUUID();
  readonly #worker: Worker;
  #reason: ThreadEnded | undefined;

  /** `program` is a module such as `runtime/schema/compile-worker`. A thread cannot run TypeScript, so it runs the build. */
  constructor(program: string, options: ThreadOptions = {}) {
    const { data, serves = {}, errors, limits, hangMs, heapBytes, isBackground } = options;
    const start = (): Worker =>
      new Worker(resolve(packageRoot, "dist", `${program}.js`), {
        name: this.#name,
        workerData: data,
        env: SHARE_ENV,
        // The optional add-ons of the SSH library do not support threads.
        execArgv: ["--no-addons"],
        resourceLimits: limits,
      });
    this.#worker = heapBytes === undefined ? start() : startWithHeadroom(start);
    const { remote, end } = connect<Functions>(this.#worker, serves, errors);
    this.remote = remote;
    this.#worker.on("error", (error) => (this.#reason ??= reasonOf(error)));
    this.ended = new Promise((settle) => {
      this.#worker.on("exit", (code) => {
        this.#reason ??= new ThreadEnded("crash", `exited with code ${String(code)}`);
        settle(this.#reason);
        end(this.#reason);
      });
    });
    if (hangMs !== undefined) this.#watchHangs(hangMs);
    if (heapBytes !== undefined) void this.#watchHeap(heapBytes);
    if (isBackground === true) this.#worker.unref();
  }

  close(): Promise<void> {
    return this.#end(new ThreadEnded("closed", "was stopped"));
  }

  async #end(reason: ThreadEnded): Promise<void> {
    this.#reason ??= reason;
    await this.#worker.terminate();
  }

  async #watchHeap(heapBytes: number): Promise<void> {
    while (this.#reason === undefined) {
      await setTimeout(HEAP_CHECK_MS, undefined, { ref: false });
      if (process.memoryUsage.rss() <= heapBytes) continue;
      const statistics = await this.#worker.getHeapStatistics().catch(() => undefined);
      const used = statistics?.used_heap_size ?? 0;
      if (used <= heapBytes) continue;
      const live = await liveHeap(this.#name).catch(() => used);
      if (live > MAX_LIVE_SHARE * heapBytes) await this.#end(new ThreadEnded("memory", "ran out of memory"));
    }
  }

  /** Counts unanswered pings instead of time, because a thread is not at fault if the whole process was frozen. */
  #watchHangs(hangMs: number): void {
    const { ping } = this.remote as Remote<{ ping: () => void }>;
    let unanswered = 0;
    const reset = (): void => {
      unanswered = 0;
    };
    const timer = setInterval(() => {
      if (unanswered === PINGS_A_HANG)
        void this.#end(new ThreadEnded("hang", `did not respond for ${String(hangMs / 1000)} s`));
      unanswered += 1;
      ping().then(reset, reset);
    }, hangMs / PINGS_A_HANG).unref();
    this.#worker.on("exit", () => {
      clearInterval(timer);
    });
  }
}

/** Runs one job in a new thread. Settles after the thread has exited and freed its memory. */
export async function inThread<Functions, Result>(
  program: string,
  job: (remote: Remote<Functions>) => Promise<Result>,
  options: ThreadOptions = {},
): Promise<Result> {
  const thread = new Thread<Functions>(program, options);
  try {
    return await job(thread.remote);
  } finally {
    await thread.close();
  }
}

function reasonOf(error: unknown): ThreadEnded {
  if (errorCode(error) === "ERR_WORKER_OUT_OF_MEMORY") return new ThreadEnded("memory", "ran out of memory");
  return new ThreadEnded("crash", `crashed (${errorMessage(error)})`, error);
}
