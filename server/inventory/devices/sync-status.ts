/** The one decision on a device's sync status. Pure; `device-views.ts` gathers the facts. */
import type { SyncState } from "../../../contract/api/devices/views.ts";
import type { ConditionView } from "../../../graph/reads.ts";
import { ageText } from "../../../plan/text/value-text.ts";

/** The reason of an unknown `InSync` condition after a read of which a part was not compared. Its message names the part. */
export const PARTLY_COMPARED = "PartlyCompared";

export interface SyncFacts {
  /** The newest revision that changed the device. Undefined before its first import. */
  readonly newest: number | undefined;
  /** The condition `InSync`. Undefined if there is none, or if it cannot be trusted. */
  readonly condition:
    | Pick<ConditionView, "status" | "reason" | "message" | "time" | "revision" | "describes">
    | undefined;
  readonly readFailed: boolean;
  /** The time since the last comparison, if that is too long. */
  readonly overdueMs: number | undefined;
}

type Unchecked = Extract<SyncState, { readonly kind: "unchecked" }>;

/** A comparison that is old, is about an older revision, or matched before a failed read is reported only as `last`. */
export function syncStatus(facts: SyncFacts): SyncState {
  const { newest, condition, readFailed } = facts;
  if (newest === undefined) return { kind: "not-imported" };
  const gap = gapOf(facts);
  const unchecked = { kind: "unchecked", desired: newest, ...gap } as const;
  if (condition === undefined || condition.status === "unknown") return unchecked;
  const { time: since, message, status, describes } = condition;
  const kind = status === "true" ? "in-sync" : "drift";
  if (describes !== "current") return { ...unchecked, last: { kind, revision: describes.revision, since } };
  const last = { kind, revision: condition.revision ?? newest, since } as const;
  if (kind === "in-sync" && readFailed) return { ...unchecked, last, readFailed };
  if (gap !== undefined) return { ...unchecked, last };
  return kind === "in-sync" ? { ...last, kind } : { ...last, kind, message };
}

function gapOf({ condition, overdueMs }: SyncFacts): Pick<Unchecked, "cause" | "reason"> | undefined {
  if (overdueMs !== undefined) return { cause: "old", reason: `not compared for ${ageText(overdueMs)}` };
  const isPartial = condition?.status === "unknown" && condition.reason === PARTLY_COMPARED;
  return isPartial ? { cause: "partial", reason: condition.message } : undefined;
}
