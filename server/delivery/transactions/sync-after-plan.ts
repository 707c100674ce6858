/** Whether a device is in sync after a plan's outcome. */
import type { DeviceOutcome } from "../../../contract/plan-state.ts";
import type { PlanOptions } from "../../../contract/workflows.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import { type Finding, isUncompared, isUndecided, uncomparedText } from "../../../plan/finding.ts";
import { PARTLY_COMPARED } from "../../inventory/devices/sync-status.ts";
import { causedBySection, unexplainedChanges } from "../../inventory/devices/accepted-unmanaged.ts";
import { compareStoredRead } from "../../inventory/devices/comparable-goal.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { hasChangedGoal } from "../plans/staleness/changed-goals.ts";
import { DRIFT, type DeviceCondition, NO_DRIFT } from "../../inventory/devices/record-condition.ts";
import { storedSection } from "../../base/stored/plan-document.ts";

export type SyncAfterPlan = Pick<DeviceCondition, "status" | "reason" | "message">;

export interface PlanOutcome {
  readonly outcome: Pick<DeviceOutcome, "device" | "kind" | "message" | "observation">;
  /** Digest; undefined if the plan has no section for the device. */
  readonly section: string | undefined;
  /** Digest of the observation before the write, if it is not the section's. */
  readonly before?: string | undefined;
  /** The revision of desired state to compare with. */
  readonly revision: number;
  readonly unrelated: PlanOptions["unrelated"];
}

/** Undefined if the device was neither written nor read, so that what was known of it still holds. */
export async function syncAfterPlan(context: ServerContext, planned: PlanOutcome): Promise<SyncAfterPlan | undefined> {
  const { kind, message, observation } = planned.outcome;
  if (kind === "unknown" || kind === "compensation-refused")
    return { status: "unknown", reason: "OutcomeUnknown", message: message ?? "the outcome is not known" };
  try {
    if (await hasUnmanagedDrift(context, planned)) return DRIFT;
    if (await isAsPlanned(context, planned))
      return { status: "true", reason: "Applied", message: "verified against the expected state" };
    const compared = observation === undefined ? undefined : await compareRead(context, observation, planned);
    if (compared !== undefined) return compared;
  } catch (error) {
    // The revision may have been pruned, or be missing from a restored backup.
    if (!isStoreError(error, "pruned") && !isStoreError(error, "unknown-revision")) throw error;
  }
  if (kind === "not-applied") return undefined;
  const reason = kind === "applied" ? "Applied" : "NotApplied";
  return {
    status: "unknown",
    reason,
    message: message ?? "not compared with the desired configuration since the plan",
  };
}

async function hasUnmanagedDrift(context: ServerContext, { outcome, section, before }: PlanOutcome): Promise<boolean> {
  if (outcome.observation === undefined) return false;
  const explain = async () =>
    outcome.kind === "applied" && section !== undefined ? causedBySection(context, section, before) : () => false;
  return (await unexplainedChanges(context, await readObservation(context.read, outcome.observation), explain)) > 0;
}

/** The usual case, which needs no comparison: the plan covered every difference and nothing else changed. */
async function isAsPlanned(
  context: ServerContext,
  { outcome, section, revision, unrelated }: PlanOutcome,
): Promise<boolean> {
  if (outcome.kind !== "applied" || section === undefined || unrelated === "allow") return false;
  const { operations, findings, goalAfter } = await storedSection(context.store, section);
  // After a write, a message reports a difference from the expected state.
  if ((operations.length > 0 && outcome.message !== undefined) || findings.some(isRemainingDrift)) return false;
  return !(await hasChangedGoal(context, { device: outcome.device, goalAfter, revision }));
}

function isRemainingDrift(finding: Finding): boolean {
  return (finding.kind === "drift" && finding.scope === "unrelated") || isUndecided(finding) || isUncompared(finding);
}

/** The comparison of a drift check, on the transaction's last read. Undefined if the modules differ. */
async function compareRead(
  context: ServerContext,
  observation: string,
  { outcome: { device }, revision }: PlanOutcome,
): Promise<SyncAfterPlan | undefined> {
  const compared = await compareStoredRead(context, observation, revision);
  if (compared === undefined) return undefined;
  if (compared.inSync && compared.findings.some(isUncompared)) {
    const name = (await context.store.device(device))?.name ?? device;
    return { status: "unknown", reason: PARTLY_COMPARED, message: uncomparedText(name) };
  }
  return compared.inSync ? NO_DRIFT : DRIFT;
}
