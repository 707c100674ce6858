/** Stops a run of tests at the time in TENURE_STOP_AT. */
import type { TestModule, TestSpecification, Vitest } from "vitest/node";

export class TimeLimit {
  readonly #vitest: Vitest;
  /** The files that have not ended. */
  readonly #open: Set<TestSpecification>;
  /** Those that were open when the time was up. */
  stopped: ReadonlySet<string> | undefined;

  constructor(vitest: Vitest, specifications: readonly TestSpecification[]) {
    this.#vitest = vitest;
    this.#open = new Set(specifications);
    const stopAt = process.env["TENURE_STOP_AT"];
    if (stopAt !== undefined) setInterval(() => this.#stopAfter(Number(stopAt)), 1000).unref();
  }

  noteEnd({ moduleId, project }: TestModule): void {
    for (const each of this.#open) if (each.moduleId === moduleId && each.project === project) this.#open.delete(each);
  }

  /** Vitest lets the running tests and their hooks end, and starts no others. */
  #stopAfter(time: number): void {
    if (Date.now() < time || this.stopped || this.#open.size === 0) return;
    this.stopped = new Set(this.#open.values().map(({ moduleId }) => moduleId));
    void this.#vitest.cancelCurrentRun("keyboard-input");
  }
}
