/** An open transaction as the transaction journal holds it, and the requests that device workers make about it. */
import type { SentCommands } from "../plan/apply/cli/line-authors.ts";
import type { AuthorshipRun } from "../plan/apply/write-answers.ts";
import type { CheckTiming } from "../plan/documents/health-check.ts";
import type { CommitClass } from "../plan/device/profile/write-rules.ts";
import type { DeviceReference } from "./device-reference.ts";
import type { ContactFailure } from "./failure.ts";
import type { DeviceOutcome } from "./plan-state.ts";
import type { ApplyTransactionInput, TransactionDevice } from "./workflows/transaction.ts";
import type { ReasonFacts } from "../plan/review/reason.ts";
import type { StateReport } from "../plan/state/state-report.ts";

/** `sent` is journalled before the commit leaves. `confirmed`: the change is in effect and no timer runs. */
export const WRITE_STATES = ["intended", "sent", "verified", "confirmed", "undone"] as const;
export type WriteState = (typeof WRITE_STATES)[number];

/** Of the devices whose commits are final at once: the two ends of one link. */
export const MOST_IN_FIRST_WRITE = 2;

/** The facts that a worker reports about a device. */
export interface DeviceFacts {
  readonly state: WriteState;
  /** The candidate may hold an edit of this transaction. */
  readonly edited?: boolean;
  /** In preflight, the edited candidate held the expected state. */
  readonly rehearsed?: boolean;
  /** Commits that may have taken effect. */
  readonly commits: number;
  /** The latest commit. `rejected`: the device answered with an error. `effective`: acknowledged, or seen in a read. */
  readonly commit?: "unanswered" | "timed-out" | "rejected" | "effective";
  /** `unanswered`: a confirm may have reached the device. */
  readonly confirm?: "none" | "unanswered";
  readonly cancelled?: boolean;
  /** Compensating writes that were sent. */
  readonly compensations?: number;
  /** What the answers to the first commit prove about its operations. Absent: all were accepted. */
  readonly authorship?: readonly AuthorshipRun[];
  /** The device acknowledged the inverse of the operations that no read showed. */
  readonly unseenUndone?: boolean;
  /** The device shows the change, but has not acknowledged its secrets that no read can verify. */
  readonly secretsUnconfirmed?: boolean;
  /** How far the latest write to a CLI device has got. */
  readonly commands?: CommandRecord;
  readonly undos?: readonly UndoRecord[];
  /** Digest of the encrypted configuration before the first command of a walk. */
  readonly walkStart?: string;
  /** Identifies the command of each refusal in those undos. */
  readonly undoRefusals?: readonly string[];
  /** Persist id of the latest commit. */
  readonly commitId?: string;
  /** The device refused the running lock while the commit was pending, so a granted lock shows that none is. */
  readonly pendingBlocksLock?: boolean;
  /** The device did not list its sessions, so later sessions lock without asking. */
  readonly hidesSessions?: boolean;
  /** The device needs no save. */
  readonly savesByCommit?: boolean;
  /** The whole change was sent, and a read then differed from the plan. */
  readonly failedVerification?: boolean;
  /** Which credentials of the section's switch the device last accepted since the write. */
  readonly login?: "before" | "after";
  /** Digest of the observation before the write, if it is not the plan's. */
  readonly before?: string;
  /** Digest of the first observation after the write, if it followed at once or showed the expected state. */
  readonly written?: string;
  /** Unmanaged nodes that the device had by then put into the entries that the plan created. */
  readonly madeUnmanaged?: readonly string[];
  /** Digest of the latest observation before the device was confirmed or undone. */
  readonly seen?: string;
  /** Digest of an AdoptedDocument. */
  readonly adopted?: string;
  /** Digest of the operational state before the first write, for health checks. */
  readonly baseline?: string;
  /** Its state tables before and after, as far as they are read. */
  readonly stateReport?: StateReport;
  /** The number of the latest reads of its checks, in a row, that got no answer or lacked a table. */
  readonly failedReads?: number;
  readonly warnings?: readonly string[];
  /** Why the device failed before the decision. Empty: a later attempt succeeded. */
  readonly failure?: string;
  /** Counts only while `failure` is not empty. */
  readonly failureReason?: ReasonFacts & { readonly failureType?: ContactFailure | undefined };
  /** The device rejected the content of the change. */
  readonly rejected?: boolean;
  /** Why the latest attempt to resolve the device failed, and how many have. */
  readonly trouble?: string;
  readonly troubles?: number;
  /** Recovery waits for a person. `login`: it was rejected. `conflict`: the device holds neither state. */
  readonly blocked?: "no" | "login" | "conflict";
  readonly saving?: SaveResult;
  /** The workers that were allowed to save and have not reported a result, by process and host. */
  readonly savers?: readonly string[];
  /** Digest of the behaviour that the write showed, a Lesson. It is recorded with the outcome. */
  readonly learned?: string;
  readonly outcome?: DeviceOutcome;
}

export interface CommandRecord extends SentCommands {
  /** Digests of the observations after these numbers of commands. */
  readonly reads: readonly { readonly after: number; readonly observation: string }[];
}

/** One visit of an undo to configuration mode. */
interface UndoRecord extends CommandRecord {
  /** Digest of the observation that its commands were derived from. */
  readonly before: string;
  /** Digest of the list of their predicted effects. */
  readonly effects: string;
}

