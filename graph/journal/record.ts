/**
 * What the journal records. Each record is one fact of the outside world or one accepted change; everything that the
 * graph shows follows from the records and the documents they name. Members that are `undefined` are absent in the
 * stored line and read back as absent. Content beyond some 2 KB stands in a document, named by its digest.
 */
import type { RevisionCause } from "../../contract/activities/transaction.ts";
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { Digest } from "../canonical-json.ts";
import type { DeviceEntry } from "./device-record.ts";
import type { PlanEntry, ApprovalEntry, RefusalEntry } from "./plan-record.ts";
import type { DecisionValue } from "../../contract/transaction-record.ts";
import type { ChangeEntry } from "./change-record.ts";

/** One accepted change of desired state. `body` is the digest of the canonical `StoredBody`. */
export interface RevisionEntry {
  readonly revision: number;
  readonly actor: string;
  readonly cause: RevisionCause;
  readonly key: string;
  readonly body: Digest;
  /** Ids of the devices that the body writes, sorted. */
  readonly devices: readonly string[];
}

/** The one answer to "confirm or abort?" of a transaction. */
export interface DecisionEntry {
  readonly transaction: string;
  readonly value: DecisionValue;
  /** What the first asker wanted; differs from `value` when a confirm came after its deadline. */
  readonly asked: DecisionValue;
  /** Epoch milliseconds. */
  readonly deadline: number | undefined;
}

/** How one device came out of a plan. A later outcome of the same device and plan replaces it (retry). */
export interface OutcomeEntry {
  readonly plan: string;
  readonly transaction: string | undefined;
  readonly device: string;
  readonly outcome: DeviceOutcomeRecord;
  readonly key: string;
}
/** `differences` beyond a page stand in the document `allDifferences`. */
export type DeviceOutcomeRecord = Omit<DeviceOutcome, "device"> & { readonly allDifferences?: Digest | undefined };

export type Subject =
  | { readonly kind: "device"; readonly id: string }
  | { readonly kind: "service"; readonly name: string }
  /** What has a goal file instead of items: `tenure site`. */
  | { readonly kind: "host"; readonly name: string };

/** What is the matter with a device or service instance, or what stands for a host. Journalled when it changes, not at each look. */
export interface ConditionEntry {
  readonly subject: Subject;
  /** CamelCase, e.g. `Reachable`, `InSync`, `Paused`. */
  readonly type: string;
  readonly status: "true" | "false" | "unknown";
  readonly reason: string;
  readonly message: string;
  readonly path: string | undefined;
  /** Database revision that it describes; never shown as current for another one. */
  readonly revision: number | undefined;
  /** Digest of the document that shows it: an observation, or what a device taught. */
  readonly observation: Digest | undefined;
  /** When it was found, if this record only carries it over to another revision. */
  readonly foundAt?: string;
  /** The number of the record of that time. */
  readonly foundIn?: number | undefined;
}

/**
 * The whole state as it was once record `record` was applied, written down in documents so that the records up to it
 * can go. Starts a segment of its own.
 */
export interface SnapshotEntry {
  readonly record: number;
  /** Digest of that record. */
  readonly digest: Digest;
  /** Newest revision then, and its time; 0 and undefined where there was none. */
  readonly revision: number;
  readonly revisionTime: string | undefined;
  /** Digest of the manifest, the document that names the documents of the state. */
  readonly manifest: Digest;
}

/** Records `first` to `last` are dropped; a person asked for it. The segments that held them go after this record stands. */
export interface PruneEntry {
  readonly actor: string;
  readonly key: string;
  /** What was asked for: ISO 8601, UTC. */
  readonly before: string;
  readonly first: number;
  readonly last: number;
  /** Digest and time of record `last`: what the oldest record that stays follows. */
  readonly digest: Digest;
  readonly lastTime: string;
  /** Number of the snapshot record that stands for them from now on. */
  readonly snapshot: number;
  /** How many revisions were among them; bytes of the segments that held them. */
  readonly revisions: number;
  readonly bytes: number;
}

export type JournalEntry =
  | { readonly kind: "revision"; readonly body: RevisionEntry }
  | { readonly kind: "device"; readonly body: DeviceEntry }
  | { readonly kind: "plan"; readonly body: PlanEntry }
  | { readonly kind: "change"; readonly body: ChangeEntry }
  | { readonly kind: "approval"; readonly body: ApprovalEntry }
  | { readonly kind: "refusal"; readonly body: RefusalEntry }
  | { readonly kind: "decision"; readonly body: DecisionEntry }
  | { readonly kind: "outcome"; readonly body: OutcomeEntry }
  | { readonly kind: "condition"; readonly body: ConditionEntry }
  | { readonly kind: "snapshot"; readonly body: SnapshotEntry }
  | { readonly kind: "prune"; readonly body: PruneEntry };

export type JournalKind = JournalEntry["kind"];

export const JOURNAL_KINDS: ReadonlySet<string> = new Set<JournalKind>([
  "revision",
  "device",
  "plan",
  "change",
  "approval",
  "refusal",
  "decision",
  "outcome",
  "condition",
  "snapshot",
  "prune",
]);

export interface RecordEnvelope {
  /** 1, 2, 3 .. without a gap. */
  readonly n: number;
  /** UTC, ISO 8601 with milliseconds; as the clock showed it, so only `n` gives the order. */
  readonly time: string;
  /** Digest of the record before; of the first record, 64 zeros. */
  readonly prev: Digest;
  /** SHA-256 of the canonical text of this record without this member. */
  readonly digest: Digest;
}

export type JournalRecord = RecordEnvelope & JournalEntry;
