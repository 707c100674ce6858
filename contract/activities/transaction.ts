/** Activities of a transaction: locks, the decision and device writes. */
import type { RevisionLine } from "../api/history/views.ts";
import type { LockLine } from "../api/system/views.ts";
import type { Submission } from "../workflows.ts";
import type { CheckTiming } from "../../plan/documents/health-check.ts";
import type { DeviceReference } from "../device-reference.ts";
import type { CommitClass } from "../../plan/device/profile/write-rules.ts";
import type { DeviceOutcome } from "../plan-state.ts";
import type { DecisionValue, SaveResult } from "../transaction-record.ts";
import type { ApplyTransactionInput, ApplyTransactionResult, SaveDeviceInput } from "../workflows/transaction.ts";
import type { List } from "../list.ts";
import type { TestFindings, TestProbe, WalkPosition } from "../../plan/device-test/report.ts";
import type { PutCommit } from "../commit.ts";
import type { Reason, ReasonFacts } from "../../plan/review/reason.ts";
import type { StateSubject } from "../../plan/state/state-report.ts";
import type { StateOutcome } from "../workflows/state.ts";

export type LockRequest = LockLine["request"];
/** As a workflow asks. */
export type ListedLockRequest = LockRequest & {
  /** The ids of further devices to lock. */
  readonly devices?: List<string>;
  /** Digest of the revision body that the holder will commit. The server adds the locks that it needs. */
  readonly body?: string | undefined;
};
export interface LockGrant {
  readonly token: number;
}

/** A device of a transaction, as its workflow knows it. */
export interface Participant {
  /** Device id. */
  readonly device: string;
  readonly name: string;
  readonly commitClass: CommitClass;
  readonly operations: number;
  readonly timeouts: DeviceReference["timeouts"];
  readonly site?: DeviceReference["site"];
  /** The longest times of its health checks; absent without checks. */
  readonly health?: CheckTiming | undefined;
  /** Present if its state is compared before and after the change. */
  readonly stateTiming?: CheckTiming | undefined;
  /** A loss of state fails its health checks. */
  readonly checksState?: true | undefined;
  /** The prefixes that its state check names. */
  readonly statePrefixes?: readonly string[] | undefined;
  /** One participant has those of the whole transaction. */
  readonly witnesses?:
    | readonly Pick<StateSubject, "device" | "name" | "checked" | "prefixes" | "isDefault">[]
    | undefined;
  /** A stated peer or port may supply prefixes to the other devices. */
  readonly sharesLosses?: true | undefined;
  /** Its plan says what the change could harm, which those of releases up to 0.30 do not. */
  readonly hasReach?: true | undefined;
  /** The devices with the same value are written and compensated at once. Releases up to 0.30 have no groups. */
  readonly linkGroup?: string | undefined;
  /** Device tests: the plan saves the device. */
  readonly isSaved?: boolean;
}

export interface DecideRequest {
  readonly transaction: string;
  readonly value: DecisionValue;
  /** Epoch milliseconds on the server's clock; a confirm asked for later is answered abort. */
  readonly deadline: number | undefined;
  /** The devices that the workflow knows to be written, by id. */
  readonly written?: readonly string[];
}

export interface LockActivities {
  /** Waits (heartbeating) until every key is granted together. Idempotent by `request`. */
  acquireLocks(request: ListedLockRequest): Promise<LockGrant>;
  /** Does not wait. Undefined: the request is queued. */
  tryLocks(request: ListedLockRequest): Promise<LockGrant | undefined>;
  /** Token 0 gives up a wait, whether or not it was granted meanwhile. */
  releaseLocks(request: { readonly request: string; readonly token: number }): Promise<void>;
  /** Compare-and-set in the journal: the first value stands and is returned. */
  decide(request: DecideRequest): Promise<DecisionValue>;
  /** The same for the workflow that carries out the decision. */
  decideTransaction(request: DecideRequest): Promise<Decided>;
}

export interface Decided {
  readonly decision: DecisionValue;
  /** The devices to resolve, in the order in which they were written. */
  readonly touched: readonly Participant[];
}

export interface CommitRequest {
  /** Undefined: only what was adopted. */
  readonly body: string | undefined;
  /** Digests of AdoptedDocuments. */
  readonly adopted?: readonly string[];
  readonly key: string;
  readonly actor: string;
  readonly cause: RevisionCause;
  /** Of a recorded change. That of a plan is read from the plan. Release 0.4 gave only its `commit`. */
  readonly submission?: Submission | undefined;
  readonly commit?: PutCommit | undefined;
  /** Digest of the ProposalDocument of a recorded change. Releases up to 0.19 omit it. */
  readonly proposal?: string | undefined;
}
/** Why a revision exists. */
export type RevisionCause = RevisionLine["cause"];

export interface Objections {
  readonly reasons: readonly string[];
  /** `reasons` as data. Absent in the histories of earlier versions. */
  readonly causes?: readonly Reason[] | undefined;
}

