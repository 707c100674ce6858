/** Whether reviews satisfy a plan's requirement for each of its commits, and who could still help. */
import type { ApprovalPolicy } from "./approval-policy.ts";
import { type GivenApproval, describeProgress, isNeeded, stillNeeded } from "./approvals.ts";
import { type Requirement, approvalBy } from "./team-consent.ts";

export interface CommitReviews {
  readonly policy: ApprovalPolicy;
  readonly needs: Requirement;
  readonly submitter: string;
  /** The author of the pull request. */
  readonly opener: string | undefined;
  /** The authors of each commit. At least one commit. */
  readonly commits: readonly (readonly string[])[];
  /** Those whose reviews count. */
  readonly reviewers: readonly string[];
  /** Everybody whose review could count. */
  readonly approvers: readonly string[];
}

export type ReviewCoverage =
  | {
      readonly kind: "approved";
      /** The authors who must count as approvers: they reviewed each other's commits. */
      readonly mutual: readonly string[];
    }
  | { readonly kind: "waiting" | "impossible"; readonly progress: string; readonly candidates: readonly string[] };

export function reviewCoverage(question: CommitReviews): ReviewCoverage {
  const { policy, needs, submitter, opener, commits, reviewers, approvers } = question;
  const plan = { policy, needs, submitters: [submitter], opener };
  const given = (people: readonly string[], authors: readonly string[]): readonly GivenApproval[] =>
    people.flatMap((each) => approvalBy(each, { ...plan, authors }).own ?? []);
  const suffice = (people: readonly string[], authors: readonly string[]): boolean =>
    stillNeeded(needs, given(people, authors)).approvals === 0;
  const all = commits.flat();
  if (suffice(reviewers, all)) return { kind: "approved", mutual: [] };
  const lacking = commits.filter((authors) => !suffice(reviewers, authors));
  // Whoever reviews a commit with further authors covers this one too.
  const open = lacking.filter(
    (authors) => !lacking.some((more) => more.length > authors.length && authors.every((each) => more.includes(each))),
  );
  const [first] = open;
  if (first === undefined) return { kind: "approved", mutual: reviewers.filter((each) => all.includes(each)) };
  const others = approvers.filter((each) => !reviewers.includes(each));
  const helps = (person: string, authors: readonly string[]): boolean => {
    const { own, shortTeams } = approvalBy(person, { ...plan, authors });
    return own !== undefined && isNeeded(needs, given(reviewers, authors), own, shortTeams);
  };
  const everybody = [...reviewers, ...others];
  return {
    kind: suffice(everybody, all) || open.every((authors) => suffice(everybody, authors)) ? "waiting" : "impossible",
    progress: describeProgress(needs, given(reviewers, first)),
    candidates: others.filter((person) => open.some((authors) => helps(person, authors))),
  };
}
