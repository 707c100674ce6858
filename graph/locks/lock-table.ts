/**
 * Locks on devices, service instances and definitions, as a pure fold of events. A request names all its keys and is
 * granted when all are free and no earlier request overlaps, so there is no deadlock or starvation.
 */
import type { LockRequest } from "../../contract/activities/transaction.ts";
import {
  type LegacyEvent,
  type LegacyFields,
  type LegacyOrphan,
  applyLegacyEvent,
} from "../transactions/legacy-locks.ts";

export type LockEvent =
  | { readonly kind: "request"; readonly request: LockRequest; readonly time: string }
  /** `reap`: its workflow closed without a release. */
  | { readonly kind: "release" | "reap"; readonly request: string; readonly time: string }
  /** The holder is finished with some of its keys. */
  | { readonly kind: "release-keys"; readonly request: string; readonly keys: readonly string[]; readonly time: string }
  | LegacyEvent;

export interface LockEntry {
  readonly request: LockRequest;
  readonly since: string;
  /** Set when it is granted; larger for each later grant, over restarts too. */
  readonly token: number | undefined;
  /** Only in tables of version 0.1. */
  readonly inherited?: readonly LegacyOrphan[];
}

export interface LockTable extends LegacyFields {
  /** Holders and waiters, in request order. */
  readonly entries: readonly LockEntry[];
  readonly lastToken: number;
}

export const EMPTY_LOCKS: LockTable = { entries: [], lastToken: 0, unsettled: [], prepared: [] };

/** Returns the same object if the event changes nothing. */
export function applyLockEvent(table: LockTable, event: LockEvent): LockTable {
  if (event.kind === "prepared" || event.kind === "migrated") return { ...table, ...applyLegacyEvent(table, event) };
  if (event.kind === "request") {
    if (findEntry(table, event.request.request) !== undefined) return table;
    const entry: LockEntry = { request: event.request, since: event.time, token: undefined };
    return grantAll({ ...table, entries: [...table.entries, entry] });
  }
  const entry = findEntry(table, event.request);
  if (entry === undefined) return table;
  if (event.kind === "release-keys") return withoutKeys(table, entry, new Set(event.keys));
  return grantAll({
    ...table,
    ...applyLegacyEvent(table, { kind: event.kind, entry }),
    entries: table.entries.filter((other) => other !== entry),
  });
}

export function findEntry(table: LockTable, request: string): LockEntry | undefined {
  return table.entries.find((entry) => entry.request.request === request);
}

/** The fence checks this right before each write. */
export function holdsKey(table: LockTable, token: number, key: string): boolean {
  return table.entries.some((entry) => entry.token === token && entry.request.keys.includes(key));
}

function withoutKeys(table: LockTable, entry: LockEntry, released: ReadonlySet<string>): LockTable {
  const keys = entry.request.keys.filter((key) => !released.has(key));
  if (keys.length === entry.request.keys.length) return table;
  const smaller: LockEntry = { ...entry, request: { ...entry.request, keys } };
  return grantAll({ ...table, entries: table.entries.map((other) => (other === entry ? smaller : other)) });
}

function grantAll(table: LockTable): LockTable {
  const taken = new Set<string>();
  let { lastToken } = table;
  const entries = table.entries.map((entry): LockEntry => {
    const { keys } = entry.request;
    const blocked = keys.some((key) => taken.has(key));
    // A waiter's keys count as taken for everyone behind it: first come, first served.
    for (const key of keys) taken.add(key);
    if (blocked || entry.token !== undefined) return entry;
    lastToken += 1;
    return { ...entry, token: lastToken };
  });
  return { ...table, entries, lastToken };
}