export type CommitResult =
  { readonly kind: "committed"; readonly revision: number } | ({ readonly kind: "stale" } & Objections);

export type BaseVerdict =
  /** `serverTime` is given to a transaction, in epoch milliseconds. Releases up to 0.15 omit it. */
  | { readonly kind: "valid"; readonly serverTime?: number }
  | ({ readonly kind: "stale" } & Objections)
  /** `mayBeRetried`: the gate has stopped the revision of a per-device plan. */
  | ({ readonly kind: "paused"; readonly mayBeRetried?: true } & Objections);

export interface BaseQuestion {
  readonly transaction?: string;
  readonly plan: string;
  readonly digest: string;
  /** The revision body, if it is still to be committed. */
  readonly body: string | undefined;
  readonly devices: readonly string[];
  /** Those of them that the transaction writes to. */
  readonly writes: readonly string[];
}

/** Why a transaction is aborted. */
export interface Abort {
  readonly kind: Exclude<ApplyTransactionResult["kind"], "applied" | "partial">;
  readonly reason: string;
  /** `reason` as data, where there is more to it than `kind`. */
  readonly causes?: readonly Reason[] | undefined;
}

export interface BeginRequest {
  readonly input: ApplyTransactionInput;
  /** Id of the workflow that waits for the result. */
  readonly parent: string;
}
export type BeginResult =
  /** `serverTime` is in epoch milliseconds. Releases up to 0.16.0 omit it. */
  { readonly kind: "open"; readonly participants: readonly Participant[]; readonly serverTime?: number } | Abort;

export type SavedDevice = Pick<Participant, "device" | "name">;

export interface Conclusion {
  readonly result: ApplyTransactionResult;
  /** An unresolved device is left that another attempt may resolve. */
  readonly recoverable: boolean;
  /** The devices that had the confirmed change already, and are still to be saved. Releases up to 0.30 name none. */
  readonly dueSaves?: readonly SavedDevice[] | undefined;
}

interface OfTransaction {
  readonly transaction: string;
}

export interface TransactionControl extends StateControl {
  /** Checks the input against the approved plan and journals every device as `intended`. */
  beginTransaction(request: BeginRequest): Promise<BeginResult>;
  /** Under the locks: does desired state still want the plan, and is no device paused or quarantined? */
  checkBase(request: BaseQuestion): Promise<BaseVerdict>;
  commitRevision(request: CommitRequest): Promise<CommitResult>;
  /** Picks up changed addresses and credentials. */
  refreshDevices(request: OfTransaction): Promise<void>;
  /** Copies the decision to the main journal and, after a confirm, commits the revision. */
  commitDecision(request: OfTransaction): Promise<void>;
  /** Journals the outcomes of these devices and frees their locks. Unresolved ones are quarantined. */
  releaseDevices(
    request: OfTransaction & { readonly devices: readonly string[]; readonly abort: Abort | undefined },
  ): Promise<void>;
  /** Releases all remaining devices. */
  concludeTransaction(request: OfTransaction & { readonly abort: Abort | undefined }): Promise<Conclusion>;
  /** Waits until recovery has concluded a transaction whose workflow ended without a result. */
  awaitRecovery(request: BeginRequest): Promise<ApplyTransactionResult>;
  /** Refused for a paused, removed or quarantined device. Undefined: a retry is no longer needed. */
  deviceToSave(request: SaveDeviceInput): Promise<DeviceReference | undefined>;
  recordSaving(report: SaveReport): Promise<void>;
}

export interface StateVerdict {
  readonly failure?: string | undefined;
  /** From the first read until this loss is final. Absent: the settling time of the check. */
  readonly settleSeconds?: number;
  /** The ids of the witnesses that the default check could not read before the write, and so leaves out. */
  readonly unread?: readonly string[];
}

export interface StateControl {
  /** Journals the reads. The failure names unreadable witnesses, and after the write also losses. */
  compareWitnesses(
    request: OfTransaction & {
      readonly side: "before" | "after";
      readonly reads: readonly StateOutcome[];
      readonly elapsedMs?: number | undefined;
    },
  ): Promise<StateVerdict>;
  /** The ids of the applied devices, and of their witnesses, whose state was compared only once. */
  devicesToCompareAgain(request: { readonly plan: string }): Promise<List<string>>;
  /**
   * Adds the comparisons to their outcomes. The failure names the losses under a state check.
   * An outcome whose check needs another read stays as it is.
   */
  compareAgain(request: {
    readonly plan: string;
    readonly reads: List<StateOutcome>;
    readonly key: string;
    /** The number of reads before these. */
    readonly failedReads?: number;
  }): Promise<StateVerdict & { readonly needsRead?: true }>;
  /** The ids of the devices and witnesses to read after an undo, those with losses first. None without a loss. */
  devicesWithLosses(request: OfTransaction): Promise<readonly string[]>;
  /** Adds the comparisons to the outcomes if all is back, or if no further read follows. */
  compareUndone(
    request: OfTransaction & { readonly reads: readonly StateOutcome[]; readonly isLast: boolean },
  ): Promise<{ readonly isBack: boolean }>;
}

