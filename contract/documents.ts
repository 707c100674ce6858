/** Documents that pass between the graph's owner and device workers by digest. All are canonical JSON (RFC 8785). */
import type { StateTerms } from "../plan/documents/health-check.ts";
import type { ShownLines } from "../plan/apply/cli/shown-lines.ts";
import type { UnchangedServices } from "../plan/documents/plan-document.ts";
import type { AssignedCheck } from "../analysis/health/plan-checks.ts";
import type { DiagnosticSeverity } from "../model/diagnostic.ts";
import type { Item } from "../model/item.ts";
import type { UnmanagedFingerprint } from "../plan/device/scope/unmanaged-changes.ts";
import type { ScopeReport } from "../plan/device/scope/scope-report.ts";
import type { PlannedDefinition, PlannedInstance, PlannedUpgrade } from "../plan/documents/plan-document.ts";
import type { PutDirectories, PutNotes } from "../plan/documents/difference.ts";
import type { Explanation } from "../services/ownership/explanation.ts";
import type { DeviceWish } from "../services/ownership/device-wish.ts";
import type { SealedValue } from "../model/value.ts";
import type { PortChanges } from "../services/ports/port-changes.ts";
import type { SubmissionOptions } from "../services/put/put-request.ts";
import type { SeparateCommit } from "./commit.ts";

/** One read of a device's configuration. Only a complete one becomes a document. */
export interface ObservationDocument {
  readonly format: "tenure-observation/1";
  readonly device: string;
  readonly moduleSet: string;
  readonly profile: string;
  /** Digest of what was known of the device when it was read. Absent: nothing but that it does what the RFCs say. */
  readonly knowledge?: string;
  readonly datastore: string;
  readonly defaultsMode: "explicit" | "trim" | "report-all" | "report-all-tagged";
  readonly basicMode: "explicit" | "trim" | "report-all";
  /** Digest of the content: the data tree in Tenure's JSON, sorted, secrets sealed. */
  readonly content: string;
  /** Digest of the ScopeDocument. Absent: nothing to report. */
  readonly scopeReport?: string;
  /** In a translation from another dialect: the separate reads, and the orders of lists, which that dialect lacked. */
  readonly unread?: { readonly reads: readonly string[]; readonly orders: readonly string[] };
}

export interface ScopeDocument {
  readonly format: "tenure-scope/1";
  readonly report: ScopeReport;
  /** Absent without unmanaged nodes, and before 0.31.0. */
  readonly fingerprints?: readonly UnmanagedFingerprint[];
}

/** Files of one submission, as the client sent them. */
export interface SubmissionDocument extends SubmissionOptions {
  readonly format: "tenure-submission/1";
  /** The digest that each instance's exported document must have. Without one, the instance must not exist. */
  readonly expect?: readonly { readonly service: string; readonly digest?: string | undefined }[] | undefined;
  /** In a round of a procedure's `each`: the id of the only device that the put may change. */
  readonly onlyDevice?: string | undefined;
  /** Its documents come from a form or a port edit, and not from files. */
  readonly isUnfiled?: true | undefined;
  /** In place of files. */
  readonly portEdit?: StoredPortEdit | undefined;
}

export interface StoredPortEdit {
  /** Its id. */
  readonly device: string;
  /** `expect` is the digest that a port must have. */
  readonly ports: readonly { readonly name: string; readonly expect?: string | undefined }[];
  readonly changes: PortChanges;
}

/** A submission with files, as it is stored. Releases before 0.7 stored the `SubmissionDocument`. */
export interface EncryptedSubmission extends Omit<SubmissionDocument, "format" | "files"> {
  readonly format: "tenure-submission/2";
  /** Their JSON text. */
  readonly files: SealedValue;
  /** The names of the instances in the files. Later puts need them, also if the key is lost. */
  readonly services: readonly string[];
}

/** The request is encrypted, because a value or file may contain secrets. */
export interface EditDocument {
  readonly format: "tenure-edit/1";
  readonly devices: readonly string[];
  /** The JSON text of an `Edit`. */
  readonly edit: SealedValue;
  /** Corrections from failed plans of this edit, oldest first. */
  readonly shown?: readonly ShownDocument[];
}

