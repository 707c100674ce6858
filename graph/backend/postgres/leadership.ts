/** The leader row. The epoch alone makes writes safe; the lease, by the database's clock, only says when to take over. */
import { randomUUID } from "node:crypto";
import type { QueryResultRow } from "pg";
import { errorMessage } from "../../../runtime/error-message.ts";
import { StoreError } from "../../store-error.ts";
import type { Leader } from "../backend.ts";
import { holderName } from "../directory-backend.ts";
import { type Database, type Lane, isUnanswered, sqlStateOf } from "./database.ts";
import { UNDEFINED_TABLE } from "./tables.ts";
import type { Log, WriteCount } from "./write-counts.ts";

export const DEFAULT_LEASE_MS = 10_000;
const RENEWALS_A_LEASE = 5;
const QUERY_CANCELED = "57014";

/** See `Claim`. */
export interface Leadership {
  readonly epoch: number;
  readonly lost: Promise<StoreError>;
  readonly isHeld: () => boolean;
  /**
   * Runs `steps`, common table expressions that must each depend on `EXISTS (SELECT FROM leader)`, and returns the
   * columns of `result`. Their parameters start at $3.
   */
  readonly write: <Row extends QueryResultRow>(
    lane: Lane,
    statement: Write,
    values: readonly unknown[],
  ) => Promise<Row>;
  /** Ends the leadership, and returns the reason. */
  readonly end: (reason: StoreError) => StoreError;
  readonly renew: () => Promise<void>;
  readonly confirm: () => Promise<void>;
  readonly announce: (address: string) => Promise<void>;
  readonly release: () => Promise<void>;
}

export interface Write {
  readonly steps: string;
  readonly result?: string;
  /** The log for which it counts as a write. */
  readonly log?: Log | undefined;
}

interface Candidate {
  readonly identity: string;
  /** An epoch whose holder is known to have ended. */
  readonly epoch?: number | undefined;
  readonly leaseMs?: number | undefined;
  readonly onWrite?: ((count: WriteCount) => Promise<void>) | undefined;
}

/** Undefined if no lease is running, also in a database that Tenure has not used yet. */
export async function readLeader(database: Database): Promise<Leader | undefined> {
  try {
    const [row] = await database.query<{ epoch: string; holder: string; since: Date; address: string | null }>(
      "lease",
      "SELECT epoch, holder, since, address FROM tenure_leader WHERE expires > clock_timestamp()",
    );
    if (row === undefined) return undefined;
    return {
      epoch: Number(row.epoch),
      holder: row.holder,
      since: row.since.toISOString(),
      address: row.address ?? undefined,
    };
  } catch (error) {
    if (sqlStateOf(error) === UNDEFINED_TABLE) return undefined;
    throw error;
  }
}

/** Waits for the old leader's running writes, so every later read sees all that it acknowledged. */
export async function tryLead(database: Database, candidate: Candidate): Promise<Leadership | undefined> {
  const { identity, epoch = -1, leaseMs = DEFAULT_LEASE_MS } = candidate;
  try {
    const [row] = await database.query<{ epoch: string }>(
      "lease",
      `UPDATE tenure_leader SET epoch = epoch + 1, holder = $3, address = NULL, since = clock_timestamp(),
         expires = clock_timestamp() + $4 * interval '1 millisecond'
       WHERE identity = $1 AND (expires <= clock_timestamp() OR epoch = $2) RETURNING epoch`,
      [identity, epoch, holderName(), leaseMs],
    );
    return row && leadershipOf(database, { ...candidate, epoch: Number(row.epoch), leaseMs });
  } catch (error) {
    if (sqlStateOf(error) !== QUERY_CANCELED) throw error;
    await endStuckWriters(database);
    return undefined;
  }
}

/** A connection that was cut between a statement and its commit keeps the row locked until TCP gives up. */
async function endStuckWriters(database: Database): Promise<void> {
  await database.query(
    "lease",
    `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
     WHERE datname = current_database() AND usename = current_user AND application_name = 'tenure'
       AND xact_start < clock_timestamp() - interval '4 seconds'
       AND pid IN (SELECT pid FROM pg_locks WHERE relation = 'tenure_leader'::regclass AND mode <> 'AccessShareLock')`,
  );
}

