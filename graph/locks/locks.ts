import { join } from "node:path";
import type { LockRequest } from "../../contract/activities/transaction.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FoldedLog, openFoldedLog } from "../disk/folded-log.ts";
import {
  EMPTY_LOCKS,
  type LockEntry,
  type LockEvent,
  type LockTable,
  applyLockEvent,
  findEntry,
  holdsKey,
} from "./lock-table.ts";
import { type LegacyTransaction, legacyTransactions } from "../transactions/legacy-locks.ts";

export type LockAnswer =
  | { readonly kind: "granted"; readonly token: number }
  /** `behind`: the entries that must end first. */
  | { readonly kind: "waiting"; readonly behind: readonly LockEntry[] };

/** The lock table, in its own log beside the journal. Each change is durable before the call returns. */
export interface Locks {
  /** Idempotent: a `request` id has one place in the queue and one token. */
  request(request: LockRequest): Promise<LockAnswer>;
  /** Frees the keys. Repeats, and a token that is no longer the holder's, do nothing. */
  release(request: { readonly request: string; readonly token?: number | undefined }): Promise<void>;
  releaseKeys(request: string, keys: readonly string[]): Promise<void>;
  /** Frees the keys of a holder or waiter whose workflow is closed. */
  reap(request: string): Promise<void>;
  holds(token: number, key: string): boolean;
  list(): { readonly holders: readonly LockEntry[]; readonly waiters: readonly LockEntry[] };
  /** Passes each transaction that version 0.1 left open to `adopt`, then forgets their persist ids. */
  migrate(adopt: (transaction: LegacyTransaction) => Promise<void>): Promise<void>;
  close(): Promise<void>;
}

/** Needs: the caller holds the data directory. Error: `journal-broken` for a damaged line. */
export async function openLocks(options: {
  readonly folder: string;
  readonly files: FileOperations;
  readonly clock: () => Date;
  readonly confirm?: () => Promise<void>;
  /** The log is compacted after this many bytes of events. Default: 4 MiB. */
  readonly compactBytes?: number;
}): Promise<Locks> {
  const path = join(options.folder, "locks.jsonl");
  const log = await openFoldedLog({ ...options, path, name: "lock table", empty: EMPTY_LOCKS, apply: applyLockEvent });
  return createLocks(log, options.clock);
}

export function createLocks(log: FoldedLog<LockTable, LockEvent>, clock: () => Date): Locks {
  const time = (): string => clock().toISOString();
  return {
    request: async (request) =>
      answer(await log.record(() => ({ kind: "request", request, time: time() })), request.request),
    async release({ request, token }) {
      await log.record((table) =>
        token === undefined || findEntry(table, request)?.token === token
          ? { kind: "release", request, time: time() }
          : undefined,
      );
    },
    async releaseKeys(request, keys) {
      await log.record(() => ({ kind: "release-keys", request, keys, time: time() }));
    },
    async reap(request) {
      await log.record(() => ({ kind: "reap", request, time: time() }));
    },
    holds: (token, key) => holdsKey(log.table, token, key),
    list: () => ({
      holders: log.table.entries.filter((entry) => entry.token !== undefined),
      waiters: log.table.entries.filter((entry) => entry.token === undefined),
    }),
    async migrate(adopt) {
      const open = legacyTransactions(log.table);
      for (const transaction of open) await adopt(transaction);
      if (open.length > 0) await log.record(() => ({ kind: "migrated" }));
    },
    close: () => log.close(),
  };
}

function answer(table: LockTable, request: string): LockAnswer {
  const entry = findEntry(table, request);
  if (entry === undefined) throw new Error(`lock request ${request} was not registered`);
  if (entry.token !== undefined) return { kind: "granted", token: entry.token };
  const keys = new Set(entry.request.keys);
  const earlier = table.entries.slice(0, table.entries.indexOf(entry));
  return { kind: "waiting", behind: earlier.filter((other) => other.request.keys.some((key) => keys.has(key))) };
}
