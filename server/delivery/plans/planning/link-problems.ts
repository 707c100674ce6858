/** Compares both ends of the links that a plan changes. */
import { type LinkProblem, linkProblems } from "../../../../analysis/links/broken-links.ts";
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import type { PlanLinks } from "../../../intent/links/plan-links.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import type { PlannedChange } from "../pending-change.ts";
import { refuseNewLosses } from "./unstated-losses.ts";

const SHOWN_PROBLEMS = 20;

export async function findLinkProblems(
  request: Pick<StorePlanRequest, "options">,
  { changes, linksOf }: PlanLinks,
): Promise<readonly LinkProblem[]> {
  if (changes.size === 0) return [];
  return linkProblems({
    ...(await linksOf([...changes.keys()])),
    changes,
    stated: request.options.expectLoss ?? [],
    isPerDevice: request.options.policy === "per-device",
  });
}

export async function refuseBrokenLinks(context: ServerContext, { request, links }: PlannedChange): Promise<void> {
  const losses = links.flatMap(({ problem, statement }) => (statement ? { problem, statements: [statement] } : []));
  await refuseNewLosses(context, request, losses);
}

export function linkNotices(problems: readonly LinkProblem[]): readonly string[] {
  const shown = problems.slice(0, SHOWN_PROBLEMS).map(({ problem }) => `${problem}.`);
  const omitted = problems.length - shown.length;
  return omitted === 0 ? shown : [...shown, `${counted(omitted, "more problem")} with links not shown.`];
}
