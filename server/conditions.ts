import type { ConditionLine } from "../contract/api/common.ts";
import type { ConditionView } from "../graph/reads.ts";

export function conditionLine(condition: ConditionView): ConditionLine {
  const { type, status, reason, message, path, revision, time } = condition;
  const describes = condition.describes === "current" ? "current" : "earlier";
  return { type, status, reason, message, path, revision, describes, time };
}
