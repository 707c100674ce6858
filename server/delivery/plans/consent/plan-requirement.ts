/** The approvals that a plan needs, by the present labels and services. */
import { DEFAULT_TOLERANCE } from "../../../../plan/state/tables.ts";
import { namesOneThing } from "../../../../analysis/health/plan-state.ts";
import type { PlanOptions } from "../../../../contract/workflows.ts";
import { treeFromItems } from "../../../../codec/items.ts";
import {
  type ApprovalPolicy,
  type DeviceInQuestion,
  forbiddenOn,
  requirementOf,
} from "../../../../plan/approval/approval-policy.ts";
import { type TouchedService, consentOf, hasOwnerRules } from "../../../../plan/approval/team-consent.ts";
import { compareGoal } from "../../../../plan/device/compare-device.ts";
import { type PlanDirection, type PlanHeader, effectClasses } from "../../../../plan/documents/plan-document.ts";
import { classifyOperations } from "../../../../plan/impact.ts";
import { COUNTED_CLASSES, EFFECT_CLASSES, type PolicyClass } from "../../../../plan/operation.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { sectionFacts, storedSection } from "../../../base/stored/plan-document.ts";
import { type DeviceInScope, type ScopeContext, planScope } from "../../../base/stored/plan-scope.ts";
import { devicesLackingChange } from "../../../inventory/transactions/unfinished-plans.ts";
import { type ConsentContext, type PlanChanges, touchedServices } from "./touched-teams.ts";
import { unknownStoredTeam } from "./unknown-team.ts";
import { itemsAfter } from "../../../../services/desired-state.ts";

interface Question extends PlanChanges {
  readonly direction: PlanDirection;
  readonly stateCheck: PlanOptions["stateCheck"];
  /** Leaves a service out. */
  readonly isCovered?: (touch: TouchedService) => boolean;
}

/** Of a device whose change cannot be computed. */
const ANY_IMPACT = [...COUNTED_CLASSES, ...EFFECT_CLASSES];

/** Throws a `RefusedError` if the policy forbids the plan, or does not know the team of a service that the plan touches. */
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
  const asksCheck = policy.rules.some(({ impact }) => impact?.includes("no-check"));
  const devices: DeviceInQuestion[] = [];
  const deleting: DeviceInQuestion[] = [];
  for (const each of scope) {
    const { name = each.device, labels } = (await context.store.device(each.device)) ?? {};
    const impact = asksImpact ? [...(await deviceImpact(context, each))] : [];
    if (asksCheck && (await escapesCheck(context, question, each))) impact.push("no-check");
    devices.push({ name, labels, impact, completesChange: lacking?.has(each.device) === true });
    // A team loses its node also if the device lacks it, so that no operation deletes it.
    if (each.writes !== undefined && each.writes.remove.length > 0) deleting.push({ name, labels, impact: ["delete"] });
  }
  refuseForbidden(policy, forbiddenOn(policy, { direction, devices }));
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

function refuseForbidden({ name }: ApprovalPolicy, devices: readonly string[]): void {
  if (devices.length === 0) return;
  throw new RefusedError(
    `approval policy ${name} forbids a change without the state check on ${namesText(devices)}. ` +
      "Leave out --no-check, and except no wildcard or table from a state check. State an intended loss with --expect-loss",
    [],
  );
}

/** A state check that was asked for by name replaces the default one, so its exceptions can turn that off too. */
async function escapesCheck(
  { store }: ScopeContext,
  { stateCheck, direction, isOwnershipOnly }: Question,
  { section, isDecommissioned }: DeviceInScope,
): Promise<boolean> {
  // A way back has no default check, and neither has a plan of release 0.30.
  if (stateCheck !== "run" && stateCheck !== "skip") return false;
  if (section === undefined)
    return stateCheck === "skip" && direction !== "accept" && !isOwnershipOnly && !isDecommissioned;
  const { operations, state } = await storedSection(store, section);
  if (operations.length === 0) return false;
  if (stateCheck === "skip") return true;
  if (state?.onLoss !== "undo") return false;
  return !state.except.every(namesOneThing) || state.fixedHold === true || (state.tolerance ?? 0) > DEFAULT_TOLERANCE;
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
  if (record === undefined || desired === undefined) return ANY_IMPACT;
  const [schema, profile] = [await context.schemaOf(desired.moduleSet), context.profileOf?.(record)];
  const before = treeFromItems(schema, itemsAfter(desired, undefined));
  const after = treeFromItems(schema, itemsAfter(desired, writes));
  if (before.kind === "error" || after.kind === "error") return ANY_IMPACT;
  const { operations } = compareGoal(after.value, before.value, { defaultsMode: "explicit", towards: "desired-state" });
  if (operations.length === 0) return [];
  const { sessionReset, wholeDevice } = profile?.quirks ?? {};
  const rules = { managementPaths: [], sessionReset: new Set(sessionReset), wholeDevice: new Set(wholeDevice) };
  const meaning = changeReader(profile)(before.value, after.value);
  const classified = classifyOperations(operations, { ...rules, newPeers: meaning.filters.newPeers });
  const classes = new Set<PolicyClass>(classified.map(({ impact }) => impact));
  if (meaning.effects.some(({ filter, paths }) => filter === undefined || paths.length > 0)) classes.add("disruptive");
  for (const each of effectClasses([...meaning.effects, ...meaning.uncomputed(operations)])) classes.add(each);
  // Only a session shows the address and the user of management access, so any change may touch it.
  return [...classes, "management-path"];
}
