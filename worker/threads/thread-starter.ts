/** Starts the device threads of a process, all with the same keys and the same code, and ends them with it. */
import type { Logger } from "pino";
import { errorMessage } from "../../runtime/error-message.ts";
import { ActivityThread, type Owner, type ThreadSettings } from "./activity-thread.ts";

export interface StarterOptions {
  readonly program?: string;
  /** Called if a running worker cannot start a thread. Default: the process ends. */
  readonly giveUp?: (error: Error) => void;
}

export class ThreadStarter {
  readonly #create: () => ActivityThread;
  readonly #logger: Logger;
  readonly #giveUp: (error: Error) => void;
  readonly #running = new Set<ActivityThread>();
  /** That of the first thread. */
  #build: string | undefined;
  #isClosed = false;

  constructor(settings: ThreadSettings, owner: Owner, logger: Logger, options: StarterOptions = {}) {
    const { program = "worker/threads/device-thread", giveUp = endProcess } = options;
    this.#create = () => new ActivityThread(settings, owner, program);
    this.#logger = logger;
    this.#giveUp = giveUp;
  }

  /** Never rejects with `ThreadEnded`, because a failed start is no device's fault. */
  async start(): Promise<ActivityThread> {
    const isLater = this.#build !== undefined;
    try {
      return await this.#startChecked();
    } catch (cause) {
      const error = new Error(`cannot start a device thread: ${errorMessage(cause)}`, { cause });
      if (isLater && !this.#isClosed) this.#giveUp(error);
      throw error;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#running].map((thread) => thread.close()));
  }

  async #startChecked(): Promise<ActivityThread> {
    if (this.#isClosed) throw new Error("the worker is stopping");
    const thread = this.#create();
    this.#running.add(thread);
    void thread.ended.then((reason) => {
      this.#running.delete(thread);
      if (reason.kind !== "closed") this.#logger.error({ err: reason }, "a device thread was lost");
    });
    const build = await thread.build();
    this.#build ??= build;
    if (build === this.#build) return thread;
    await thread.close();
    throw new Error("another build of Tenure was installed while this process was running. Start it again");
  }
}

/** A worker without threads can neither confirm nor undo. After a restart it can. */
function endProcess(error: Error): void {
  process.nextTick(() => {
    throw error;
  });
}
