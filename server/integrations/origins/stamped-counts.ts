/** Makes expensive counts one after the other, and keeps each result, or its failure, until its stamp changes. */

export interface Countable<T> {
  readonly key: string;
  /** Changes with everything that the count reads. */
  readonly stamp: () => Promise<string>;
  readonly count: () => Promise<T | undefined>;
  readonly report: (cause: unknown) => void;
}

interface Kept<T> {
  /** At which it was last found valid. */
  readonly revision: number;
  readonly stamp: string;
  /** Undefined if the count failed. */
  readonly value: T | undefined;
}

export class StampedCounts<T> {
  readonly #isCurrent: (revision: number) => Promise<boolean>;
  readonly #kept = new Map<string, Kept<T>>();
  #last: Promise<void> = Promise.resolve();

  constructor(isCurrent: (revision: number) => Promise<boolean>) {
    this.#isCurrent = isCurrent;
  }

  /** Starts after the earlier passes, and stops when the revision is no longer current. It never fails. */
  pass(all: readonly Countable<T>[], revision: number): Promise<void> {
    this.#last = this.#last.then(() => this.#run(all, revision));
    return this.#last;
  }

  get(key: string, revision: number): T | undefined {
    const kept = this.#kept.get(key);
    return kept?.revision === revision ? kept.value : undefined;
  }

  idle(): Promise<void> {
    return this.#last;
  }

  async #run(all: readonly Countable<T>[], revision: number): Promise<void> {
    for (const each of all) {
      if (this.#kept.get(each.key)?.revision === revision) continue;
      try {
        if (!(await this.#isCurrent(revision))) return;
        await this.#refresh(each, revision);
      } catch (cause) {
        each.report(cause);
      }
    }
  }

  async #refresh(countable: Countable<T>, revision: number): Promise<void> {
    const { key } = countable;
    const last = this.#kept.get(key);
    const stamp = await countable.stamp();
    const value = last?.stamp === stamp ? last.value : await countOrReport(countable);
    // A count reads the present state, which may have changed meanwhile.
    if (await this.#isCurrent(revision)) this.#kept.set(key, { revision, stamp, value });
  }
}

async function countOrReport<T>({ count, report }: Countable<T>): Promise<T | undefined> {
  try {
    return await count();
  } catch (cause) {
    report(cause);
    return undefined;
  }
}
