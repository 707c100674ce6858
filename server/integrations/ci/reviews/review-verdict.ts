/** Whether the reviews of a pull request will approve the plan that it shows. */
import { scopeFor } from "../../../../model/scoped-roles.ts";
import { reviewCoverage } from "../../../../plan/approval/commit-reviews.ts";
import { blockedTeamNotes, teamsNeedingAuthor } from "../../../../plan/approval/team-consent.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { CommitStatus, PullRequest } from "../../../base/forges/forge.ts";
import { userOf } from "../../../base/forges/settings.ts";
import { type Reach, changeReach, joinReach } from "../../../delivery/scopes/reach.ts";
import { rolesOfUser, scopeRefusal } from "../../../delivery/scopes/scope-refusal.ts";
import type { CiContext } from "../ci-context.ts";
import { notCounted } from "../count-reviews.ts";
import type { Draft } from "../previews/draft.ts";
import { readReviews } from "./read-reviews.ts";
import { hasOtherTerms } from "../terms/job-terms.ts";
import { missedWindow } from "../terms/stated-window.ts";

export interface ReviewVerdict extends Pick<CommitStatus, "state" | "description"> {
  readonly notes: readonly string[];
  /** The authors who count as approvers, because they reviewed each other's commits. */
  readonly mutual?: readonly string[];
}

export async function reviewVerdict(context: CiContext, draft: Draft, pull: PullRequest): Promise<ReviewVerdict> {
  const { settings, approvalPolicy: policy } = context;
  const { job, header, digest, headerDigest, contentsDigest } = draft;
  if (hasOtherTerms(job, pull, context.timeZone))
    return { state: "pending", description: "The terms in the description changed. Repeat the plan job", notes: [] };
  if (draft.isEmpty) return { state: "success", description: "No changes to approve", notes: [] };
  const missed = pull.state === "open" ? missedWindow(job, context.timeZone) : undefined;
  if (missed !== undefined) return { state: "failure", description: `Choose another window: ${missed}`, notes: [] };
  const needs = header.approval;
  const counted = await readReviews(context, job, { header: headerDigest, contents: contentsDigest, digest }, pull);
  const parts = [draft, ...draft.stepBodies.map((body) => ({ sections: [], body }))];
  const reach = joinReach(await Promise.all(parts.map((each) => changeReach(context.store, each))));
  const refusals = new Map<string, string | undefined>();
  for (const user of new Set(Object.values(settings.users)))
    refusals.set(user, await roleRefusal(context, user, reach));
  const mayApprove = (user: string): boolean => refusals.get(user) === undefined;
  const reviewers = [...new Set(counted.approvals.map(({ user }) => user))].filter(mayApprove);
  const notes = counted.notes.concat(
    counted.approvals.flatMap(({ user, review }) =>
      mayApprove(user) ? [] : notCounted(review, refusals.get(user) ?? ""),
    ),
  );
  // Forges do not let the author of a pull request approve it.
  const opener = userOf(settings, pull.author ?? "") ?? "";
  const approvers = [...refusals.keys()].filter((user) => mayApprove(user) && user !== opener);
  const commits = job.commitAuthors ?? [job.authors];
  const coverage = reviewCoverage({ policy, needs, submitter: job.actor ?? "", opener, commits, reviewers, approvers });
  if (coverage.kind === "approved")
    return { state: "success", description: `Approved by ${namesText(reviewers)}`, notes, mutual: coverage.mutual };
  if (needs.author === "may-not-approve")
    notes.push(`Authors, who cannot approve their own commits: ${namesText(job.authors)}.`);
  const { progress, candidates } = coverage;
  if (coverage.kind === "waiting")
    return {
      state: "pending",
      description: `Waiting for reviews: ${progress}. Can approve: ${namesText(candidates)}`,
      notes,
    };
  const teams = teamsNeedingAuthor(policy, needs.teams ?? {}, [opener]);
  notes.push(
    ...teams.map(
      (team) =>
        `Team ${team} cannot consent without ${opener}, who opened this pull request. Let another person make the change, or add a member to the team.`,
    ),
    ...blockedTeamNotes({ policy, needs, submitters: [job.actor ?? ""], opener, authors: job.authors }),
  );
  if (job.authors.length > 1)
    notes.push(
      "If a reviewer updated this branch, rebase it yourself without their commit. Give their changes a pull request of their own.",
      `If an author's commit on ${settings.branch} is not applied, run its job or approve its plan, then repeat the plan job.`,
    );
  notes.push("Only approvers who are mapped under repositories in config.yaml can review.");
  return { state: "failure", description: `Nobody can complete the reviews: ${progress}`, notes };
}

async function roleRefusal({ store, access }: CiContext, actor: string, reach: Reach): Promise<string | undefined> {
  const holder = rolesOfUser(store, actor);
  if (holder === undefined) return access?.hasUsers() === false ? undefined : `there is no user ${actor}`;
  const scope = scopeFor(holder, ["approver"]);
  if (scope?.length === 0) return `${actor} needs the role approver`;
  return scope && scopeRefusal(store, { actor, scope }, reach);
}
