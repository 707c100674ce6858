/** Version 0.1 kept open transactions in the lock table. They are read from it once, to be recovered. */
import type { LockRequest } from "../../contract/activities/transaction.ts";

export interface LegacyCommit {
  readonly device: string;
  readonly section: string;
  readonly persistId: string;
}

/** A transaction whose workflow closed while it held locks. */
export interface LegacyOrphan {
  readonly transaction: string;
  readonly keys: readonly string[];
}

export interface LegacyFields {
  readonly unsettled: readonly LegacyOrphan[];
  readonly prepared: readonly { readonly transaction: string; readonly prepared: LegacyCommit }[];
}

export type LegacyEvent =
  | { readonly kind: "prepared"; readonly transaction: string; readonly prepared: LegacyCommit }
  /** All of them are in the transaction journal now. */
  | { readonly kind: "migrated" };

interface Entry {
  readonly request: LockRequest;
  readonly token: number | undefined;
  readonly inherited?: readonly LegacyOrphan[];
}

export interface LegacyTransaction {
  readonly transaction: string;
  /** Oldest first. */
  readonly commits: readonly LegacyCommit[];
}

export function applyLegacyEvent(
  { unsettled, prepared }: LegacyFields,
  event: LegacyEvent | { readonly kind: "release" | "reap"; readonly entry: Entry },
): LegacyFields {
  if (event.kind === "migrated") return { unsettled: [], prepared: [] };
  if (event.kind === "prepared")
    return { unsettled, prepared: [...prepared, { transaction: event.transaction, prepared: event.prepared }] };
  const { request, token, inherited = [] } = event.entry;
  if (token === undefined || prepared.length === 0) return { unsettled, prepared };
  const { transaction, keys } = request;
  const own = transaction === undefined ? inherited : [...inherited, { transaction, keys }];
  if (event.kind === "reap") return { unsettled: [...unsettled, ...own], prepared };
  // A holder resolved the orphans on its keys before it released them.
  const overlapping = unsettled.filter((orphan) => orphan.keys.some((key) => keys.includes(key)));
  const resolved = new Set([...own, ...overlapping].map((each) => each.transaction));
  const isOpen = (each: { readonly transaction: string }): boolean => !resolved.has(each.transaction);
  return { unsettled: unsettled.filter(isOpen), prepared: prepared.filter(isOpen) };
}

export function legacyTransactions({
  entries,
  prepared,
}: LegacyFields & { readonly entries: readonly Entry[] }): readonly LegacyTransaction[] {
  const locking = entries.flatMap(({ request }) => (request.plan === undefined ? (request.transaction ?? []) : []));
  return [...new Set([...locking, ...prepared.map((each) => each.transaction)])].map((transaction) => ({
    transaction,
    commits: prepared.filter((each) => each.transaction === transaction).map((each) => each.prepared),
  }));
}
