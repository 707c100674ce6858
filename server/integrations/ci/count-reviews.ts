/** Decides which reviews of a pull request approved a plan. All times but `now` are the forge's. */
import { shortCommit } from "../../../contract/commit.ts";
import type { PullRequest, Review } from "../../base/forges/forge.ts";

/** The digests of a plan's header, contents, options and sections. */
export interface ShownChange extends Readonly<Record<"header" | "permissions" | "reads", string>> {
  /** Releases up to 0.26 omit it. */
  readonly contents?: string | undefined;
  /** Of its expected losses. Absent if it has no check that could have any, as in releases up to 0.30. */
  readonly losses?: string | undefined;
}

/** One text of the comment. */
export interface Showing {
  readonly commit: string;
  /** The change digest. Absent for a refusal. */
  readonly digest?: string | undefined;
  /** Releases up to 0.18 omit it. */
  readonly change?: ShownChange | undefined;
  /** Digest of the files and options. */
  readonly input?: string | undefined;
  readonly time: string;
  /** The forge did not confirm it. It may have been visible from `time`. */
  readonly isUnconfirmed?: true | undefined;
  /** The server found it outdated before it was replaced. */
  readonly isOutdated?: true | undefined;
}

export interface ReviewQuestion {
  readonly pull: PullRequest;
  readonly reviews: readonly Review[];
  /** Oldest first. */
  readonly shown: readonly Showing[];
  /** The change digest of the plan. */
  readonly digest: string;
  /** How the plan differs from a shown one. Without an entry, the digests are compared. */
  readonly differences?: ReadonlyMap<Showing, readonly string[]>;
  /** A review of an earlier commit counts if the change is the same. */
  readonly acceptsEarlierCommits?: boolean;
  readonly userOf: (login: string) => string | undefined;
  /** Commit addresses that could be a reviewer's. None if authors may approve. */
  readonly unknownAuthors?: readonly string[] | undefined;
  readonly now: number;
  /** The setting `approval.expiresAfter`. */
  readonly expiresAfterMs?: number | undefined;
}

export interface CountedReviews {
  readonly approvals: readonly { readonly user: string; readonly review: Review }[];
  readonly notes: readonly string[];
}

/** An old merge may have been reverted since, in commits that nobody applied. */
const MAX_MERGE_AGE_MS = 24 * 3_600_000;

export function countReviews(question: ReviewQuestion): CountedReviews {
  const { pull, reviews, userOf, now, unknownAuthors = [] } = question;
  const none = (note: string): CountedReviews => ({ approvals: [], notes: [note] });
  const objectors = reviews.filter(({ state }) => state === "changes-requested").map(({ reviewer }) => reviewer);
  if (objectors.length > 0) return none(`No review counts: ${objectors.join(", ")} requested changes.`);
  const isOpen = pull.state === "open";
  if (!isOpen && reviews.length === 0) return none("The pull request has no approving review.");
  if (!isOpen && !(now - Date.parse(pull.mergedAt ?? "") <= MAX_MERGE_AGE_MS))
    return none("No review counts: the pull request was not merged within the last 24 hours.");
  if (unknownAuthors.length > 0)
    return none(
      `No review counts: a reviewer may have written the commits of ${unknownAuthors.join(", ")}. Map each address to its user, and repeat the job.`,
    );
  const verdicts = reviews.map((review) => {
    const user = userOf(review.reviewer);
    return { review, user, flaw: flawOf(review, question) };
  });
  return {
    approvals: verdicts.flatMap(({ review, user, flaw }) => (user === undefined || flaw ? [] : { user, review })),
    notes: verdicts.flatMap(({ review, user, flaw }) => {
      const why = user === undefined ? "the login maps to no user in config.yaml" : flaw;
      return why === undefined ? [] : notCounted(review, why);
    }),
  };
}

export function notCounted({ reviewer }: Review, why: string): string {
  return `The review by ${reviewer} does not count: ${why}.`;
}

function flawOf({ state, commit, time, latestTime }: Review, question: ReviewQuestion): string | undefined {
  const { pull, shown, digest, now, expiresAfterMs = Infinity } = question;
  if (state !== "approved") return "it was dismissed";
  if (commit === undefined || time === undefined) return "the forge does not say which commit it approved";
  // Forges give whole seconds, so a text of the same second may have come after the review.
  const before = shown.filter((each) => each.time < time);
  const last = before.at(-1);
  const differences = last === undefined ? [] : differencesOf(last, question);
  const isSameChange = question.acceptsEarlierCommits === true && differences.length === 0;
  if (commit !== pull.headCommit && !isSameChange)
    return `it approved commit ${shortCommit(commit)}, but ${shortCommit(pull.headCommit)} ${pull.state === "open" ? "is the head" : "was merged"}`;
  if (pull.state !== "open" && (latestTime ?? time) > (pull.mergedAt ?? "")) return "it was given after the merge";
  if (now - Date.parse(time) >= expiresAfterMs) return "it is older than approval.expiresAfter";
  if (last?.commit !== commit || last.digest === undefined || last.isUnconfirmed === true)
    return `the comment did not show a plan for commit ${shortCommit(commit)} when it was given`;
  if (differences.length > 0) {
    const other = last.digest === digest ? "another read of the devices" : `digest ${shortCommit(digest)}`;
    return `it approved digest ${shortCommit(last.digest)}, but the plan now has ${other}; ${differences.join("; ")}`;
  }
  const meanwhile = latestTime === undefined ? [] : shown.filter((each) => each.time >= time && each.time < latestTime);
  if (meanwhile.some((each) => differencesOf(each, question).length > 0))
    return "the comment changed while the review was a draft";
  return isAmbiguous(before, last)
    ? "another plan, from other files or options, was shown for the same commit before it"
    : undefined;
}

function differencesOf(showing: Showing, { differences, digest }: ReviewQuestion): readonly string[] {
  const byDigest = showing.digest === digest ? [] : ["a device, desired state, the files or the options changed"];
  return differences?.get(showing) ?? byDigest;
}

/** The texts that were in the comment when one of the reviews was written. */
export function reviewedShowings(shown: readonly Showing[], reviews: readonly Review[]): ReadonlySet<Showing> {
  const during = ({ time = "", latestTime = time }: Review): readonly Showing[] => [
    ...shown.filter((each) => each.time < time).slice(-1),
    ...shown.filter((each) => each.time >= time && each.time < latestTime),
  ];
  return new Set(reviews.flatMap(during).filter(({ digest }) => digest !== undefined));
}

/** The reviewer may have read the earlier text, and CI must not be able to swap it just before the review. */
export function isAmbiguous(earlier: readonly Showing[], { commit, digest, input }: Omit<Showing, "time">): boolean {
  return earlier.some(
    (each) =>
      !each.isOutdated &&
      each.commit === commit &&
      each.digest !== undefined &&
      each.digest !== digest &&
      each.input !== input,
  );
}
