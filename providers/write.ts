/**
 * Write primitives. A provider offers those that its device has and holds no safety logic: locking order, checks,
 * verification and undo are in `activities/device/write/`.
 *
 * Every primitive is sent once. A ProviderError with code OutcomeUnknown means that the request may have taken effect,
 * wholly or in part. Any other code promises that the running configuration did not change.
 */
import type { InstancePath } from "../model/path.ts";
import type { Schema } from "../model/schema.ts";
import type { SealedValue } from "../model/value.ts";
import type { UndoLimits } from "../plan/apply/cli/allowed-undo.ts";
import type { SentCommands } from "../plan/apply/cli/line-authors.ts";
import type { PartAnswer } from "../plan/apply/write-answers.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";
import type { CommitClass, SaveMethod, WriteTraits } from "../plan/device/profile/write-rules.ts";
import type { WriteSequence } from "../plan/device/write-sequence.ts";
import type { Operation } from "../plan/operation.ts";
import type { DeviceConnection } from "./capability.ts";
import { type DeviceReport, ProviderError, isProviderError } from "./error.ts";
import type { ConfigRead } from "./read.ts";
import type { Identify } from "../codec/cli/line-identity.ts";

export interface Change {
  /** Unique to this attempt. Usable as a YANG Patch id. */
  readonly id: string;
  /** In execution order, secrets encrypted. */
  readonly operations: readonly Operation[];
  /**
   * The very object that `readConfig` of this connection just returned, with secrets as the device showed them. It
   * supplies the schema, the untouched entries of a list that is rewritten whole, and the read that an entity-tag belongs to.
   */
  readonly base: ConfigRead;
  /** The commands that the plan lists. A CLI writer sends these or nothing. Absent for an undo, which no plan lists. */
  readonly commands?: readonly string[];
  /** The paths of lines in the order that those commands were derived with. */
  readonly written?: readonly string[] | undefined;
  /** Gives a read of a CLI device the line identities that `base` has. */
  readonly identify?: Identify | undefined;
  /** Clear text of a secret in `operations`. Never store or log it. */
  readonly reveal: (sealed: SealedValue, path: InstancePath) => string;
  /** A `commit` that sends a request for each operation reports the answers here, in order, so that only what was written is undone. */
  readonly onAnswer?: (part: PartAnswer) => void;
  /** Makes a CLI writer send what it can of an undo, instead of refusing a change that it cannot write whole. */
  readonly undo?: UndoLimits;
  /** A CLI writer awaits this before each batch of commands, which it counts as sent, and at its end. */
  readonly onProgress?: (progress: CommandProgress) => Promise<void>;
}

export interface CommandProgress extends SentCommands {
  /** At the end: the index of the command that stopped the write. */
  readonly failed?: number;
  /** A read after `sent` commands. */
  readonly read?: ConfigRead;
}

/** The change needs other commands than `Change.commands`, so the writer did not begin it. */
export function otherCommandsError(message: string): ProviderError {
  return new ProviderError({
    code: "InvalidArgument",
    message,
    details: [{ fieldPath: "commands", description: message }],
  });
}

export function isOtherCommandsError(error: unknown): error is ProviderError {
  return isProviderError(error) && error.details.some(({ fieldPath }) => fieldPath === "commands");
}

export interface WriteReply {
  readonly warnings: readonly DeviceReport[];
  /** Set by a `commit` that the device made conditional on `Change.base` (If-Match). */
  readonly conditional?: boolean;
}

export interface RollbackTimer {
  readonly seconds: number;
  /** Lets any session confirm or cancel. Undefined: the commit is tied to this session. */
  readonly id: string | undefined;
  /** For a device that takes no id: records what identifies its timer instead. Await it before the change. */
  readonly onStart?: (id: string) => Promise<void>;
}

export type LockTarget = "running" | "candidate";

export interface DatastoreLocks {
  /** The datastores to lock for a write, in order. */
  readonly targets: readonly LockTarget[];
  readonly lock: (target: LockTarget) => Promise<void>;
  readonly unlock: (target: LockTarget) => Promise<void>;
}

/** By session id, a text that differs for a later session with the same id. */
export type Logins = ReadonlyMap<number, string>;

