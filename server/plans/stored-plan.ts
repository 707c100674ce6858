/** Facts about a stored plan that both the API and the activities read. */
import type { StorePlanRequest } from "../../contract/activities/plan.ts";
import { type ApprovalWindow, commonWindow } from "../../plan/approval/approval-window.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { sharedDocument } from "../../graph/documents/shared-documents.ts";

/** What was asked for and which sections it gave. Outside the plan's digest. */
export interface PlanContents
  extends Pick<StorePlanRequest, "sections" | "unreachable" | "paths" | "options" | "submission"> {
  readonly format: "tenure-plan-contents/1";
}

export function planContents(store: GraphStore, { contents }: Pick<PlanRecord, "contents">): Promise<PlanContents> {
  return sharedDocument((digest) => store.documents.getText(digest), contents);
}

export async function planWindow(store: GraphStore, plan: string): Promise<ApprovalWindow> {
  return commonWindow((await store.approvals(plan)).filter((entry) => entry.kind === "approval"));
}

/** The revision that the plan's own change of desired state became, if it has one and that was committed. */
export async function committedRevision(store: GraphStore, { plan, latest }: PlanView): Promise<number | undefined> {
  if (plan.body === undefined) return undefined;
  const answer = await store.answerTo("revision", `plan/${plan.plan}/revision`);
  return answer === undefined ? latest.revision : Number(answer);
}

export async function appliedDevices(store: GraphStore, plan: string): Promise<ReadonlySet<string>> {
  const outcomes = await store.outcomes(plan);
  return new Set(outcomes.filter(({ outcome }) => outcome.kind === "applied").map(({ device }) => device));
}

/** Who requested the change: a refresh repeats the request of an earlier plan. */
export async function firstAuthor(store: GraphStore, { author, follows, followsAs }: PlanRecord): Promise<string> {
  const earlier = follows !== undefined && followsAs === "refresh" ? await store.plan(follows) : undefined;
  return earlier === undefined ? author : firstAuthor(store, earlier.plan);
}
