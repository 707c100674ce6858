/** Group commit: small writes that wait for the writer together share one fsync and one database transaction. */
import type { Mutex } from "../mutex.ts";
import { CHAIN_START, sealRecord } from "./record-line.ts";
import type { JournalEntry } from "./record.ts";

/** Checks a write and returns its entry; undefined if there is nothing to write. */
export type Prepare = () => Prepared;
type Prepared = Promise<JournalEntry | undefined>;

const MAX_GROUP = 500;

interface Group {
  readonly members: Map<string, Prepare>;
  readonly results: Promise<ReadonlyMap<string, Prepared>>;
}

export class GroupCommit {
  readonly #writing: Mutex["run"];
  readonly #commit: (entries: readonly JournalEntry[]) => Promise<unknown>;
  #open: Group | undefined;

  constructor(writing: Mutex["run"], commit: (entries: readonly JournalEntry[]) => Promise<unknown>) {
    this.#writing = writing;
    this.#commit = commit;
  }

  /**
   * Resolves when the entry is durable; to false if there was none. `row` names all that `prepare` reads and another
   * grouped write could change: two writes of one row never share a group.
   */
  async write(row: string, prepare: Prepare): Promise<boolean> {
    const open = this.#open;
    const group = open === undefined || open.members.has(row) || open.members.size >= MAX_GROUP ? this.#start() : open;
    group.members.set(row, prepare);
    return (await (await group.results).get(row)) !== undefined;
  }

  /** Call when any other write is queued, so that no later write overtakes it. */
  close(): void {
    this.#open = undefined;
  }

  #start(): Group {
    const members = new Map<string, Prepare>();
    const closeOwn = (): void => {
      if (this.#open?.members === members) this.close();
    };
    const results = this.#writing(() => {
      closeOwn();
      return this.#run(members);
    }).finally(closeOwn);
    return (this.#open = { members, results });
  }

  async #run(members: ReadonlyMap<string, Prepare>): Promise<ReadonlyMap<string, Prepared>> {
    const prepared = new Map([...members].map(([row, prepare]) => [row, checked(prepare)]));
    const entries = (await Promise.allSettled(prepared.values())).flatMap((each) =>
      each.status === "fulfilled" ? (each.value ?? []) : [],
    );
    if (entries.length > 0) await this.#commit(entries);
    return prepared;
  }
}

/** An entry that the journal would refuse fails here, without the rest of its group. */
async function checked(prepare: Prepare): Prepared {
  const entry = await prepare();
  if (entry !== undefined) sealRecord(entry, { ...CHAIN_START, n: Number.MAX_SAFE_INTEGER - 1 }, new Date(0));
  return entry;
}