export interface DeviceSessions {
  readonly own: number;
  /** Empty if the device does not list its sessions. */
  readonly logins: () => Promise<Logins>;
  /** Releases the locks of another session, and rolls back a pending commit that is tied to it. */
  readonly end: (id: number) => Promise<void>;
}

export interface Candidate {
  readonly read: (schema: Schema) => Promise<ConfigRead>;
  readonly edit: (change: Change) => Promise<WriteReply>;
  readonly validate: () => Promise<WriteReply>;
  readonly discard: () => Promise<void>;
}

export type PendingCommitReply =
  | { readonly kind: "done"; readonly warnings: readonly DeviceReport[] }
  /** The device states that no commit with this id is pending. Any less definite refusal is thrown. */
  | { readonly kind: "not-pending"; readonly message: string };

export interface ConfirmedCommit {
  /** Can a pending commit carry an id, by which another session confirms or cancels it? */
  readonly persistent: boolean;
  readonly confirm: (id: string | undefined) => Promise<PendingCommitReply>;
  /** Absent in NETCONF confirmed-commit 1.0. */
  readonly cancel?: (id: string | undefined) => Promise<PendingCommitReply>;
}

export type Saving =
  | { readonly method: Extract<SaveMethod, "by-commit" | "none"> }
  | { readonly method: Exclude<SaveMethod, "by-commit" | "none">; readonly save: () => Promise<WriteReply> };

export interface TypedCommand {
  /** The commands that enter its mode. */
  readonly blocks: readonly string[];
  readonly command: string;
  /** Undefined if they are not known. */
  readonly secrets: readonly string[] | undefined;
}

export interface DeviceWriter {
  readonly locks?: DatastoreLocks;
  readonly sessions?: DeviceSessions;
  readonly candidate?: Candidate;
  /** Throws if the protocol cannot express the change. Changes nothing. Only a CLI writer may ask the device. */
  readonly check?: (change: Change) => void | Promise<void>;
  /**
   * Changes the running configuration: commits the candidate if there is one, otherwise sends `change`, in several
   * requests if it must. `timer` is passed only to a writer that has `confirmedCommit`.
   */
  readonly commit: (change: Change, timer?: RollbackTimer) => Promise<WriteReply>;
  /** Of a CLI device: sends one command as it is, without a rollback timer. A refusal is a result. */
  readonly typeCommand?: (typed: TypedCommand) => Promise<{ readonly output: string; readonly isRefused: boolean }>;
  /** Set if `commit` may need several requests. The plan shows it. */
  readonly sequence?: WriteSequence | undefined;
  /** For a writer without `sequence`: could `commit` leave only a part of this change? Default: no. Sends nothing. */
  readonly canStopHalfway?: (change: Change) => boolean;
  readonly confirmedCommit?: ConfirmedCommit;
  /** The device did not say whether it has a rollback timer, so `check` refuses every change. */
  readonly isTimerUnknown?: boolean;
  readonly saving: Saving;
  /** Absent: the device has no readable startup datastore. */
  readonly readStartup?: (schema: Schema) => Promise<ConfigRead>;
}

export interface WriteConfig {
  /** Sends nothing. The profile may differ from the one used to connect. Undefined: the device is read-only. */
  readonly writer: (profile: DeviceProfile) => DeviceWriter | undefined;
}

function canWriteConfig(connection: DeviceConnection): connection is DeviceConnection & WriteConfig {
  return "writer" in connection;
}

export function writerOf(connection: DeviceConnection, profile: DeviceProfile): DeviceWriter | undefined {
  return canWriteConfig(connection) ? connection.writer(profile) : undefined;
}

/** Commit class and save method of a device under a profile. Undefined: the device is read-only. */
export function writeTraits(connection: DeviceConnection, profile: DeviceProfile): WriteTraits | undefined {
  const writer = writerOf(connection, profile);
  return (
    writer && { commitClass: commitClassOf(writer, profile), save: writer.saving.method, sequence: writer.sequence }
  );
}

export function commitClassOf({ confirmedCommit }: DeviceWriter, { commitClass: limit }: DeviceProfile): CommitClass {
  if (confirmedCommit === undefined || limit === "direct") return "direct";
  return confirmedCommit.persistent && limit !== "self-guarded" ? "two-phase" : "self-guarded";
}
