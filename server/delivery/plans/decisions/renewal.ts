/** The approvals of a pending change can lapse while its devices are down. Another person then renews them. */
import type { ApproveArgs } from "../../../../contract/messages.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { sourceOf } from "../../../../contract/decision-source.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { givenApprovals } from "../../../../graph/reads/plan-reads.ts";
import {
  type GivenApproval,
  type Needs,
  describeProgress,
  isNeeded,
  notNeededText,
  stillNeeded,
} from "../../../../plan/approval/approvals.ts";
import { reasonsLine } from "../../../../plan/review/reason.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { planWindow } from "../../../base/stored/stored-plan.ts";
import { presentRequirement } from "../consent/raised-requirement.ts";
import { type Approver, checkApprover } from "./approval-rules.ts";
import { presentApprovals } from "./approver-standing.ts";
import { whyNotLasting } from "./change-approval.ts";
import { type Refusal, refusal } from "./refusal.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";

export interface Shortfall {
  readonly message: string;
  /** Absent if no approval can be given before a device answers. */
  readonly open?: { readonly record: PlanRecord; readonly given: readonly GivenApproval[] };
}

/** Why the approvals of a partial plan no longer let these devices (ids) catch up. Undefined if they still do. */
export async function approvalShortfall(
  context: ServerContext,
  view: PlanView,
  devices: readonly string[],
): Promise<Shortfall | undefined> {
  const exact = await whyNotLasting(context, view.plan);
  if (exact !== undefined) return { message: exact };
  const present = await presentRequirement(context, view.plan, devices);
  // The plan of one device may need fewer approvals than the change did, so both must be met.
  for (const record of present === undefined ? [view.plan] : [view.plan, { ...view.plan, approval: present }]) {
    const { approvals, lapsed } = await presentApprovals(context, { ...view, plan: record });
    // Two requests of one person may both have been recorded.
    const given = [...new Map(givenApprovals(approvals).map((each) => [each.approver, each])).values()];
    if (stillNeeded(needsOf(record), given).approvals === 0) continue;
    const message = reasonsLine(lapsed) || `it now needs ${describeProgress(needsOf(record), given)}`;
    return { message, open: { record, given } };
  }
  return undefined;
}

/** How this person's approval would count for the devices (ids) that still lack the change. It writes nothing. */
export async function judgeRenewal(
  context: ServerContext,
  view: PlanView,
  devices: readonly string[],
  person: Approver,
): Promise<{ readonly kind: "counts"; readonly as: GivenApproval } | Refusal> {
  const { plan } = view.plan;
  const shortfall = await approvalShortfall(context, view, devices);
  if (shortfall === undefined) return refusal("wrong-state", `plan ${plan} is ${PlanState.partial}`);
  if (shortfall.open === undefined)
    return refusal("wrong-state", `${shortfall.message}; each device gets a plan to approve when it answers`);
  const { record, given } = shortfall.open;
  if (given.some(({ approver }) => approver === person.approver))
    return refusal("already-approved", `${person.approver} has already approved plan ${plan}`);
  const verdict = await checkApprover(context, record, person);
  if (verdict.kind === "refused") return refusal(verdict.code, verdict.message);
  if (isNeeded(needsOf(record), given, verdict.as)) return { kind: "counts", as: verdict.as };
  return refusal("wrong-approver", notNeededText(plan, needsOf(record), given, person.approver));
}

function needsOf({ approval }: PlanRecord): Needs {
  return approval ?? { approvals: 1 };
}

/** The approval keeps the window of the change. Returns the refusal, if there is one. */
export async function renewApproval(
  context: ServerContext,
  view: PlanView,
  devices: readonly string[],
  args: ApproveArgs,
): Promise<Refusal | undefined> {
  const { store } = context;
  const { plan } = view.plan;
  const { digest, approver, comment, credential } = args;
  if (digest !== view.plan.digest) return refusal("wrong-digest", `plan ${plan} has digest ${view.plan.digest}`);
  if (args.hold === "hold" || (args.at ?? args.until) !== undefined)
    return refusal("bad-window", `plan ${plan} has started and keeps its window. Approve it without a time`);
  const isUser = context.access?.hasUsers() === true;
  const judgement = await judgeRenewal(context, view, devices, { approver, isUser, credential });
  if (judgement.kind === "refused") return judgement;
  await store.renewApproval({
    ...judgement.as,
    ...sourceOf(args),
    plan,
    digest,
    comment,
    hold: "start",
    carry: true,
    expires: (await planWindow(store, plan)).until,
    key: `renew/${plan}/${approver}/${String((await store.approvals(plan)).length)}`,
  });
  return undefined;
}
