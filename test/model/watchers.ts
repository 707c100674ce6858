/** Lets a test run the server's tasks for approved changes, lost workflows and calendars at once, and stop them in between. */
import { setTimeout as pause } from "node:timers/promises";
import type { BackgroundTask } from "../../server/base/background/background-task.ts";
import { Tasks } from "../../server/base/tasks.ts";

/** By task: after a run it does nothing for this many times as long, up to a limit. */
const REST_FACTORS: Readonly<Record<string, number>> = {
  "approved-changes": 4,
  "lost-workflows": 0,
  calendars: 0,
};
const LONGEST_REST_MS = 10_000;

interface Watcher {
  task?: BackgroundTask;
  restsUntil: number;
  onAskedRun?: (() => void) | undefined;
}

export class Watchers {
  /** They then run only in `run`. */
  arePaused = false;
  readonly #watchers = new Map<string, Watcher>();
  readonly #start = Tasks.prototype.start;

  /** For the servers that this process starts until `detach`. */
  attach(): void {
    const start = this.#start;
    const watchers = this.#watchers;
    const arePaused = (): boolean => this.arePaused;
    Tasks.prototype.start = function (name, work, subject) {
      const factor = REST_FACTORS[name];
      if (factor === undefined) return start.call(this, name, work, subject);
      const watcher: Watcher = { restsUntil: 0 };
      const observed: typeof work = async (run) => {
        const { onAskedRun } = watcher;
        if (onAskedRun === undefined && arePaused()) return;
        watcher.onAskedRun = undefined;
        const began = performance.now();
        try {
          await work(run);
        } finally {
          watcher.restsUntil = performance.now() + Math.min(factor * (performance.now() - began), LONGEST_REST_MS);
          onAskedRun?.();
        }
      };
      watcher.task = start.call(this, name, observed, subject);
      watchers.set(name, watcher);
      return watcher.task;
    };
  }

  detach(): void {
    Tasks.prototype.start = this.#start;
  }

  /** One run of each. */
  async run(): Promise<void> {
    for (const watcher of this.#watchers.values()) {
      await pause(Math.max(0, watcher.restsUntil - performance.now()) + 1);
      await new Promise<void>((resolve) => {
        watcher.onAskedRun = resolve;
        watcher.task!.wake(0);
      });
    }
  }
}
