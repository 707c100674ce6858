import type { ChecksDocument } from "../../../contract/documents.ts";
import { type CheckTiming, timingRefusal } from "../../../plan/documents/health-check.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { Operation } from "../../../plan/operation.ts";
import { type PlannedChange, planChecks, unsupported } from "../../../analysis/health/plan-checks.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { deletedPrefixes } from "../../../analysis/health/deleted-prefixes.ts";
import { countsOnlyMark, defaultState, planState } from "../../../analysis/health/plan-state.ts";
import { type ReachInputs, changeReach } from "../../../analysis/health/change-reach.ts";
import { changedSettings } from "../../../analysis/health/changed-settings.ts";
import { subjectsDown } from "../../../analysis/health/expected-state.ts";
import { differingSettings } from "../../../analysis/health/group-settings.ts";
import { isManagedInBand } from "../../../analysis/health/in-band.ts";
import { readFacts } from "../../../analysis/links/read-facts.ts";
import type { PlanOptions } from "../../../contract/workflows.ts";
import type { DevicePlan } from "../../../plan/section/plan-device.ts";
import { comparesBindings } from "../../../services/filters/filter-changes.ts";
import { touchesOnlyUnusedFilters } from "../../../services/filters/unused-filters.ts";
import { hasTables } from "./read-tables.ts";

interface SectionChange extends PlannedChange, Pick<DevicePlan, "routing" | "filters" | "effects"> {
  readonly decisionMs: number;
  readonly operations: readonly Operation[];
  /** The address that Tenure's session leads to. */
  readonly address: string | undefined;
  /** Undefined for a plan that gets no default check, and none of its rules. */
  readonly stateCheck: PlanOptions["stateCheck"];
  readonly isDrain: PlanOptions["isDrain"];
  readonly checkTiming: PlanOptions["checkTiming"];
}

type SectionChecks = Pick<PlanSection, "checks" | "state" | "deletedPrefixes" | "takesDown">;

const NO_CHECKS: ChecksDocument = { format: "tenure-checks/1", checks: [], ifWritten: [] };

/** Throws RefusedError. */
export function sectionChecks(assigned: ChecksDocument | undefined, change: SectionChange): SectionChecks {
  const named = assigned && assignedChecks(assigned, change);
  const settings = change.operations.length === 0 ? [] : changedSettings(change, change.operations);
  if (settings.length === 0 || touchesOnlyUnusedFilters(change)) return { ...named };
  // Also without a check of its own: the plan may be a step of a procedure.
  const deleted = deletedPrefixes(change);
  const takesDown = subjectsDown(change);
  const state = checkedState(assigned ?? NO_CHECKS, named?.state, change, { settings, takesDown });
  return {
    ...named,
    ...(state && { state }),
    ...(deleted.length > 0 && { deletedPrefixes: deleted }),
    ...(takesDown.interfaces.length + takesDown.sessions.length > 0 && { takesDown }),
  };
}

/** For a change that is not inert: the state check that was asked for, or else the default one. */
function checkedState(
  { checks, witnesses = [] }: ChecksDocument,
  named: PlanSection["state"],
  change: SectionChange,
  changed: Pick<ReachInputs, "settings" | "takesDown">,
): PlanSection["state"] {
  const { stateCheck, checkTiming = {}, profile, routing = [], filters = [] } = change;
  const isNamed = named?.onLoss === "undo";
  if (stateCheck !== "run" && !(isNamed && stateCheck === "skip")) return named;
  const requested = checks.filter(({ service }) => service === undefined);
  if (!hasTables(change)) return named ?? { ...defaultState([], []), noTables: true };
  const mark = countsOnlyMark(profile);
  const reach = changeReach({
    ...changed,
    facts: readFacts(change.before, profile),
    routing,
    filters,
    listsRoutes: mark.countsOnly === undefined,
    differingSettings: comparesBindings(profile, change.before)
      ? differingSettings(change, changed.settings)
      : undefined,
  });
  const comparisons = requested.filter(({ check }) => check === "state" || check === "bgp" || check === "interfaces");
  const isFixed = [checkTiming, ...comparisons].some(({ hold }) => hold !== undefined);
  const state = isNamed ? named : defaultState(requested, witnesses, checkTiming);
  // The default settling time is shortened to fit.
  refuseLongChecks([checkTiming.settle === undefined ? { ...state, settleSeconds: 0 } : state], change);
  return {
    ...state,
    ...mark,
    reach: isManagedInBand(change, change.operations, change.address) ? { ...reach, isInBand: true } : reach,
    ...(isFixed && { fixedHold: true }),
    ...(change.isDrain && { isDrain: true }),
  };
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
  refuseLongChecks([...checks.value, ...(state?.onLoss === "undo" ? [state] : [])], change);
  return { ...(checks.value.length > 0 && { checks: checks.value }), ...(state && { state }) };
}

function refuseLongChecks(timings: readonly CheckTiming[], { decisionMs }: SectionChange): void {
  const refusal = timingRefusal(timings, decisionMs);
  if (refusal !== undefined) throw new RefusedError(`${refusal}. No plan was made.`, []);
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
