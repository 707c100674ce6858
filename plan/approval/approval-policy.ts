/**
 * Who has to approve a plan, and how many. An approval policy asks for more eyes where more can break: by what the operations may do to the
 * network, by the direction of the plan, by its devices. What it asks of a plan stands in the plan's header, so the digest covers it.
 */
import { type SelectableDevice, selects } from "../../model/device-selector.ts";
import type { PolicyClass } from "../operation.ts";
import type { ApprovalRequirement, PlanDirection } from "../documents/plan-document.ts";
import type { TeamConsent } from "../documents/team-consent.ts";

export interface ApprovalPolicy {
  readonly name: string;
  /** Whether who made a plan may be among those who approve it. */
  readonly author: ApprovalRequirement["author"];
  /** People by the name of their group. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  readonly rules: readonly ApprovalRule[];
  /** False: an approval is for one exact plan, and never for a later plan or a late device. */
  readonly lastingApprovals?: boolean;
  /** The setting `approval.expiresAfter`. Absent: approvals do not expire. */
  readonly expiresAfterMs?: number;
  /** Nobody configured it: it applies because there are users. Plans from before the first user keep their terms. */
  readonly isDefault?: true;
}

/** Applies to a plan where each given condition holds; impact and devices at one device together. */
export interface ApprovalRule extends ApprovalNeeds {
  /** An operation of one of these classes. */
  readonly impact?: readonly PolicyClass[];
  readonly direction?: readonly PlanDirection[];
  /** Names or selectors. */
  readonly devices?: readonly string[];
  readonly author?: "may-not-approve";
  /** So many approvals from the team of each service that the plan touches. */
  readonly owners?: number;
  /** Limits `owners` to these teams. */
  readonly teams?: readonly string[];
  /** No approval is enough. Only for the class `no-check`. */
  readonly forbid?: true;
}

/** So many people, and of each group so many of them. */
export interface ApprovalNeeds {
  readonly approvals?: number;
  readonly groups?: Readonly<Record<string, number>>;
}

/** What a policy looks at. */
export interface PlanInQuestion {
  readonly direction: PlanDirection;
  readonly devices: readonly DeviceInQuestion[];
}

export interface DeviceInQuestion extends SelectableDevice {
  readonly impact: readonly PolicyClass[];
  /** The plan sends it a change that an earlier plan did not deliver, so the rules for changes apply too. */
  readonly completesChange?: boolean;
}

/** The policy where none is configured: one person approves everything. */
export function onePersonPolicy(author: ApprovalRequirement["author"]): ApprovalPolicy {
  return { name: author === "may-approve" ? "author-may-approve" : "another-person", author, groups: {}, rules: [] };
}

/** What all rules that apply ask for together: of each the strictest. Without any, one approval by anybody. */
export function requirementOf(
  policy: ApprovalPolicy,
  plan: PlanInQuestion,
  consent: readonly TeamConsent[] = [],
): ApprovalRequirement {
  const rules = policy.rules.filter((rule) => ruleApplies(rule, plan));
  const { approvals, groups } = strictest([...rules, ...consent]);
  return {
    policy: policy.name,
    approvals,
    author: rules.some((rule) => rule.author !== undefined) ? "may-not-approve" : policy.author,
    ...(Object.keys(groups).length === 0 ? {} : { groups }),
    ...(consent.length === 0 ? {} : { teams: Object.fromEntries(consent.map((each) => [each.team, each.approvals])) }),
  };
}

/** The names of the devices on which a rule forbids the plan. */
export function forbiddenOn({ rules }: ApprovalPolicy, { direction, devices }: PlanInQuestion): readonly string[] {
  const forbidding = rules.filter(({ forbid }) => forbid);
  return devices
    .filter((device) => forbidding.some((rule) => ruleApplies(rule, { direction, devices: [device] })))
    .map(({ name }) => name);
}

/** Could the approvals that meet `fixed` fall short of `now`? Teams are not compared. */
export function asksMore(now: ApprovalRequirement, fixed: ApprovalRequirement): boolean {
  const groups = new Map(Object.entries(fixed.groups ?? {}));
  return (
    now.approvals > fixed.approvals ||
    (now.author === "may-not-approve" && fixed.author === "may-approve") ||
    Object.entries(now.groups ?? {}).some(([group, count]) => count > (groups.get(group) ?? 0))
  );
}

export function strictest(needs: readonly ApprovalNeeds[]): Required<ApprovalNeeds> {
  const groups = new Map<string, number>();
  for (const each of needs) {
    for (const [group, count] of Object.entries(each.groups ?? {}))
      groups.set(group, Math.max(groups.get(group) ?? 0, count));
  }
  const ofGroups = [...groups.values()].reduce((sum, count) => sum + count, 0);
  const approvals = Math.max(1, ofGroups, ...needs.map((each) => each.approvals ?? 1));
  return { approvals, groups: Object.fromEntries(groups) };
}

/** The groups that a person is in, sorted. */
export function groupsOf({ groups }: ApprovalPolicy, person: string): readonly string[] {
  return Object.entries(groups)
    .filter(([, people]) => people.includes(person))
    .map(([group]) => group)
    .sort();
}

export function ruleApplies({ direction, devices, impact }: ApprovalRule, plan: PlanInQuestion): boolean {
  const hasDirection = direction?.includes(plan.direction) ?? true;
  if (hasDirection && devices === undefined && impact === undefined) return true;
  return plan.devices.some(
    (device) =>
      (hasDirection || (device.completesChange === true && direction?.includes("change") === true)) &&
      (devices?.some((each) => selects(each, device)) ?? true) &&
      (impact?.some((each) => device.impact.includes(each)) ?? true),
  );
}
