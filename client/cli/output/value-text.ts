/** Formats single values for terminal output. */
import type { ConditionLine } from "../../../contract/api/common.ts";
import type { DeviceView, SyncState } from "../../../contract/api/devices/views.ts";
import type { RevisionCause } from "../../../contract/activities/transaction.ts";
import type { HostKeyPolicy } from "../../../contract/device-reference.ts";
import type { Item } from "../../../model/item.ts";
import { type Value, displayValue } from "../../../model/value.ts";
import type { Setter } from "../../../services/desired-state.ts";
import { setterText } from "../../../services/ownership/setter-text.ts";
import { table } from "./table.ts";
import { type CommitLink, shortCommit } from "../../../contract/commit.ts";
import type { ProposalFinding } from "../../../contract/documents.ts";
import { shownReason } from "../../../contract/attribution.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import { shownZone } from "./zone.ts";

const MAX_OPAQUE = 60;

export function itemText(item: Item | undefined): string {
  if (item === undefined) return "nothing";
  switch (item.kind) {
    case "container":
    case "entry":
      return "present";
    case "leaf":
    case "leaf-list-entry":
      return displayValue(item.value);
    case "anydata":
      return item.content.length > MAX_OPAQUE ? `${item.content.slice(0, MAX_OPAQUE)}…` : item.content;
    case "order":
      return `order ${item.order.join(", ")}`;
  }
}

export function valueText(value: Value | undefined): string {
  if (value === undefined || (value.kind === "plain" && value.type === "empty")) return "present";
  return displayValue(value) || '""';
}

export function setByText(setter: Setter | undefined): string {
  return setter === undefined ? "" : setterText(setter);
}

export function causeText(cause: RevisionCause, why?: string): string {
  const commit = "commit" in cause ? cause.commit : undefined;
  const source = sourceText(cause) + (commit === undefined ? "" : `, commit ${commitText(commit)}`);
  const reason = shownReason(cause, why);
  return reason === undefined ? source : `${reason} (${source})`;
}

/** A terminal makes the URL a link. */
export function commitText({ id, url }: CommitLink): string {
  return url ?? shortCommit(id);
}

function sourceText(cause: RevisionCause): string {
  switch (cause.kind) {
    case "import":
    case "record":
      return `${cause.kind} ${cause.submission}`;
    case "rekey":
      return `secrets key rotated to ${cause.to}`;
    case "change":
    case "accept":
    case "adopted":
      return `${cause.kind} plan ${cause.plan}`;
  }
}

/** Drift and a missing import are still true of a device that does not answer. */
export function deviceStatusText({ sync, isUnreachable }: Pick<DeviceView, "sync" | "isUnreachable">): string {
  if (isUnreachable !== true) return syncText(sync);
  return sync.kind === "unchecked" ? "unreachable" : `unreachable, ${syncText(sync)}`;
}

export function syncText(sync: SyncState): string {
  switch (sync.kind) {
    case "not-imported":
      return "not imported";
    case "unchecked":
      return uncheckedText(sync);
    case "in-sync":
      return "in sync";
    case "drift":
      return "drift";
  }
}

/** A finding about an earlier revision is written in the past tense. */
function uncheckedText({
  desired,
  last,
  readFailed,
  reason,
}: Extract<SyncState, { readonly kind: "unchecked" }>): string {
  if (readFailed === true) return "unknown since a read failed";
  if (reason !== undefined) return `unknown: ${reason}`;
  if (last === undefined) return `unknown for revision ${desired}`;
  const was = last.kind === "in-sync" ? "was in sync" : "had drift";
  return `unknown for revision ${desired} (${was} at revision ${last.revision})`;
}

/** A table after a blank line, or nothing. */
export function conditionsText(conditions: readonly ConditionLine[]): string {
  const rows = conditions
    .filter(({ internal }) => !internal)
    .map(({ type, status, reason, message, revision, describes, time }) => {
      const of =
        revision === undefined ? "" : describes === "current" ? String(revision) : `${revision}, changed since`;
      return [type, status, reason, message, of, timeText(time)];
    });
  const head = ["condition", "status", "reason", "message", "revision", "since"];
  return rows.length === 0 ? "" : `\n${table(head, rows, "")}`;
}

export function hostKeyText(policy: HostKeyPolicy): string {
  switch (policy.kind) {
    case "pinned":
      return policy.sha256;
    case "accept-new":
      return "accepts a new key";
    case "unknown":
      return "unknown";
  }
}

/** To the millisecond, in the team's zone: as exact as `--at` needs it. */
export function instantText(time: string): string {
  return timestampText(Date.parse(time), shownZone()).replace(/(?<=^.{19})/u, time.slice(19, -1));
}

/** To the second, in the team's zone. */
export function timeText(time: string): string {
  return timestampText(Date.parse(time), shownZone());
}

export function findingText({ severity, name, path, message, code }: ProposalFinding): string {
  return `${severity}: device ${name} ${path}: ${message} [${code}]`;
}
