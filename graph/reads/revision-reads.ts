import type { RevisionEntry } from "../journal/record.ts";
import type { ResultRow } from "../database/ladybug.ts";
import * as statements from "../statements/reads.ts";
import { StoreError } from "../store-error.ts";
import type { Reader, Recorded } from "./reader.ts";
import { keyRange } from "./row-reader.ts";
import { type ClockHistory, type ClockJump, isSetting } from "../clock/jumps.ts";
import { type RevisionAtTime, revisionAtTime } from "../clock/revision-at.ts";
import { type Moment, isAfter } from "../plans/plan-view.ts";

export type RevisionView = RevisionEntry & Recorded & { readonly record: number };

/** At a revision, or now when none is named. */
export interface AtRevision {
  readonly revision?: number | undefined;
}

/** The oldest revision that can still be told, once older ones were pruned, and when it was made (ISO 8601, UTC). */
export interface PrunedAt {
  readonly revision: number;
  readonly time: string;
}

/** When: which revisions there are, and which can still be told. */
export interface RevisionReads {
  currentRevision(): Promise<number>;
  /** Who, when and why. Undefined for a number that is none, and for one whose row was pruned. */
  revision(number: number): Promise<RevisionView | undefined>;
  /** Newest first, down to the pruned one. Errors: `pruned` when the whole range is older than that. */
  revisions(range?: {
    readonly from?: number;
    readonly to?: number;
    readonly limit?: number;
  }): Promise<readonly RevisionView[]>;
  /** Newest revision at or before an instant; 0 when there was none. Errors: `pruned`. */
  revisionAt(time: Date): Promise<number>;
  /** The jump of the clock that puts that answer in doubt. */
  doubtAt(time: Date): Promise<ClockJump | undefined>;
  /** Newest revision at a place in the journal; 0 when there was none. Errors: `pruned`. */
  revisionBefore(moment: Moment): Promise<number>;
  /** Undefined while nothing was pruned. */
  prunedAt(): Promise<PrunedAt | undefined>;
}

/** What the other rooms need of this one. */
export interface Timeline {
  readonly reads: RevisionReads;
  /**
   * Looks at a revision, the newest where none is named. Errors: `pruned` for one that can no longer be told, also when
   * that came to be while it was looked at; `unknown-revision` for one to come.
   */
  readonly lookAt: <T>(at: AtRevision | undefined, look: (revision: number) => Promise<T>) => Promise<T>;
}

const MAX_REVISIONS = 1000;

/** Refuses what lies before the oldest revision that can still be told. */
export function refusePruned(what: string, { revision, time }: PrunedAt): never {
  throw new StoreError("pruned", `cannot show ${what}: history was pruned at revision ${revision} (${time})`, {
    revision,
    time,
  });
}

export function createTimeline({ rows, parse, catalog }: Reader, clock?: () => ClockHistory): Timeline {
  async function prunedAt(): Promise<PrunedAt | undefined> {
    const [row] = await (await catalog()).cached("Meta", "graph", () => rows(statements.META));
    const revision = Number(row?.["pruned"] ?? 0);
    return revision === 0 ? undefined : { revision, time: String(row?.["pruned_time"]) };
  }

  async function currentRevision(): Promise<number> {
    return (await catalog()).revision;
  }

  async function view(row: ResultRow): Promise<RevisionView> {
    const form = await parse<Omit<RevisionEntry, "revision">>(row["form"]);
    return { ...form, revision: Number(row["revision"]), record: Number(row["record"]), time: String(row["time"]) };
  }

  async function revisionOf(at: AtRevision | undefined): Promise<number> {
    const current = await currentRevision();
    const asked = at?.revision;
    if (asked === undefined || asked === current) return current;
    if (asked > current) throw unknownRevision(asked, current);
    const pruned = await prunedAt();
    if (pruned !== undefined && asked < pruned.revision) refusePruned(`revision ${asked}`, pruned);
    return asked;
  }

  async function lookAt<T>(at: AtRevision | undefined, look: (revision: number) => Promise<T>): Promise<T> {
    const revision = await revisionOf(at);
    const found = await look(revision);
    // Several statements make one answer, and a prune may have come between two of them.
    if (at?.revision !== undefined) await revisionOf({ revision });
    return found;
  }

  /** Undefined if the clock was never set. */
  async function acrossJumps(time: Date): Promise<RevisionAtTime | undefined> {
    const history = clock?.();
    if (history?.jumps.some(isSetting) !== true) return undefined;
    const found = await rows(statements.REVISION_TIMES, { from: (await prunedAt())?.revision ?? 0 });
    const revisions = found.map((row) => ({
      revision: Number(row["revision"]),
      record: Number(row["record"]),
      time: Date.parse(String(row["time"])),
    }));
    return revisionAtTime(revisions, time.getTime(), history);
  }

  async function unlessPruned(revision: number, instant: string): Promise<number> {
    const pruned = await prunedAt();
    if (pruned !== undefined && revision < pruned.revision) refusePruned(`the state at ${instant}`, pruned);
    return revision;
  }

  const reads: RevisionReads = {
    currentRevision,
    prunedAt,
    async revision(number) {
      const [row] = await rows(statements.REVISION, { id: number });
      return row === undefined ? undefined : view(row);
    },
    async revisions(range = {}) {
      const pruned = await prunedAt();
      const to = range.to ?? Number.MAX_SAFE_INTEGER;
      if (pruned !== undefined && to < pruned.revision) refusePruned(`revisions up to ${to}`, pruned);
      // Single older rows stay where something kept names them; a list of those alone would look whole.
      const from = Math.max(range.from ?? 0, pruned?.revision ?? 0);
      const limit = Math.min(range.limit ?? MAX_REVISIONS, MAX_REVISIONS);
      const newest = Math.min(to, await currentRevision());
      const ids = keyRange(Math.max(from, newest - limit + 1), newest);
      return ids.length === 0 ? [] : Promise.all((await rows(statements.REVISIONS, { ids })).map(view));
    },
    async revisionAt(time) {
      const instant = time.toISOString();
      const found = (await acrossJumps(time)) ?? (await rows(statements.REVISION_AT_TIME, { time: instant }))[0];
      return unlessPruned(Number(found?.revision ?? 0), instant);
    },
    doubtAt: async (time) => (await acrossJumps(time))?.doubt,
    async revisionBefore(moment) {
      // A binary search, from one below the oldest revision that is kept.
      let low = ((await prunedAt())?.revision ?? 1) - 1;
      let high = await currentRevision();
      while (low < high) {
        const middle = Math.ceil((low + high) / 2);
        const made = await reads.revision(middle);
        if (made !== undefined && isAfter(made, moment)) high = middle - 1;
        else low = middle;
      }
      return unlessPruned(low, moment.time);
    },
  };
  return { reads, lookAt };
}

export function unknownRevision(asked: number, current: number): StoreError {
  return new StoreError("unknown-revision", `there is no revision ${asked}; the newest is ${current}`, {
    revision: asked,
  });
}
