/** A repository on a forge, and the things that its users do there. Real Gitea and the mocks implement it. */
import type { RepositorySettings } from "../../../server/base/forges/settings.ts";

/** Each has the address LOGIN@example.net. The token in `settings` belongs to `tenure`. */
export const LOGINS = ["tenure", "alice", "bob", "carol"] as const;
export type Login = (typeof LOGINS)[number];

export type MergeStyle = "merge" | "squash" | "rebase";
export type Verdict = "approve" | "request-changes" | "comment";

export interface Push {
  readonly by: Login;
  readonly branch: string;
  /** Where a new branch starts. Default: `main`. Null starts an unrelated history. */
  readonly from?: string | null;
  /** Contents by path; null deletes the file. */
  readonly files: Readonly<Record<string, string | null>>;
  /** The commit's author address. Default: that of `by`, who is the committer. */
  readonly authorEmail?: string;
  readonly message?: string;
  /** Only on Gitea: a revision that the commit merges. */
  readonly merging?: string | undefined;
}

export interface ForgeLab {
  readonly settings: RepositorySettings;
  /** Adds one commit and returns it. */
  push(push: Push): Promise<string>;
  /** Returns the number. The title is the name of the branch. */
  openPullRequest(by: Login, branch: string, base?: string): Promise<number>;
  closePullRequest(number: number): Promise<void>;
  /** Reviews the current head. */
  review(by: Login, number: number, verdict: Verdict): Promise<void>;
  dismiss(reviewer: Login, number: number): Promise<void>;
  /** Returns the new head of the base branch. */
  merge(by: Login, number: number, style?: MergeStyle): Promise<string>;
  comment(by: Login, number: number, body: string): Promise<void>;
  comments(number: number): Promise<readonly { readonly by: string; readonly body: string }[]>;
  /** The latest of each context. */
  statuses(commit: string): Promise<readonly Readonly<Record<"context" | "state" | "description", string>>[]>;
}
