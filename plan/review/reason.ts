/** Why a change is refused, blocked or stale, or was not applied. Code decides by `code` and `subject`, never by `message`. */

/** Stored in the journal and offered by the API: add codes, and never rename one. */
export const REASON_CODES = [
  // The plan must be made again.
  "desired-changed",
  "desired-conflict",
  "running-changed",
  "changed-out-of-band",
  "modules-changed",
  "service-changed",
  "definition-changed",
  "definition-unreadable",
  "device-removed",
  "import-failed",
  "key-rotated",
  "commit-missing",
  "superseded",
  "pool-conflict",
  "approvals-changed",
  "compliance-changed",
  "validation-changed",
  "impact-changed",
  "commands-changed",
  "stale",
  // Its writes must wait.
  "paused",
  "quarantined",
  "untested",
  "read-only",
  "held-change",
  "reserved",
  "policy-unusable",
  "profile-unusable",
  "not-checked",
  "no-space",
  "clocks-differ",
  "outside-window",
  "no-window",
  // It did not run to its end.
  "busy",
  "unreachable",
  "failed",
  "aborted",
  "cancelled",
  "expired",
  "window-missed",
  "rejected",
  "withdrawn",
  "not-started",
  "unfinished",
  "not-recorded",
  "test-undone",
  "step-failed",
  "check-failed",
  "partner-lost",
  // Details of an error whose own code covers several causes.
  "invalid-time",
  "status-not-set",
  "management-path",
  "no-save-method",
  "unmatched-lines",
  "unstated-loss",
  "unstated-gain",
  // Placeholders.
  "omitted",
  "other",
] as const;
export type ReasonCode = (typeof REASON_CODES)[number];

export interface ReasonSubject {
  readonly kind:
    | "device"
    | "service"
    | "definition"
    | "pool"
    | "rule"
    | "team"
    | "commit"
    | "plan"
    | "status"
    | "value";
  readonly name: string;
}

/** A reason without its text, for records that have their own. */
export interface ReasonFacts {
  readonly code: ReasonCode;
  readonly subject?: ReasonSubject | undefined;
  /** A command, or advice. */
  readonly remedy?: string | undefined;
}

export interface Reason extends ReasonFacts {
  /** For people. It is complete without the other fields. */
  readonly message: string;
}

export function deviceReason(code: ReasonCode, name: string, message: string): Reason {
  return { code, subject: { kind: "device", name }, message };
}

export function deviceOf({ subject }: ReasonFacts): string | undefined {
  return subject?.kind === "device" ? subject.name : undefined;
}

/** Adds a command as the remedy, and to the message unless that would print it twice. */
export function withCommand(reason: Reason, command: string): Reason {
  const message = reason.message.includes(command) ? reason.message : `${reason.message}. Run: ${command}`;
  return { ...reason, message, remedy: command };
}

export function reasonFacts({ code, subject, remedy }: ReasonFacts): ReasonFacts {
  return { code, subject, remedy };
}

export function reasonMessages(reasons: readonly Reason[]): readonly string[] {
  return reasons.map(({ message }) => message);
}

export function reasonsLine(reasons: readonly Reason[]): string {
  return reasonMessages(reasons).join("; ");
}

const SHOWN_REASONS = 20;
const REASON_CHARACTERS = 400;

/** Cut to what fits in a workflow payload and a journal line. */
export function fewReasons(reasons: readonly Reason[]): readonly Reason[] {
  const shown = reasons.slice(0, SHOWN_REASONS).map(shortened);
  const more = reasons.length - shown.length;
  return more === 0 ? shown : [...shown, { code: "omitted", message: `and ${String(more)} more` }];
}

export function shortened(reason: Reason): Reason {
  if (reason.message.length <= REASON_CHARACTERS) return reason;
  return { ...reason, message: `${reason.message.slice(0, REASON_CHARACTERS - 1)}…` };
}
