/**
 * The database counts each leader's writes to each log. A count never falls, also when a log is compacted or pruned, so
 * one that is lower than a server has seen proves that the database went back in time.
 */
import type { Database } from "./database.ts";

export const LOG_NAMES = {
  journal: "the journal",
  transactions: "the transaction journal",
  locks: "the lock table",
  users: "the user directory",
  audit: "the audit log",
  losses: "the log of data losses",
  other: "watches, sources, webhook positions or other files",
} as const;
export type Log = keyof typeof LOG_NAMES;

export interface WriteCount {
  /** Random, because an epoch repeats in a database that went back. */
  readonly term: string;
  readonly log: Log;
  readonly writes: number;
}

/**
 * Undefined where a lost write is no loss of data. A document or a reading of the clock matters only through a later
 * record, and the next drift check finds rejected logins and read times again.
 */
export function logOf(name: string): Log | undefined {
  if (/^(documents|secrets|access\/(checks-recorded|clock|credentials|read-times))\b/u.test(name)) return undefined;
  const match = /^(?:locks|access)\/(transactions|losses|users|audit)\b|^(journal|locks)\b/u.exec(name);
  return (match?.[1] ?? match?.[2] ?? "other") as Log;
}

/** The counts of these terms, the newest of each log, and all of the log of losses. Oldest first. */
export function readWriteCounts(database: Database, terms: readonly string[]): Promise<readonly WriteCount[]> {
  return database.query<WriteCount>(
    "lease",
    `SELECT term, log, writes::float8 FROM tenure_writes
     WHERE term = ANY ($1::text[]) OR log = 'losses' OR (log, epoch) IN (SELECT log, max(epoch) FROM tenure_writes GROUP BY log)
     ORDER BY epoch, log`,
    [terms],
  );
}

/** Keeps what a later comparison needs. */
export function newestCounts(counts: readonly WriteCount[]): readonly WriteCount[] {
  return [...new Map(counts.map((each) => [each.log === "losses" ? each.term : each.log, each])).values()];
}

export function logsBehind(seen: readonly WriteCount[], stored: readonly WriteCount[]): readonly Log[] {
  const isKept = ({ term, log, writes }: WriteCount): boolean =>
    stored.some((each) => each.term === term && each.log === log && each.writes >= writes);
  return [...new Set(seen.filter((each) => !isKept(each)).map(({ log }) => log))];
}

/** A loss that was recorded after `seen` covers whatever of `seen` is missing. */
export function hasLaterLoss(seen: readonly WriteCount[], stored: readonly WriteCount[]): boolean {
  return logsBehind(stored, seen).includes("losses");
}
