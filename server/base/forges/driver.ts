/** The part of `Forge` that differs between products. `openForge` checks the arguments and adds the shared rules. */
import { z } from "zod";
import { timeField } from "./forge-api.ts";
import type { Forge, ForgeCommit, PullRequest, Review } from "./forge.ts";

export const accountSchema = z.object({ id: z.int() });

export interface StoredComment {
  readonly id: number;
  readonly account: number | undefined;
  readonly body: string;
  readonly time: string;
}

export interface LoggedCommit {
  readonly commit: string;
  readonly parents: readonly string[];
  readonly message: string;
}

export interface ForgeDriver
  extends Pick<
    Forge,
    | "commitUrl"
    | "pullRequestUrl"
    | "pullRequest"
    | "reviews"
    | "descendsFrom"
    | "setStatus"
    | "queuedCommit"
    | "newestPullRequest"
    | "protection"
  > {
  readonly service: string;
  readonly maxCommentLength: number;
  /** The id of the token's account. */
  account(): Promise<number>;
  branchHead(branch: string): Promise<string>;
  pullRequestsWith(commit: string): Promise<readonly PullRequest[]>;
  commits(number: number): Promise<readonly ForgeCommit[]>;
  /** `git log BASE..HEAD`, newest first. */
  log(base: string, head: string): Promise<readonly LoggedCommit[]>;
  /** The hash of an entry in the directory `path` of `commit`. `tree` names that directory by hash. */
  entryHash(directory: Readonly<Record<"commit" | "path" | "tree", string>>, name: string): Promise<string | undefined>;
  /** Oldest first. */
  comments(number: number): Promise<readonly StoredComment[]>;
  /** Without `id`, creates the comment. */
  writeComment(number: number, id: number | undefined, body: string): Promise<StoredComment>;
  commentAnchor(id: number): string;
}

export const issueCommentSchema = z
  .object({ id: z.int(), user: accountSchema.nullish(), body: z.string().nullish(), updated_at: timeField })
  .transform(
    ({ id, user, body, updated_at: time }): StoredComment => ({ id, account: user?.id, body: body ?? "", time }),
  );

export function latestReviews(reviews: readonly (Review & { readonly id: number; readonly time: string })[]): Review[] {
  const inOrder = [...reviews].sort((a, b) => Date.parse(a.time) - Date.parse(b.time) || a.id - b.id);
  const latest = new Map(inOrder.map((review) => [review.reviewer, review]));
  return [...latest.values()].map(({ reviewer, state, commit, time, latestTime }) => ({
    reviewer,
    state,
    commit,
    time,
    latestTime,
  }));
}

export function coAuthorsOf(message = ""): Pick<ForgeCommit, "coAuthors"> {
  const coAuthors = [...message.matchAll(/^co-authored-by:[^<\n]*<([^<>\s]+)>/gimu)].flatMap(
    ([, email]) => email ?? [],
  );
  return coAuthors.length === 0 ? {} : { coAuthors };
}
