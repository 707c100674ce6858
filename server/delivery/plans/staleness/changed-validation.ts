/** A plan that was made under another validation policy is judged again by the present one. */
import { digestOf } from "../../../../graph/canonical-json.ts";
import { loadTree } from "../../../../graph/documents/content-trees.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import type { ValidationFinding } from "../../../../model/validation/finding.ts";
import { type ValidationPolicy, withExemptions } from "../../../../model/validation/policy.ts";
import type { PlanDirection, PlanSection } from "../../../../plan/documents/plan-document.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import { findingsNewTo, judgeChange, refusedBy } from "../../../../plan/validation-findings.ts";
import { loadSectionBase } from "../../../inventory/transactions/section-base.ts";
import { policyDocument } from "../../../intent/validation-policy.ts";
import type { PendingChange } from "../pending-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { GoalContext } from "./changed-goals.ts";

export function validationInputs({ validationPolicy }: GoalContext): Promise<string> {
  return Promise.resolve(validationPolicy === undefined ? "" : digestOf(policyDocument(validationPolicy)));
}

export async function validationStaleness(
  context: GoalContext,
  { plan, body }: PendingChange,
): Promise<readonly Reason[]> {
  const { store, validationPolicy: policy } = context;
  if (policy === undefined || plan === undefined || plan.record.direction === "export") return [];
  const { direction } = plan.record;
  const { sections, paths } = await planContents(store, plan.record);
  // A drift plan for whole devices ends in a state that one side already has.
  if (direction !== "change" && paths.length === 0) return [];
  const digest = digestOf(policyDocument(policy));
  // A body that is still to be committed changes all devices.
  for (const entry of body === undefined ? entriesFor(sections, plan.devices) : sections) {
    const section = await storedSection(store, entry.section);
    if (section.validationPolicy === digest) continue;
    const [violation] = await violations(context, policy, direction, section);
    if (violation === undefined) continue;
    const message = `validation policy ${policy.name} no longer allows the change of ${section.name} at ${violation.path} (${violation.code})`;
    return [deviceReason("validation-changed", section.name, message)];
  }
  return [];
}

/** What compiling and planning would refuse: new errors in the running or in the desired configuration. */
async function violations(
  { read, schemaOf }: GoalContext,
  policy: ValidationPolicy,
  direction: PlanDirection,
  section: PlanSection,
): Promise<readonly ValidationFinding[]> {
  const schema = await schemaOf(section.moduleSet);
  const { planned, expected, profile } = await loadSectionBase(read, schema, section);
  const goalBefore = await loadTree(read, schema, section.goalBefore, planned);
  const goalAfter = await loadTree(read, schema, section.goalAfter, goalBefore);
  const rules = withExemptions(policy, profile.quirks.exemptions);
  const inRunning = refusedBy(judgeChange(planned, expected, rules));
  const inDesired = refusedBy(judgeChange(goalBefore, goalAfter, rules));
  if (direction === "change") return [...inRunning, ...inDesired];
  return direction === "accept" ? findingsNewTo(planned, inDesired) : findingsNewTo(goalAfter, inRunning);
}
