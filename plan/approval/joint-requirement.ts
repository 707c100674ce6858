/** The approvals that cover several plans at once. */
import { groupBy } from "../../model/grouped.ts";
import type { PlanHeader } from "../documents/plan-document.ts";
import { strictest } from "./approval-policy.ts";

type Requirement = Pick<PlanHeader, "approval" | "consent">;

/** All that any of them needs. */
export function jointRequirement(first: Requirement, others: readonly Requirement[]): Requirement {
  const all = [first, ...others];
  const { approvals, groups } = strictest(all.map(({ approval }) => approval));
  const byTeam = groupBy(
    all.flatMap(({ consent = [] }) => consent),
    ({ team }) => team,
  );
  const consent = byTeam.map((own) => ({ ...own[0], approvals: Math.max(...own.map((each) => each.approvals)) }));
  const barsAuthor = all.some(({ approval }) => approval.author === "may-not-approve");
  return {
    approval: {
      policy: first.approval.policy,
      approvals,
      author: barsAuthor ? "may-not-approve" : "may-approve",
      ...(Object.keys(groups).length > 0 && { groups }),
      ...(consent.length > 0 && { teams: Object.fromEntries(consent.map((each) => [each.team, each.approvals])) }),
    },
    ...(consent.length > 0 && { consent }),
  };
}