export interface SaveQuestion {
  /** Digest of the read that would be saved. */
  readonly observation: string;
  /** The plan that saves. The plans whose save is still due count too. */
  readonly plan?: string | undefined;
}

export interface SaveRequest extends Pick<SaveQuestion, "plan"> {
  readonly device: DeviceReference;
  readonly token?: number;
}

export interface SaveReport {
  readonly device: string;
  readonly result: SaveResult;
  /** Absent if no save was attempted: a device test marks the device as unsaved in advance. */
  readonly startedBy?: "user" | "tenure";
}

export interface DeviceLock {
  readonly device: string;
  readonly token: number;
}

export interface Batch extends OfTransaction {
  /** Lock token; 0 after the decision, which needs none. */
  readonly token: number;
  /** Device ids. Results come in the same order. */
  readonly devices: readonly string[];
  /** These two only describe a failure in Temporal's UI. The worker acts on the journal's decision. */
  readonly names?: readonly string[];
  readonly decision?: DecisionValue | undefined;
}

export interface HealthBatch extends Batch {
  /** Only read the state tables for a report, within this time. No result is a failure of the device. */
  readonly reportMs?: number | undefined;
}

export interface ProbeRequest {
  readonly probe: TestProbe;
  /** It outlasts the rollback timer. */
  readonly waitMs: number;
  readonly port?: string | undefined;
  /** For `walk`. */
  readonly position?: WalkPosition | undefined;
  /** For `walk-report`: the digests of the recorded parts. */
  readonly parts?: readonly string[] | undefined;
}

/** How long the health checks of a device must keep passing. */
export interface HealthWait {
  readonly holdSeconds: number;
  /** From their first round until all sessions have shown that they work, at the latest. Absent if they have. */
  readonly evidenceSeconds?: number;
  /** It has lost only prefixes. `compareWitnesses` judges those with the reads of all devices. */
  readonly lostPrefixes?: true;
}

export type StepResult =
  | ({ readonly kind: "done" } & Partial<HealthWait>)
  /** `busy` is worth waiting for until the deadline or its `limit`, `unreachable` for a few attempts. The others are final. */
  | {
      readonly kind: "busy" | "unreachable" | "failed" | "stale" | "expired";
      readonly message: string;
      readonly reason?: ReasonFacts;
      /** The cause in two or three words, which name the next attempt. */
      readonly brief?: string | undefined;
      readonly limit?: BusyLimit;
    };

/** How long a busy device is retried. */
export interface BusyLimit {
  readonly ms: number;
  /** `while-held`: only while other devices hold the change. A wait for a lock costs nothing before that. */
  readonly applies: "always" | "while-held";
}

export type Resolution =
  | { readonly kind: "resolved"; readonly outcome: DeviceOutcome; readonly saveFailed: boolean }
  | {
      /** `login-rejected`: do not try again before the timer has fired. */
      readonly kind: "unresolved" | "login-rejected";
      readonly message: string;
      readonly brief?: string | undefined;
      /** As it was when the attempt began. Undefined: the journal could not be read. */
      readonly timerLeftMs: number | undefined;
    };

/**
 * Each activity runs once and sends nothing after its deadline. It starts from the device's journalled state, so the
 * workflow may call it again after a lost attempt.
 */
export interface DeviceWrites {
  /** Refuses a stale plan and, where there is a candidate, tries the edit on it. Commits nothing. */
  preflightDevices(batch: Batch): Promise<readonly StepResult[]>;
  /** Two-phase: sends the confirmed commit. Self-guarded and direct: writes, and verifies from a new login. */
  writeDevices(batch: Batch): Promise<readonly StepResult[]>;
  /** Logs in anew and compares running with the expected state. */
  verifyDevices(batch: Batch): Promise<readonly StepResult[]>;
  /** Reads the operational state that health checks compare with. */
  recordBaselines(batch: HealthBatch): Promise<readonly StepResult[]>;
  /** Runs the health checks once. `busy`: one fails, but has settling time left after `elapsedMs`. */
  checkHealth(batch: HealthBatch & { readonly elapsedMs?: number | undefined }): Promise<readonly StepResult[]>;
  /** Carries out the decision: confirms and saves, or cancels and compensates. */
  resolveDevices(batch: Batch): Promise<readonly Resolution[]>;
  /** One probe of a device test. */
  testDevice(batch: Batch & ProbeRequest): Promise<TestFindings>;
  /** `token` is that of the device's lock. Requests of release 0.9 have none. */
  saveRunning(request: SaveRequest): Promise<SaveResult>;
}
