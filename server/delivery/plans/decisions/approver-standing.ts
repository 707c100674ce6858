/** An approval counts while its approver could give it. Whatever acts on an earlier approval asks here. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { givenApprovals } from "../../../../graph/reads/plan-reads.ts";
import { type Needs, stillNeeded } from "../../../../plan/approval/approvals.ts";
import { isUndoDue } from "../../../../plan/procedure/steps.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { rolesOfUser } from "../../scopes/scope-refusal.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { checkApprover } from "./approval-rules.ts";
import { type Approval, approvalsOf } from "../lifecycle/read-change.ts";

type StandingContext = Pick<ServerContext, "store" | "access" | "approvalPolicy">;

type Standing =
  /** With the groups that the approver is in now. */
  { readonly kind: "valid"; readonly approval: Approval } | { readonly kind: "lapsed"; readonly message: string };

interface PresentApprovals {
  /** Those whose approvers may still approve the plan, with their present groups. */
  readonly approvals: readonly Approval[];
  /** Empty if the approvals are worth as much as when they were given. */
  readonly lapsed: readonly Reason[];
}

/** Why the plan needs a new approval. Empty for the undo of a procedure's step while that is due. */
export async function lapsedApprovals(context: StandingContext, view: PlanView): Promise<readonly Reason[]> {
  if (isUndoDue(view.plan.step, Date.now())) return [];
  return (await presentApprovals(context, view)).lapsed;
}

export async function presentApprovals(context: StandingContext, { plan }: PlanView): Promise<PresentApprovals> {
  const given = await approvalsOf(context.store, plan.plan);
  const approvals: Approval[] = [];
  const refusals: string[] = [];
  for (const approval of given) {
    const standing = await approverStanding(context, plan, approval);
    if (standing.kind === "valid") approvals.push(standing.approval);
    else refusals.push(standing.message);
  }
  const messages = refusals.length > 0 ? refusals : lostPlaces(plan.approval ?? { approvals: 1 }, given, approvals);
  const facts = { code: "approvals-changed", subject: { kind: "plan", name: plan.plan } } as const;
  const remedy = `tenure plan refresh ${plan.step?.procedure ?? plan.plan}`;
  return { approvals, lapsed: messages.map((message) => ({ ...facts, message, remedy })) };
}

/** Whether this person could approve this plan now. Roles from single sign-on count as they were at the last sign-in. */
export async function approverStanding(
  context: StandingContext,
  plan: PlanRecord,
  approval: Approval,
): Promise<Standing> {
  const { approver, credential } = approval;
  const isUser = context.access?.hasUsers() === true;
  const revoked = isUser ? revocation(context, approval) : undefined;
  if (revoked !== undefined) return { kind: "lapsed", message: revoked };
  const verdict = await checkApprover(context, plan, { approver, isUser, credential });
  if (verdict.kind === "refused") return { kind: "lapsed", message: verdict.message };
  return { kind: "valid", approval: { ...approval, groups: verdict.as.groups, teamsOnly: verdict.as.teamsOnly } };
}

function revocation({ store }: StandingContext, { approver, credential }: Approval): string | undefined {
  if (credential?.kind === "local") return undefined;
  if (rolesOfUser(store, approver) === undefined) return `there is no user ${approver}`;
  const isRevoked = store.users.table.tokens.some(({ id, revoked }) => revoked && id === credential?.id);
  return isRevoked ? `the token with which ${approver} approved was revoked` : undefined;
}

/** A change of groups matters only if it leaves a requirement of the plan unmet. Both lists have the same people. */
function lostPlaces(needs: Needs, given: readonly Approval[], present: readonly Approval[]): readonly string[] {
  const open = stillNeeded(needs, givenApprovals(present));
  if (open.approvals <= stillNeeded(needs, givenApprovals(given)).approvals) return [];
  const left = given.flatMap(({ approver, groups = [] }, index) =>
    groups
      .filter((group) => Object.hasOwn({ ...needs.groups, ...needs.teams }, group))
      .filter((group) => present[index]?.groups?.includes(group) !== true)
      .map((group) => `${approver} is no longer in group ${group}`),
  );
  return left.length > 0 ? left : ["the approval policy has changed, and the approvals no longer suffice"];
}
