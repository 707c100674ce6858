/** Activities of a transaction: locks, the decision and device writes. */
import type { DeviceReference } from "../device-reference.ts";
import type { PathDifference, PlanState } from "../plan-state.ts";
import type { TransactionTiming } from "../workflows/transaction.ts";

export interface LockRequest {
  /** Idempotency key of the request; the transaction, import or commit it is for. */
  readonly request: string;
  /** `device/<id>`, `instance/<name>`, `definition/<name>`, `host/<name>`. */
  readonly keys: readonly string[];
  /** Workflow whose end frees the lock when it forgot to. */
  readonly workflowId: string;
  /** Set when the holder is a transaction that may leave devices prepared. */
  readonly transaction: string | undefined;
}
export interface LockGrant {
  readonly token: number;
  /** Transactions that held one of the keys and ended without releasing: settle their devices first. */
  readonly inherited: readonly InheritedTransaction[];
}
export interface InheritedTransaction {
  readonly transaction: string;
  readonly decision: DecisionValue;
  readonly devices: readonly PreparedReference[];
  /** The plan of an all-or-nothing transaction: decided confirm, its revision has to be committed too. */
  readonly plan: InheritedPlan | undefined;
}
export interface InheritedPlan {
  readonly plan: string;
  readonly body: string | undefined;
  readonly author: string;
  readonly cause: "change" | "accept";
}
export interface PreparedReference {
  readonly device: string;
  readonly section: string;
  readonly persistId: string;
}

export type DecisionValue = "confirm" | "abort";
export interface DecideRequest {
  readonly transaction: string;
  readonly value: DecisionValue;
  /** Milliseconds since the epoch; a confirm asked for later is answered abort. */
  readonly deadline: number | undefined;
}

export interface LockActivities {
  /** Waits (heartbeating) until every key is granted together. Idempotent by `request`. */
  acquireLocks(request: LockRequest): Promise<LockGrant>;
  /** Says that all is settled. Token 0 gives up a wait instead: should it have been granted, the next holder settles. */
  releaseLocks(request: { readonly request: string; readonly token: number }): Promise<void>;
  /** Compare-and-set in the journal: the first value stands and is returned. */
  decide(request: DecideRequest): Promise<DecisionValue>;
}

export interface CommitRequest {
  /** Undefined: only what was adopted. */
  readonly body: string | undefined;
  /** Digests of AdoptedDocuments. */
  readonly adopted?: readonly string[];
  readonly key: string;
  readonly actor: string;
  readonly cause: RevisionCause;
}
/** Why a revision exists. */
export type RevisionCause =
  | { readonly kind: "import"; readonly submission: string; readonly observation: string }
  | { readonly kind: "change"; readonly plan: string }
  | { readonly kind: "record"; readonly submission: string }
  | { readonly kind: "accept"; readonly plan: string }
  | { readonly kind: "adopted"; readonly plan: string };
export type CommitResult =
  | { readonly kind: "committed"; readonly revision: number }
  | { readonly kind: "stale"; readonly reasons: readonly string[] };

export type BaseVerdict =
  | { readonly kind: "valid" }
  | { readonly kind: "stale"; readonly reasons: readonly string[] }
  | { readonly kind: "paused"; readonly reasons: readonly string[] };

export interface TransactionControl {
  /** The end of a plan whose own workflow cannot record it any more; a plan that has ended already stays as it is. */
  recordSettledPlan(request: {
    readonly plan: string;
    readonly state: PlanState;
    readonly revision: number | undefined;
    readonly reason: string;
  }): Promise<void>;
  /**
   * Is the revision body still valid, the approval still good? Asked at step 0, under the locks. Also: may all that the
   * plan writes be written now? Nothing is written to a paused device or for a paused service.
   */
  checkBase(request: {
    readonly devices: readonly string[];
    /** Those of them that the transaction writes to. */
    readonly writes: readonly string[];
    readonly plan: string;
    readonly digest: string;
    readonly body: string | undefined;
  }): Promise<BaseVerdict>;
  commitRevision(request: CommitRequest): Promise<CommitResult>;
  /** Journals that a device is about to be prepared under this persist id, before anything is sent. */
  recordPrepared(request: { readonly transaction: string; readonly prepared: PreparedReference }): Promise<void>;
}

/** Everything a write activity needs to prove its right to write. */
export interface WriteTicket {
  readonly transaction: string;
  readonly token: number;
  readonly persistId: string;
  readonly section: string;
  /** `first`: the transaction must be undecided. `again`: it must be decided confirm (a device that reverted). */
  readonly phase: "first" | "again";
}

export type PrepareResult =
  | {
      readonly kind: "prepared";
      readonly readBack: string;
      /** Digest of an AdoptedDocument, where the device made nodes of its own. */
      readonly adopted?: string;
    }
  /** Written, read back, and different from the expected state: cancelled by the same session, or to be cancelled. */
  | { readonly kind: "unverified"; readonly readBack: string; readonly differences: readonly PathDifference[] }
  | { readonly kind: "stale"; readonly reasons: readonly string[] }
  /** Nothing was sent, or nothing stands: the device refused. `message` carries its words. */
  | { readonly kind: "refused"; readonly code: string; readonly message: string; readonly retry: "later" | "never" };

export type ConfirmResult =
  | { readonly kind: "confirmed"; readonly observation: string; readonly foreign: readonly PathDifference[] }
  /** The timer or somebody else took the provisional commit back: the device shows its earlier state. */
  | { readonly kind: "reverted"; readonly observation: string }
  /** Neither the planned nor the earlier state. */
  | { readonly kind: "unsettled"; readonly observation: string; readonly differences: readonly PathDifference[] };

export type CancelResult =
  | { readonly kind: "clean"; readonly observation: string }
  | { readonly kind: "unsettled"; readonly observation: string; readonly differences: readonly PathDifference[] };

export interface DeviceWrites {
  /** Step 0: observe again and compare with the section's base. */
  checkDevice(request: {
    readonly device: DeviceReference;
    readonly section: string;
    readonly unrelated: "refuse" | "allow";
  }): Promise<{ readonly kind: "fresh" } | { readonly kind: "stale"; readonly reasons: readonly string[] }>;
  /** Step 1. One attempt; sends nothing once its time (start-to-close, on a monotonic clock) is over or it is cancelled. */
  prepareDevice(request: {
    readonly device: DeviceReference;
    readonly ticket: WriteTicket;
    readonly timing: TransactionTiming;
    readonly unrelated: "refuse" | "allow";
  }): Promise<PrepareResult>;
  /** Step 4. Asks the owner for the decision first. */
  confirmDevice(request: { readonly device: DeviceReference; readonly ticket: WriteTicket }): Promise<ConfirmResult>;
  /** Step 5, and after a lost prepare: cancel by id, read back, prove clean. */
  cancelDevice(request: { readonly device: DeviceReference; readonly ticket: WriteTicket }): Promise<CancelResult>;
}