function leadershipOf(database: Database, winner: Candidate & { epoch: number; leaseMs: number }): Leadership {
  const { identity, epoch, leaseMs, onWrite } = winner;
  const term = randomUUID();
  const counts = new Map<Log, number>();
  // In a database that went back in time, no statement of this leader has an effect.
  const OURS = `identity = ($1::text[])[1] AND epoch = $2
    AND ($1::text[])[2]::bigint <= (SELECT coalesce(sum(writes), 0) FROM tenure_writes WHERE term = '${term}')`;
  const ours = (): readonly unknown[] => [[identity, [...counts.values()].reduce((sum, each) => sum + each, 0)], epoch];
  let ended: StoreError | undefined;
  let reportLoss: (reason: StoreError) => void = () => undefined;
  const lost = new Promise<StoreError>((resolve) => (reportLoss = resolve));
  let renewed = performance.now();
  let timer = schedule();
  let lastConfirm = Promise.resolve();
  let nextConfirm: Promise<void> | undefined;

  function end(reason: StoreError): StoreError {
    if (ended !== undefined) return reason;
    ended = reason;
    clearTimeout(timer);
    database.disconnect();
    reportLoss(reason);
    return reason;
  }

  async function asLeader<Row extends QueryResultRow>(
    lane: Lane,
    text: string,
    values: readonly unknown[] = [],
  ): Promise<Row> {
    if (ended !== undefined) throw ended;
    const [row] = await database.query<Row>(lane, text, [...ours(), ...values]);
    if (row !== undefined) return row;
    throw end(
      new StoreError(
        "not-leader",
        `this server no longer leads: another has taken over ${database.description}, or it has lost data`,
      ),
    );
  }

  async function renew(): Promise<void> {
    const sent = performance.now();
    const extend = "expires = clock_timestamp() + $3 * interval '1 millisecond'";
    await asLeader("lease", `UPDATE tenure_leader SET ${extend} WHERE ${OURS} RETURNING 1`, [leaseMs]);
    renewed = sent;
  }

  /** Callers share the next statement, so that no number of them delays a renewal. */
  function confirm(): Promise<void> {
    if (nextConfirm !== undefined) return nextConfirm;
    nextConfirm = lastConfirm.then(async () => {
      nextConfirm = undefined;
      await asLeader("lease", `SELECT 1 FROM tenure_leader WHERE ${OURS}`);
    });
    lastConfirm = nextConfirm.catch(() => undefined);
    return nextConfirm;
  }

  function schedule(): NodeJS.Timeout {
    return setTimeout(() => void keepLease(), leaseMs / RENEWALS_A_LEASE).unref();
  }

  async function keepLease(): Promise<void> {
    try {
      await renew();
    } catch (error) {
      if (performance.now() - renewed >= leaseMs)
        end(new StoreError("database-unavailable", `the lease ran out, because ${errorMessage(error)}`));
    }
    if (ended === undefined) timer = schedule();
  }

  let released: Promise<unknown> | undefined;
  return {
    epoch,
    lost,
    isHeld: () => ended === undefined,
    async write<Row extends QueryResultRow>(
      lane: Lane,
      { steps, result = "1", log }: Write,
      values: readonly unknown[],
    ) {
      const leader = `leader AS MATERIALIZED (SELECT FROM tenure_leader WHERE ${OURS} FOR KEY SHARE)`;
      try {
        if (log === undefined)
          return await asLeader<Row>(lane, `WITH ${leader}, ${steps} SELECT ${result} FROM leader`, values);
        const row = await asLeader<Row & { writes: number }>(
          lane,
          `WITH ${leader}, ${steps}, counted AS (
             INSERT INTO tenure_writes AS old SELECT '${term}', '${log}', $2, 1 FROM leader
             ON CONFLICT (term, log) DO UPDATE SET writes = old.writes + 1 RETURNING writes::float8)
           SELECT ${result}, writes FROM counted`,
          values,
        );
        const writes = Math.max(row.writes, counts.get(log) ?? 0);
        counts.set(log, writes);
        await onWrite?.({ term, log, writes });
        return row;
      } catch (error) {
        if (!isUnanswered(error)) throw error;
        // This process cannot know what is stored. The next leader reads it, once a new epoch has fenced the write.
        throw end(
          new StoreError("database-unavailable", `${errorMessage(error)}; the last write may have been stored`),
        );
      }
    },
    end,
    renew,
    confirm,
    async announce(address) {
      await asLeader("lease", `UPDATE tenure_leader SET address = $3 WHERE ${OURS} RETURNING 1`, [address]);
    },
    async release() {
      ended ??= new StoreError("not-leader", "this server no longer leads: it is stopping");
      clearTimeout(timer);
      // A new epoch, so that a write or renewal that is still on its way fails.
      const giveUp = `UPDATE tenure_leader SET epoch = epoch + 1, expires = '-infinity' WHERE ${OURS}`;
      await (released ??= database.query("lease", giveUp, ours()).catch(() => undefined));
    },
  };
}
