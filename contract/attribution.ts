/** How the CLI and the console name a change and the people behind it. */
import type { CommitLink, PutCommit } from "./commit.ts";
import type { PlanCaption } from "./workflows/apply-report.ts";

interface People {
  readonly requestedBy?: string | undefined;
  readonly agent?: string | undefined;
  readonly approvers?: readonly string[] | undefined;
}

export function requester(commit: CommitLink | undefined, authors: readonly string[] = []): string | undefined {
  return commit?.pullRequest?.author ?? (authors.join(", ") || undefined);
}

/** `anna via ci, approved by ben`. */
export function peopleText(actor: string | undefined, { requestedBy, agent, approvers = [] }: People): string {
  const person = [...new Set([requestedBy, actor])].filter(Boolean).join(" via ") + (agent ? ` (agent ${agent})` : "");
  return approvers.length === 0 ? person : `${person}, approved by ${approvers.join(", ")}`;
}

export function shownTitle(plan: { readonly title: string; readonly commit?: CommitLink | undefined }): string {
  return plan.commit?.pullRequest?.title ?? plan.title;
}

export function planCaption(
  actor: string,
  { title, agent }: { readonly title?: string | undefined; readonly agent?: string | undefined },
  commit: PutCommit | undefined,
): PlanCaption {
  const requestedBy = requester(commit?.link, commit?.authors);
  return { title: commit?.link.pullRequest?.title ?? title, author: peopleText(actor, { requestedBy, agent }) };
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
