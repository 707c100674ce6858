import type { ChecksDocument } from "../../../contract/documents.ts";
import { timingRefusal } from "../../../plan/documents/health-check.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { Operation } from "../../../plan/operation.ts";
import { type PlannedChange, planChecks, unsupported } from "../../../analysis/health/plan-checks.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { deletedPrefixes } from "../../../analysis/health/deleted-prefixes.ts";
import { countsOnlyMark, planState } from "../../../analysis/health/plan-state.ts";
import { hasTables } from "./read-tables.ts";

interface SectionChange extends PlannedChange {
  readonly decisionMs: number;
  readonly operations: readonly Operation[];
}

/** Throws RefusedError. */
export function sectionChecks(
  assigned: ChecksDocument | undefined,
  change: SectionChange,
): Pick<PlanSection, "checks" | "state" | "deletedPrefixes"> {
  // Also without a check of its own: the plan may be a step of a procedure.
  const deleted = change.operations.length === 0 ? [] : deletedPrefixes(change);
  return { ...(assigned && assignedChecks(assigned, change)), ...(deleted.length > 0 && { deletedPrefixes: deleted }) };
}

function assignedChecks(assigned: ChecksDocument, change: SectionChange): Pick<PlanSection, "checks" | "state"> {
  const causes = change.operations.flatMap((operation) => operation.causes);
  const written = new Set(causes.flatMap((cause) => ("services" in cause ? cause.services : [])));
  const skipped = new Set(assigned.ifWritten.filter((service) => !written.has(service)));
  const checks = planChecks(
    assigned.checks.filter(({ service }) => service === undefined || !skipped.has(service)),
    change,
  );
  if (checks.kind === "error")
    throw new RefusedError("invalid health check. No plan was made.", checks.diagnostics.slice(0, 1));
  const state = change.operations.length === 0 ? undefined : sectionState(assigned, change);
  const refusal = timingRefusal([...checks.value, ...(state?.onLoss === "undo" ? [state] : [])], change.decisionMs);
  if (refusal !== undefined) throw new RefusedError(`${refusal}. No plan was made.`, []);
  return { ...(checks.value.length > 0 && { checks: checks.value }), ...(state && { state }) };
}

function sectionState({ checks, witnesses = [] }: ChecksDocument, change: SectionChange): PlanSection["state"] {
  const state = planState(
    checks.filter((spec) => spec.check === "state"),
    witnesses,
  );
  if (state?.onLoss !== "undo") return state;
  if (hasTables(change)) return { ...state, ...countsOnlyMark(change.profile) };
  const refusal = unsupported("state tables");
  throw new RefusedError(
    "invalid health check. No plan was made.",
    refusal.kind === "error" ? refusal.diagnostics : [],
  );
}
