/** One repository on GitHub, GitLab or Gitea. Commits are full hashes; times are the forge's, in ISO 8601 and UTC. */

export interface PullRequest {
  readonly number: number;
  readonly title?: string | undefined;
  /** Markdown. Undefined if empty. */
  readonly description?: string | undefined;
  readonly state: "open" | "closed" | "merged";
  /** A login. Undefined for a deleted account. */
  readonly author: string | undefined;
  readonly baseBranch: string;
  readonly headCommit: string;
  /**
   * Once merged: the head of the base branch right after the merge, squash or rebase.
   * After GitLab's automatic rebase, only `mergedPullRequest` knows it; `pullRequest` gives `headCommit`.
   */
  readonly mergeCommit: string | undefined;
  readonly mergedAt: string | undefined;
}

/** Whoever makes a commit chooses the address, and the forge derives the login from it. */
export interface CommitPerson {
  readonly login: string | undefined;
  readonly email: string;
}

export interface ForgeCommit {
  readonly commit: string;
  readonly author: CommitPerson;
  readonly committer: CommitPerson;
  /** The addresses in its `Co-authored-by` lines. Absent: none. */
  readonly coAuthors?: readonly string[];
}

export interface TitledCommit {
  readonly commit: string;
  /** The first line of its message. */
  readonly title: string;
}

export interface Review {
  readonly reviewer: string;
  readonly state: "approved" | "changes-requested" | "dismissed";
  /**
   * Undefined if the forge cannot tell. GitHub may move a review to the new head after a rebase, and Gitea accepts any
   * commit from the reviewer, so also compare `time` with the time at which the commit's plan was shown.
   */
  readonly commit: string | undefined;
  /** GitHub and Gitea give whole seconds. Undefined if the forge cannot tell; then `commit` is undefined too. */
  readonly time: string | undefined;
  /** Gitea's `time` is when the draft was begun. The review was then submitted no later than this. */
  readonly latestTime?: string | undefined;
}

export interface ForgeComment {
  readonly id: number;
  readonly url: string;
  /** When the forge last changed its text. */
  readonly time: string;
}

export interface CommitStatus {
  readonly state: "pending" | "success" | "failure";
  /** The check's name. A later status of the same name replaces this one. */
  readonly context: string;
  /** Cut to 140 characters. */
  readonly description: string;
  readonly url?: string | undefined;
}

/** Selects the pipeline on GitLab: the newer of this and the merge request's, else the commit's newest on `branch`. */
export interface StatusPlace {
  readonly pipeline?: number | undefined;
  readonly pullRequest?: number | undefined;
  readonly branch?: string | undefined;
}

export interface BranchProtection {
  readonly isProtected: boolean;
  /** The names of the statuses that a merge needs. A `*` stands for any text. */
  readonly required: readonly string[];
}

/** A method rejects with a `RequestError` whose code starts with `forge-`. A list is complete, or an error. */
export interface Forge {
  /** The longest `text` of `putComment`, as `String.length`. It leaves room for a warning about a status. */
  readonly commentLimit: number;
  commitUrl(commit: string): string;
  pullRequestUrl(number: number): string;
  pullRequest(number: number): Promise<PullRequest>;
  /** The pull request into the configured branch whose `mergeCommit` this is. */
  mergedPullRequest(commit: string): Promise<PullRequest | undefined>;
  /** In no particular order. */
  commits(number: number): Promise<readonly ForgeCommit[]>;
  /** Each reviewer's latest decision. Comments and drafts are none. */
  reviews(number: number): Promise<readonly Review[]>;
  /** A commit descends from itself. Error: `forge-not-found` if the forge lacks either commit. */
  descendsFrom(commit: string, ancestor: string): Promise<boolean>;
  /**
   * The commits in `head` and not in `base` that change the directory or file, oldest first; for `.`, all of them. A merge
   * that only brings in its parents' version of the directory is not listed. Error: as for `descendsFrom`.
   */
  commitsSince(base: string, head: string, directory: string): Promise<readonly TitledCommit[]>;
  branchHead(branch: string): Promise<string>;
  /** Creates or updates the comment that the token's account wrote with this marker, which is added invisibly. */
  putComment(number: number, marker: string, text: string): Promise<ForgeComment>;
  setStatus(commit: string, status: CommitStatus, place?: StatusPlace): Promise<void>;
  /** The commit that a merge queue or merge train made for the pull request, if the job's ref or pipeline is one. */
  queuedCommit(
    number: number,
    job: { readonly ref: string; readonly pipeline?: number | undefined },
  ): Promise<string | undefined>;
  /** In any state. */
  newestPullRequest(): Promise<number | undefined>;
  protection(branch: string): Promise<BranchProtection>;
}
