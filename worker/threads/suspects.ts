/**
 * Decides which devices may share a thread. The loss of a shared thread does not tell which device caused it.
 *
 * Example: a thread is lost while it reads r1 and r2, and both reads are repeated alone. If r2 loses that thread too, it is
 * the culprit, and the first loss no longer counts against r1. If both succeed, the loss stays unexplained: they may be
 * too large only together. After a second such loss both are suspects, and are read alone for a day.
 */
import { getOrCreate } from "../../model/grouped.ts";

/** `step`: of a transaction. Counted apart, so that lost reads do not slow a transaction down. */
export type Work = "read" | "step";

interface Loss extends Record<Work, Set<string>> {
  readonly at: number;
}

const LOSSES_OF_A_SUSPECT = 2;
const REMEMBERED_MS = 24 * 3_600_000;

export class Suspects {
  /** Unexplained losses of shared threads, by their error. */
  readonly #losses = new Map<Error, Loss>();
  /** By device, the activities that lost a thread of their own and have not succeeded since. */
  readonly #culprits = new Map<string, Set<string>>();

  isCulprit(device: string): boolean {
    return this.#culprits.has(device);
  }

  mayShare(device: string, work: Work): boolean {
    this.#forget(({ at }) => performance.now() - at > REMEMBERED_MS);
    const losses = [...this.#losses.values()].filter((loss) => loss[work].has(device));
    return losses.length < LOSSES_OF_A_SUSPECT && !this.isCulprit(device);
  }

  lostShared(device: string, work: Work, error: Error): void {
    const create = (): Loss => ({ at: performance.now(), read: new Set(), step: new Set() });
    getOrCreate(this.#losses, error, create)[work].add(device);
  }

  lostAlone(device: string, activity: string): void {
    getOrCreate(this.#culprits, device, () => new Set()).add(activity);
    this.#forget(({ read, step }) => read.has(device) || step.has(device));
  }

  succeededAlone(device: string, activity: string): void {
    const activities = this.#culprits.get(device);
    activities?.delete(activity);
    if (activities?.size === 0) this.#culprits.delete(device);
  }

  #forget(isOver: (loss: Loss) => boolean): void {
    for (const [error, loss] of this.#losses) if (isOver(loss)) this.#losses.delete(error);
  }
}
