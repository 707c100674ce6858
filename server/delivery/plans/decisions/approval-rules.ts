/** Whether a person's approval counts. The approval itself, the inbox and a plan's actions all ask here. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { planScopeRefusal, rolesOfUser } from "../../scopes/scope-refusal.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { givenApprovals } from "../../../../graph/reads/plan-reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ApprovalPolicy } from "../../../../plan/approval/approval-policy.ts";
import { type GivenApproval, isNeeded, notNeededText, stateAfter } from "../../../../plan/approval/approvals.ts";
import { authoredCommit, firstAuthor } from "../../../base/stored/stored-plan.ts";
import { type DecisionSource, LOCAL_ISSUER } from "../../../../contract/decision-source.ts";
import { type Requirement, approvalBy, blockedTeamNotes } from "../../../../plan/approval/team-consent.ts";

export interface Approver extends Pick<DecisionSource, "credential"> {
  readonly approver: string;
  /** Authenticated as a user, not only named by a header. */
  readonly isUser: boolean;
}

interface Refusal {
  readonly kind: "refused";
  readonly code: "forbidden" | "author" | "issued-by-author" | "already-approved" | "wrong-state" | "wrong-approver";
  readonly message: string;
}

export type ApprovalVerdict =
  { readonly kind: "counts"; readonly as: GivenApproval; readonly leadsTo: ReturnType<typeof stateAfter> } | Refusal;

type ApproverVerdict =
  { readonly kind: "allowed"; readonly as: GivenApproval; readonly shortTeams: readonly string[] } | Refusal;

interface Rules {
  readonly store: GraphStore;
  readonly approvalPolicy: ApprovalPolicy | undefined;
}

export async function checkApproval(
  rules: Rules,
  { plan: record, state }: PlanView,
  person: Approver,
): Promise<ApprovalVerdict> {
  const { plan } = record;
  const { approver } = person;
  const needs = needsOf(rules, record);
  const given = givenApprovals(await rules.store.approvals(plan));
  if (given.some((each) => each.approver === approver))
    return { kind: "refused", code: "already-approved", message: `${approver} has already approved plan ${plan}` };
  const verdict = await checkApprover(rules, record, person);
  if (verdict.kind === "refused") return verdict;
  const { as: own, shortTeams } = verdict;
  if (state !== PlanState.waiting)
    return { kind: "refused", code: "wrong-state", message: `plan ${plan} is ${state}, not waiting` };
  if (!isNeeded(needs, given, own, shortTeams))
    return { kind: "refused", code: "wrong-approver", message: notNeededText(plan, needs, given, approver) };
  return { kind: "counts", as: own, leadsTo: stateAfter(needs, [...given, { ...own, hold: "start" }]) };
}

/** Whether the present policy and roles let this person approve the plan, whatever its state and other approvals. */
export async function checkApprover(
  rules: Rules,
  record: PlanRecord,
  { approver, isUser, credential }: Approver,
): Promise<ApproverVerdict> {
  const { store, approvalPolicy } = rules;
  const { plan, author } = record;
  const needs = needsOf(rules, record);
  const requester = isUser ? await firstAuthor(store, record) : author;
  const commit = await authoredCommit(store, record);
  const opener = commit?.link.pullRequest?.author;
  const authors = [author, requester, ...(commit?.authors ?? [])];
  const submitters = [author, requester];
  const authored = { policy: approvalPolicy, needs, submitters, opener, authors };
  const { own, shortTeams } = approvalBy(approver, authored);
  if (own === undefined) {
    const role = submitters.includes(approver) ? "the author of" : "an author of the commits in";
    const refusal = `${approver} is ${role} plan ${plan}; another person must approve it`;
    return { kind: "refused", code: "author", message: [refusal, ...blockedTeamNotes(authored)].join(". ") };
  }
  const issuer = credential?.issuers?.find(
    (each) => each !== approver && each !== LOCAL_ISSUER && authors.includes(each),
  );
  if (issuer !== undefined && !authorSuffices(needs))
    return { kind: "refused", code: "issued-by-author", message: issuedByAuthorText(plan, approver, issuer) };
  const holder = rolesOfUser(store, approver);
  const outOfScope =
    holder && (await planScopeRefusal(store, record, { actor: approver, holder, needed: ["approver"] }));
  if (outOfScope !== undefined) return { kind: "refused", code: "forbidden", message: outOfScope };
  return { kind: "allowed", as: own, shortTeams };
}

function needsOf({ approvalPolicy }: Rules, { approval }: PlanRecord): Requirement {
  return approval ?? { approvals: 1, author: approvalPolicy?.author };
}

/** Only then does a token that the author issued gain them nothing. */
function authorSuffices({ author, approvals, groups, teams }: Requirement): boolean {
  return author !== "may-not-approve" && approvals === 1 && (groups ?? teams) === undefined;
}

function issuedByAuthorText(plan: string, approver: string, issuer: string): string {
  return (
    `this token of ${approver} was issued by ${issuer}, an author of plan ${plan}, or derives from one that was; it does not count as another person. ` +
    `Get a token from another admin, or from the local token on the server (tenure logout, then tenure token create --user ${approver})`
  );
}
