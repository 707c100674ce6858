/** Which teams must consent to a plan, and why. A service's team is a group of the approval policy. */
import { compareText } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { ConsentReason, TeamConsent } from "../documents/team-consent.ts";
import { type ApprovalPolicy, type PlanInQuestion, groupsOf, ruleApplies } from "./approval-policy.ts";
import type { GivenApproval, Needs } from "./approvals.ts";

export interface TouchedService extends ConsentReason {
  /** The stored team, before the plan. */
  readonly team: string;
}

const SHOWN_SERVICES = 5;

export function hasOwnerRules({ rules }: ApprovalPolicy): boolean {
  return rules.some(({ owners }) => owners !== undefined);
}

export type ConsentVerdict =
  | { readonly kind: "known"; readonly teams: readonly TeamConsent[] }
  | { readonly kind: "unknown-team"; readonly team: string; readonly service: string };

/**
 * A rule's conditions are tested on the device of each touched node. They do not apply to a change of the service
 * itself, which could otherwise drop its team or its nodes first, in a plan without operations.
 */
export function consentOf(
  policy: ApprovalPolicy,
  plan: PlanInQuestion,
  touched: readonly TouchedService[],
): ConsentVerdict {
  const devices = grouped(plan.devices, ({ name }) => name);
  const needs: { readonly touch: TouchedService; readonly count: number }[] = [];
  for (const touch of touched) {
    const { team, service, change, device = "" } = touch;
    const here = { direction: plan.direction, devices: devices.get(device) ?? [] };
    const rules = policy.rules.filter(
      (rule) =>
        rule.owners !== undefined &&
        (rule.teams?.includes(team) ?? true) &&
        (change.startsWith("service-") || ruleApplies(rule, here)),
    );
    if (rules.length === 0) continue;
    const members = membersOf(policy, team);
    if (members === undefined) return { kind: "unknown-team", team, service };
    needs.push({ touch, count: Math.min(Math.max(...rules.map(({ owners = 1 }) => owners)), members.length) });
  }
  const teams = [...grouped(needs, ({ touch }) => touch.team)].map(([team, own]) => ({
    team,
    approvals: own.reduce((most, { count }) => Math.max(most, count), 0),
    ...examples(own.map(({ touch }) => touch)),
  }));
  return { kind: "known", teams: teams.sort((a, b) => compareText(a.team, b.team)) };
}

export function membersOf({ groups }: ApprovalPolicy, group: string): readonly string[] | undefined {
  return Object.hasOwn(groups, group) ? groups[group] : undefined;
}

/** The teams that cannot consent without an author, because they have too few other members. */
export function teamsNeedingAuthor(
  policy: ApprovalPolicy,
  teams: Readonly<Record<string, number>>,
  authors: readonly string[],
): readonly string[] {
  return Object.entries(teams).flatMap(([team, count]) =>
    (membersOf(policy, team) ?? []).filter((member) => !authors.includes(member)).length < count ? team : [],
  );
}

export type Requirement = Needs & { readonly author: ApprovalPolicy["author"] | undefined };

interface AuthoredPlan {
  readonly policy: ApprovalPolicy | undefined;
  readonly needs: Requirement;
  readonly submitters: readonly string[];
  /** The author of its pull request, whom the Git host has authenticated. */
  readonly opener: string | undefined;
  /** Those of its commits. Anybody can put any name on a commit. */
  readonly authors: readonly string[];
}

/** What a person's approval is worth. `own` is undefined for an author whom no team needs. */
export function approvalBy(
  approver: string,
  { policy, needs, submitters, opener, authors }: AuthoredPlan,
): { readonly own: GivenApproval | undefined; readonly shortTeams: readonly string[] } {
  const excluded = needs.author === "may-not-approve" ? [...submitters, ...authors] : [];
  const groups = policy === undefined ? [] : groupsOf(policy, approver);
  const shortWithout = (people: readonly string[]): readonly string[] =>
    policy === undefined ? [] : teamsNeedingAuthor(policy, needs.teams ?? {}, people);
  const shortTeams = shortWithout(excluded);
  if (!excluded.includes(approver)) return { own: { approver, groups }, shortTeams };
  // Other commit authors do not count: a member could name their whole team, and then consent alone.
  const ownTeams = shortWithout([approver, ...submitters, ...(opener === undefined ? [] : [opener])]);
  const needed = groups.filter((group) => ownTeams.includes(group));
  return { own: needed.length === 0 ? undefined : { approver, groups: needed, teamsOnly: true }, shortTeams };
}

/** The remedy for each team that cannot consent, because too many of its members are authors of the commits. */
export function blockedTeamNotes(plan: AuthoredPlan): readonly string[] {
  const { policy, needs } = plan;
  if (policy === undefined) return [];
  const mayNotConsent = (team: string): readonly string[] =>
    (membersOf(policy, team) ?? []).filter((member) => approvalBy(member, plan).own?.groups.includes(team) !== true);
  return Object.entries(needs.teams ?? {}).flatMap(([team, count]) => {
    const members = mayNotConsent(team);
    if (members.length === 0 || teamsNeedingAuthor(policy, { [team]: count }, members).length === 0) return [];
    const remedy =
      membersOf(policy, team)?.length === 2
        ? "Let one member open the pull request again, and the other review it"
        : "Let a member open the pull request again, without the commits of those who will review it";
    return `Team ${team} cannot consent, because its members are authors of the commits. ${remedy}.`;
  });
}

/** The first reason of each of the first services. */
function examples(touched: readonly TouchedService[]): Pick<TeamConsent, "because" | "more"> {
  const reasons = [...grouped(touched, ({ service }) => service).values()]
    .flatMap((own) => own.slice(0, 1))
    .map(({ team: _team, ...reason }) => reason)
    .sort((a, b) => compareText(a.service, b.service));
  const more = reasons.length - SHOWN_SERVICES;
  return { because: reasons.slice(0, SHOWN_SERVICES), ...(more > 0 && { more }) };
}
