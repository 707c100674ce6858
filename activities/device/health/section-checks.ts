import type { DevicePlanDirection } from "../../../contract/plan-state.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { Operation } from "../../../plan/operation.ts";
import { type AssignedCheck, type PlannedChange, planChecks } from "../../../services/health/plan-checks.ts";
import { RefusedError } from "../../to-application-failure.ts";

interface SectionChange extends PlannedChange {
  readonly direction: DevicePlanDirection;
  readonly operations: readonly Operation[];
}

/** A drift plan runs a service's checks only where it writes that service's configuration. Throws RefusedError. */
export function sectionChecks(assigned: readonly AssignedCheck[], change: SectionChange): Pick<PlanSection, "checks"> {
  if (assigned.length === 0) return {};
  const causes = change.operations.flatMap((operation) => operation.causes);
  const written = new Set(causes.flatMap((cause) => ("services" in cause ? cause.services : [])));
  const checks = planChecks(
    assigned.filter(({ service }) => service === undefined || change.direction === "change" || written.has(service)),
    change,
  );
  if (checks.kind === "ok") return checks.value.length === 0 ? {} : { checks: checks.value };
  throw new RefusedError("invalid health check. No plan was made.", checks.diagnostics.slice(0, 1));
}
