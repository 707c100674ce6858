/** The approvals that a plan needs, by the present labels and services. */
import { type ApprovalPolicy, type DeviceInQuestion, requirementOf } from "../../../plan/approval/approval-policy.ts";
import { type TouchedService, consentOf, hasOwnerRules } from "../../../plan/approval/team-consent.ts";
import type { PlanDirection, PlanHeader } from "../../../plan/documents/plan-document.ts";
import { planScope } from "../plan-scope.ts";
import { devicesLackingChange } from "../unfinished-plans.ts";
import { deviceImpact } from "./device-impact.ts";
import { type ConsentContext, type PlanChanges, touchedServices } from "./touched-teams.ts";
import { unknownStoredTeam } from "./unknown-team.ts";

interface Question extends PlanChanges {
  readonly direction: PlanDirection;
  /** Leaves a service out. */
  readonly isCovered?: (touch: TouchedService) => boolean;
}

/** Throws a `RefusedError` if the policy does not know the team of a service that the plan touches. */
export async function planRequirement(
  context: ConsentContext,
  policy: ApprovalPolicy,
  question: Question,
): Promise<Pick<PlanHeader, "approval" | "consent">> {
  const { direction, isCovered = () => false } = question;
  const scope = planScope(question);
  const read = scope.flatMap(({ device, section }) => (section === undefined ? [] : device));
  const lacking = direction === "enforce" ? await devicesLackingChange(context.store, read) : undefined;
  const asksImpact = policy.rules.some(({ impact }) => impact !== undefined);
  const devices: DeviceInQuestion[] = [];
  const deleting: DeviceInQuestion[] = [];
  for (const each of scope) {
    const { name = each.device, labels } = (await context.store.device(each.device)) ?? {};
    const impact = asksImpact ? await deviceImpact(context, each) : [];
    devices.push({ name, labels, impact, completesChange: lacking?.has(each.device) === true });
    // A team loses its node also if the device lacks it, so that no operation deletes it.
    if (each.writes !== undefined && each.writes.remove.length > 0) deleting.push({ name, labels, impact: ["delete"] });
  }
  const touched = hasOwnerRules(policy) ? await touchedServices(context, question) : [];
  const verdict = consentOf(
    policy,
    { direction, devices: [...devices, ...deleting] },
    touched.filter((each) => !isCovered(each)),
  );
  if (verdict.kind === "unknown-team") throw unknownStoredTeam(policy, verdict);
  const { teams } = verdict;
  return {
    approval: requirementOf(policy, { direction, devices }, teams),
    ...(teams.length > 0 && { consent: teams }),
  };
}