export interface ShownDocument extends ShownLines {
  readonly format: "tenure-shown/1";
  /** Only in an edit: the desired nodes in and above `paths` when the failed plan was made. */
  readonly basis?: ShownLines["items"];
  readonly device: string;
  readonly name: string;
  readonly moduleSet: string;
}

/** What a person reads of a proposal before any plan: what changes, goes and stays, and why. */
export interface ProposalDocument extends PutNotes, PutDirectories {
  readonly format: "tenure-proposal/1";
  readonly kind: "put" | "remove" | "rollback" | "edit";
  /** Revision that a rollback returns to. */
  readonly to?: number | undefined;
  /** The running version that an edit returns to. */
  readonly restoredVersion?: number;
  readonly services: readonly { readonly name: string; readonly effect: "put" | "removed" }[];
  readonly definitions: readonly PlannedDefinition[];
  /** As in a plan's header. Absent: none, or the proposal of an earlier release. */
  readonly upgrades?: readonly PlannedUpgrade[];
  readonly instances?: readonly PlannedInstance[];
  /** Submitted instances that are left out. Absent: none. */
  readonly unchanged?: UnchangedServices | undefined;
  /** Ids of the targets of submitted instances that are left out. Absent: none. */
  readonly skippedDevices?: readonly string[] | undefined;
  /** The new services whose documents say `adopt: true`. Absent: none. */
  readonly adopted?: readonly string[] | undefined;
  /** The held commits whose documents it neither puts nor prunes. Absent: none. */
  readonly leftOut?: readonly SeparateCommit[] | undefined;
  /** The kind of each of `notices`. Releases up to 0.26 omit it. */
  readonly noticeKinds?: readonly NoticeKind[] | undefined;
  readonly explanations: readonly Explanation[];
  /** Digest of the wish of each device, by device id. */
  readonly wishes: readonly { readonly device: string; readonly name: string; readonly wish: string }[];
  /** Services that become (in)consistent by it. */
  readonly statuses: readonly {
    readonly service: string;
    readonly status: "consistent" | "inconsistent";
    readonly file?: string;
  }[];
  /**
   * Rules of the devices' modules (RFC 7950 section 8) that desired state keeps and would break; the first
   * `SHOWN_FINDINGS` of them, by device and path. Absent: none, or none that the validation policy lets be seen.
   */
  readonly findings?: readonly ProposalFinding[] | undefined;
  /** How many more there are. Absent: none. */
  readonly moreFindings?: number | undefined;
  readonly body: string;
}

/**
 * The subject of a proposal's warning.
 * - `request`: the submitted documents or edit.
 * - `left-out-commit`: a held or missed commit that the plan leaves out.
 * - `held-plan`: another plan that is held, and stays approved.
 * - `missed-line`: a typed line that matches nothing, with the nearest one on the device.
 */
export type NoticeKind = "request" | "left-out-commit" | "held-plan" | "missed-line";

export interface ProposalFinding {
  /** Id of the device, and its name when this was compiled. */
  readonly device: string;
  readonly name: string;
  readonly path: string;
  /** The validator's word for the rule. */
  readonly code: string;
  readonly message: string;
  /** As the validation policy gives it; what it calls an error refuses the proposal. */
  readonly severity: DiagnosticSeverity;
  readonly errorAppTag?: string | undefined;
}

export interface WishDocument extends DeviceWish {
  readonly format: "tenure-wish/1";
}

/** Names of the services that own each item of a device, by instance path. */
export interface OwnersDocument {
  readonly format: "tenure-owners/1";
  readonly owners: Readonly<Record<string, readonly string[]>>;
}

/** The health checks to plan for one device. */
export interface ChecksDocument {
  readonly format: "tenure-checks/1";
  readonly checks: readonly AssignedCheck[];
  /** Services whose checks run only if the plan writes a node that they own. */
  readonly ifWritten: readonly string[];
  /** The devices that the `witnesses` of the checks select. */
  readonly witnesses?: StateTerms["witnesses"];
}

/** Nodes that a device made itself below what a plan created: they join desired state unowned. */
export interface AdoptedDocument {
  readonly format: "tenure-adopted/1";
  readonly device: string;
  readonly items: readonly Item[];
}

/** What a device taught whoever wrote to it. */
export type { Lesson } from "../plan/device/device-memory.ts";
