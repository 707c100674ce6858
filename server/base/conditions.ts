import type { ConditionLine } from "../../contract/api/common.ts";
import type { ConditionView } from "../../graph/reads.ts";

/** These conditions store the server's own state, because conditions survive a prune. */
const INTERNAL = new Set(["Exported", "FullyManaged", "Rekeyed", "Retried", "Seen", "Taught", "UnmanagedAccepted"]);

export function conditionLine(condition: ConditionView): ConditionLine {
  const { type, status, reason, message, path, revision, time } = condition;
  const describes = condition.describes === "current" ? "current" : "earlier";
  return { type, status, reason, message, path, revision, describes, time, internal: INTERNAL.has(type) || undefined };
}