/** A session in which a worker may hold a device's locks. */
export interface LockSession {
  /** Unique, unlike the id. */
  readonly key: string;
  readonly id: number;
  /** User, source and login time, as the device showed them. */
  readonly login?: string | undefined;
  /** The worker's process and host. */
  readonly holder: string;
  /** Why it was not ended, although a later attempt was denied a lock. */
  readonly obstacle?: string;
}

export function describeLockSession({ id, holder, obstacle = "" }: LockSession): string {
  return `Tenure's ${holder} opened session ${id}, which cannot be ended: ${obstacle}`;
}

export interface SessionReport {
  readonly locking?: LockSession;
  /** Keys of sessions that hold no lock any more. */
  readonly released?: readonly string[];
  /** By key. */
  readonly obstacles?: Readonly<Record<string, string>>;
}

export interface ReportedFacts extends Partial<DeviceFacts> {
  readonly sessions?: SessionReport;
}

/** `withheld`: Tenure does not try again, for example because the device has drift that nobody approved. */
export type SaveResult =
  /** `observation`: the digest of the saved read, for a save outside a transaction. */
  | { readonly kind: "saved"; readonly observation?: string }
  | { readonly kind: "failed" | "withheld" | "disabled" | "unsupported"; readonly message: string };

export interface DeviceProgress extends TransactionDevice, DeviceFacts {
  readonly commitClass: CommitClass;
  /** It has the change already, out of band, and may not have saved it. It is saved after the transaction. */
  readonly savesOnly?: true;
  /** The devices with the same value change the ends of the same links. It is the id of one of them. */
  readonly linkGroup?: string;
  /** Of a walk: the digest of its encrypted files, from the approved plan. */
  readonly walk?: string;
  readonly health?: CheckTiming;
  readonly stateTiming?: CheckTiming;
  /** One device keeps those of the whole transaction. */
  readonly witnessReports?: readonly StateReport[];
  /** Kept here so that a confirm needs nothing from the graph database. */
  readonly reference: DeviceReference;
  /** Epoch milliseconds on the server's clock. */
  readonly sentAt?: number;
  /** When a write of many commands last reported its progress. */
  readonly activeAt?: number;
  /** By this time the device's rollback timer has certainly fired. */
  readonly rollbackBy?: number;
  /** The record of its writes is lost. `writer`: the transaction that may have a commit pending, if that is known. */
  readonly lost?: { readonly writer?: string | undefined };
  /** The record of the device was switched to the next credentials. */
  readonly switched?: boolean;
  /** This transaction set the condition NotSaved, for a write that it never came to save. */
  readonly markedUnsaved?: boolean;
  /** Its final outcome is in the main journal. */
  readonly recorded?: boolean;
}

export interface TransactionHeader extends Omit<ApplyTransactionInput, "devices" | "keys"> {
  /** The workflow that waits for the result and records the plan's state. */
  readonly parent: string;
  readonly openedAt: number;
  /** The newest record of the main journal then. Releases up to 0.14 omit it. */
  readonly openedAfter?: number | undefined;
  readonly decision?: DecisionValue;
  /** The deadline that turned a confirm into an abort. */
  readonly missedDeadline?: number;
  readonly revision?: number;
  /** Why desired state did not take a confirmed change. */
  readonly revisionError?: string;
  /** Its locks are released and every device has an outcome, perhaps `unknown`. */
  readonly concluded?: boolean;
  /** Recovery has taken it over. */
  readonly recovered?: boolean;
}

export interface TransactionRecord extends TransactionHeader {
  /** By device id. */
  readonly devices: Readonly<Record<string, DeviceProgress>>;
}

/** Identifies one worker's turn at a device. A later claim ends it. */
export interface Claim {
  readonly transaction: string;
  readonly device: string;
  readonly claim: string;
}

/** Times are relative, because the worker's clock is not the server's. */
export interface DeviceJob extends Pick<TransactionHeader, "plan" | "unrelated" | "timing" | "decision"> {
  readonly progress: DeviceProgress;
  readonly sinceSentMs: number;
  /** 0: no rollback timer of this transaction can be running. */
  readonly timerLeftMs: number;
  /** Sessions on this device whose workers the fence now refuses. */
  readonly superseded: readonly LockSession[];
}

/** Only a device test asks for a `save`, because it saves before the decision. */
export const WRITE_KINDS = ["edit", "commit", "confirm", "undo", "save"] as const;
export type WriteKind = (typeof WRITE_KINDS)[number];

/** The end of a window or of an approval does not stop these: they complete a write that was sent in time. */
export function completesWrite(write: WriteKind): boolean {
  return write === "confirm" || write === "save";
}

export interface FenceQuestion extends Claim {
  /** Lock token. Needed for writes before the decision. */
  readonly token: number;
  readonly write: WriteKind;
}

export interface FenceRefusal {
  readonly code: "superseded" | "decided" | "lock-lost" | "unapproved" | "expired" | "paused";
  readonly message: string;
  /** With `paused`: the first reason of the guards. */
  readonly reason?: ReasonFacts;
}

export type JobAnswer = { readonly job: DeviceJob } | { readonly refusal: FenceRefusal };

export type DecisionValue = "confirm" | "abort";

/** A CLI device has rolled back. The lines that its rollback omits are then undone, even after a decision to confirm. */
export function isUndoingRest({ cancelled, commands }: DeviceProgress): boolean {
  return cancelled === true && commands !== undefined;
}
