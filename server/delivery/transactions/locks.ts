/** Locks and decisions. For an open transaction, none of them waits for the graph database. */
import type {
  DecideRequest,
  ListedLockRequest,
  LockActivities,
  LockGrant,
  LockRequest,
} from "../../../contract/activities/transaction.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { DecisionValue } from "../../../contract/transaction-record.ts";
import type { LockEntry } from "../../../graph/locks/lock-table.ts";
import type { GraphStore } from "../../../graph/store.ts";
import {
  isConfirmable,
  isRecoverable,
  isTouched,
  quarantineMessage,
} from "../../inventory/transactions/device-progress.ts";
import { type LossStore, requireJournalled } from "../losses/workflow-ahead.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { participantOf } from "./open-transaction.ts";
import { type ListStore, loadList } from "../../../graph/documents/stored-list.ts";
import { POLL_MS, type StepRuntime } from "../../base/step-runtime.ts";
import { revisionLocks } from "./revision-locks.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import type { LockAnswer } from "../../../graph/locks/locks.ts";

type LockStore = Pick<GraphStore, "locks" | "transactions" | "decide"> & ListStore & LossStore;

export interface LockOptions {
  readonly store: LockStore;
  /** Is the workflow closed (or unknown)? Only then may its lock be taken away. */
  readonly isClosed: (workflowId: string) => Promise<boolean>;
  /** Refuses the read of a device (id) before it takes the lock, and while it waits for it. */
  readonly admitRead?: (device: string) => Promise<void>;
  /** How often a waiter checks that the workflows ahead of it still run. Default: 60 s. */
  readonly reapEveryMs?: number;
}

const REAP_EVERY_MS = 60_000;

export function lockSteps(options: LockOptions, runtime: StepRuntime): LockActivities {
  const { store, reapEveryMs = REAP_EVERY_MS } = options;
  return {
    async tryLocks(listed) {
      const request = await withAllKeys(store, listed);
      const answer = await requestLocks(options, request);
      if (answer.kind !== "granted") return undefined;
      refuseUnstable(store, request);
      return { token: answer.token };
    },

    async acquireLocks(listed): Promise<LockGrant> {
      const request = await withAllKeys(store, listed);
      let nextReap = performance.now() + reapEveryMs;
      for (;;) {
        const answer = await requestLocks(options, request);
        if (answer.kind === "granted") {
          refuseUnstable(store, request);
          return { token: answer.token };
        }
        if (performance.now() >= nextReap) {
          nextReap = performance.now() + reapEveryMs;
          await reapClosed(options, answer.behind);
        }
        runtime.heartbeat({ waitingBehind: answer.behind.map((each) => each.request.request).slice(0, 5) });
        await runtime.sleep(POLL_MS);
      }
    },

    releaseLocks: ({ request, token }) => store.locks.release({ request, token: token === 0 ? undefined : token }),

    decide: (request) => decide(store, request),

    async decideTransaction({ written, ...request }) {
      if (written !== undefined) await requireJournalled(store, request.transaction, { written });
      const decision = await decide(store, request);
      const touched = Object.values(store.transactions.get(request.transaction).devices)
        .filter((each) => isTouched(each) && isRecoverable(each))
        .sort((a, b) => (a.sentAt ?? 0) - (b.sentAt ?? 0));
      return { decision, touched: touched.map(participantOf) };
    },
  };
}

async function requestLocks({ store, admitRead }: LockOptions, request: LockRequest): Promise<LockAnswer> {
  if (request.reads !== undefined) await admitRead?.(request.reads);
  return store.locks.request(request);
}

/** Workflows name devices and the revision body by digest, because thousands of keys do not fit into a Temporal payload. */
async function withAllKeys(store: ListStore, listed: ListedLockRequest): Promise<LockRequest> {
  const { devices = [], body, ...request } = listed;
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const ofDevices = (await loadList(store, devices)).map((device) => `device/${device}`);
  const ofBody = body === undefined ? [] : revisionLocks(await sharedDocument<RevisionBody>(read, body));
  return { ...request, keys: [...new Set([...ofDevices, ...request.keys, ...ofBody])] };
}

async function decide(store: LockStore, asked: DecideRequest): Promise<DecisionValue> {
  const devices = Object.values(store.transactions.find(asked.transaction)?.devices ?? {});
  const request: DecideRequest = devices.every(isConfirmable) ? asked : { ...asked, value: "abort" };
  const open = await store.transactions.decide(request);
  if (open !== undefined) return open;
  // A cancel may come before the transaction begins, or while it does.
  const value = await store.decide(request);
  return (await store.transactions.decide({ ...request, value })) ?? value;
}

/** The locks of an open transaction are left to its recovery. */
async function reapClosed({ store, isClosed }: LockOptions, entries: readonly LockEntry[]): Promise<void> {
  for (const { request } of entries) {
    const record = request.transaction === undefined ? undefined : store.transactions.find(request.transaction);
    if (record !== undefined && record.concluded !== true) continue;
    if (await isClosed(request.workflowId)) await store.locks.reap(request.request);
  }
}

/** A device that may still roll back or be compensated would show a configuration that does not last. */
function refuseUnstable({ transactions }: LockStore, { reads }: LockRequest): void {
  const open = reads === undefined ? undefined : transactions.unresolved(reads);
  if (open === undefined || open.progress.blocked === "conflict") return;
  throw new RefusedError(quarantineMessage(open.record, open.progress), [], FailureType.failedPrecondition);
}
