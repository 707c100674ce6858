/** The approvals that a plan needs, by the present labels and services. */
import { treeFromItems } from "../../../../codec/items.ts";
import {
  type ApprovalPolicy,
  type DeviceInQuestion,
  requirementOf,
} from "../../../../plan/approval/approval-policy.ts";
import { type TouchedService, consentOf, hasOwnerRules } from "../../../../plan/approval/team-consent.ts";
import { compareGoal } from "../../../../plan/device/compare-device.ts";
import { type PlanDirection, type PlanHeader, effectClasses } from "../../../../plan/documents/plan-document.ts";
import { classifyOperations } from "../../../../plan/impact.ts";
import { COUNTED_CLASSES, POLICY_CLASSES, type PolicyClass } from "../../../../plan/operation.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import { sectionFacts } from "../../../base/stored/plan-document.ts";
import { type DeviceInScope, type ScopeContext, planScope } from "../../../base/stored/plan-scope.ts";
import { devicesLackingChange } from "../../../inventory/transactions/unfinished-plans.ts";
import { type ConsentContext, type PlanChanges, touchedServices } from "./touched-teams.ts";
import { unknownStoredTeam } from "./unknown-team.ts";
import { itemsAfter } from "../../../../services/desired-state.ts";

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
  const ids = scope.map(({ device }) => device);
  const lacking = direction === "enforce" ? await devicesLackingChange(context.store, ids) : undefined;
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

/** The impact classes on one device. If it was not read, they come from the change of its desired configuration. */
async function deviceImpact(
  context: ScopeContext,
  { device, section, writes, isDecommissioned }: DeviceInScope,
): Promise<readonly PolicyClass[]> {
  const { store } = context;
  if (isDecommissioned) return ["whole-device", "delete"];
  if (section !== undefined) {
    const facts = await sectionFacts(context, section);
    return [...COUNTED_CLASSES.filter((each) => each in facts.impact), ...facts.effectClasses];
  }
  if (writes === undefined) return [];
  const [record, desired] = [await store.device(device), await store.desiredDevice(device)];
  if (record === undefined || desired === undefined) return POLICY_CLASSES;
  const [schema, profile] = [await context.schemaOf(desired.moduleSet), context.profileOf?.(record)];
  const before = treeFromItems(schema, itemsAfter(desired, undefined));
  const after = treeFromItems(schema, itemsAfter(desired, writes));
  if (before.kind === "error" || after.kind === "error") return POLICY_CLASSES;
  const { operations } = compareGoal(after.value, before.value, { defaultsMode: "explicit", towards: "desired-state" });
  if (operations.length === 0) return [];
  const { sessionReset, wholeDevice } = profile?.quirks ?? {};
  const rules = { managementPaths: [], sessionReset: new Set(sessionReset), wholeDevice: new Set(wholeDevice) };
  const classes = new Set<PolicyClass>(classifyOperations(operations, rules).map(({ impact }) => impact));
  const meaning = changeReader(profile)(before.value, after.value);
  if (meaning.effects.some(({ filter, paths }) => filter === undefined || paths.length > 0)) classes.add("disruptive");
  for (const each of effectClasses([...meaning.effects, ...meaning.uncomputed(operations)])) classes.add(each);
  // Only a session shows the address and the user of management access, so any change may touch it.
  return [...classes, "management-path"];
}
