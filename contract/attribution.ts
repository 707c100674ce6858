/** How the CLI and the console name a change and the people behind it. */
import type { AuditEntry } from "./api/identity/views.ts";
import type { CommitLink, PutCommit } from "./commit.ts";
import { UNVERIFIED, isVerified } from "./decision-source.ts";
import type { PlanOptions } from "./workflows.ts";
import type { PlanCaption } from "./workflows/apply-report.ts";

interface People {
  readonly requestedBy?: string | undefined;
  readonly plannedAgainBy?: string | undefined;
  readonly agent?: string | undefined;
  readonly approvers?: readonly string[] | undefined;
}

export function requester(commit: CommitLink | undefined, authors: readonly string[] = []): string | undefined {
  return commit?.pullRequest?.author ?? (authors.join(", ") || undefined);
}

/** `anna via ci, approved by ben`, or `anna, planned again by carl, approved by ben`. */
export function peopleText(actor: string | undefined, people: People): string {
  const { requestedBy, plannedAgainBy, agent, approvers = [] } = people;
  const names =
    plannedAgainBy === undefined
      ? [...new Set([requestedBy, actor])].filter(Boolean).join(" via ")
      : `${requestedBy ?? "unknown"}, planned again by ${plannedAgainBy}`;
  const person = names + (agent ? ` (agent ${agent})` : "");
  return approvers.length === 0 ? person : `${person}, approved by ${approvers.join(", ")}`;
}

export function shownTitle(plan: { readonly title: string; readonly commit?: CommitLink | undefined }): string {
  return plan.commit?.pullRequest?.title ?? plan.title;
}

/** The title that Temporal's UI may show. */
export function givenTitle({
  title,
  isTitleDerived,
}: Pick<PlanOptions, "title" | "isTitleDerived">): string | undefined {
  return isTitleDerived ? undefined : title;
}

export function planCaption(
  actor: string,
  options: Pick<PlanOptions, "title" | "isTitleDerived" | "agent">,
  commit: PutCommit | undefined,
): PlanCaption {
  const requestedBy = requester(commit?.link, commit?.authors);
  const title = commit?.link.pullRequest?.title ?? givenTitle(options);
  return { title, author: peopleText(actor, { requestedBy, agent: options.agent }) };
}

/** Marks an approver whose name Tenure did not verify. */
export function auditActor({ actor, action, result, credential }: AuditEntry): string | undefined {
  const isMarked = actor !== undefined && action === "plan.approve" && result === "ok" && !isVerified({ credential });
  return isMarked ? `${actor} ${UNVERIFIED}` : actor;
}

/** An audit entry's title, ticket and reason. */
export function entryText({
  title,
  ticket,
  detail,
}: Pick<AuditEntry, "title" | "ticket" | "detail">): string | undefined {
  const change = [title, ticket && `(${ticket})`].filter(Boolean).join(" ");
  return [change, detail].filter(Boolean).join(": ") || undefined;
}

/** A revision's `why`, after the title of its pull request. */
export function shownReason(
  cause: { readonly kind: string; readonly commit?: CommitLink | undefined } | undefined,
  why: string | undefined,
): string | undefined {
  return [...new Set([cause?.commit?.pullRequest?.title, why])].filter(Boolean).join(": ") || undefined;
}

/** Undefined stands for approvers that were pruned. */
export function approvalText(approvers: People["approvers"]): string {
  if (approvers === undefined) return "approvers unknown";
  return approvers.length === 0 ? "no approval recorded" : `approved by ${approvers.join(", ")}`;
}
