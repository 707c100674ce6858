/** The requests and replies that Gitea shares with GitHub. */
import { z } from "zod";
import { type ForgeDriver, type LoggedCommit, accountSchema, coAuthorsOf, issueCommentSchema } from "./driver.ts";
import { type ForgeApi, commitField, timeField } from "./forge-api.ts";
import { forgeError } from "./forge-error.ts";
import type { ForgeCommit, PullRequest } from "./forge.ts";

/** An unknown or deleted account is null, an empty object, or has an id below 1. */
export const loginField = z
  .object({ id: z.int().optional(), login: z.string().optional() })
  .nullish()
  .transform((user) => ((user?.id ?? 0) > 0 ? user?.login : undefined));

export const pullSchema = z
  .object({
    number: z.int(),
    title: z.string().optional(),
    body: z.string().nullish(),
    state: z.enum(["open", "closed"]),
    user: loginField,
    base: z.object({ ref: z.string() }),
    head: z.object({ sha: commitField }),
    merged_at: timeField.nullable(),
    merge_commit_sha: z.union([commitField, z.literal("").transform(() => null)]).nullable(),
  })
  .transform(
    (pull): PullRequest => ({
      number: pull.number,
      title: pull.title,
      description: pull.body === "" ? undefined : (pull.body ?? undefined),
      state: pull.merged_at === null ? pull.state : "merged",
      author: pull.user,
      baseBranch: pull.base.ref,
      headCommit: pull.head.sha,
      // Before the merge, GitHub names a trial merge here.
      mergeCommit: pull.merged_at === null ? undefined : (pull.merge_commit_sha ?? undefined),
      mergedAt: pull.merged_at ?? undefined,
    }),
  );

const emailField = z
  .object({ email: z.string().optional() })
  .nullable()
  .transform((person) => person?.email ?? "");

export const commitSchema = z
  .object({
    sha: commitField,
    author: loginField,
    committer: loginField,
    commit: z.object({ author: emailField, committer: emailField, message: z.string().optional() }),
  })
  .transform(
    ({ sha, author, committer, commit }): ForgeCommit => ({
      commit: sha,
      author: { login: author, email: commit.author },
      committer: { login: committer, email: commit.committer },
      ...coAuthorsOf(commit.message),
    }),
  );

export const loggedSchema = z
  .object({
    sha: commitField,
    parents: z.array(z.object({ sha: commitField })),
    commit: z.object({ message: z.string() }),
  })
  .transform(
    ({ sha, parents, commit: { message } }): LoggedCommit => ({
      commit: sha,
      parents: parents.map((each) => each.sha),
      message,
    }),
  );

const treeSchema = z.object({
  truncated: z.boolean(),
  tree: z.array(z.object({ path: z.string(), sha: commitField })).nullable(),
});

export function sharedRequests(
  api: ForgeApi,
  repo: string,
): Pick<
  ForgeDriver,
  "service" | "account" | "newestPullRequest" | "entryHash" | "writeComment" | "commentAnchor" | "setStatus"
> {
  return {
    service: api.service,
    account: async () => (await api.get("/user", accountSchema)).id,
    newestPullRequest: async () =>
      (await api.get(`${repo}/pulls?state=all&per_page=1&limit=1`, z.array(z.object({ number: z.int() }))))[0]?.number,
    async entryHash({ tree, path }, name) {
      const { truncated, tree: entries } = await api.get(`${repo}/git/trees/${tree}`, treeSchema);
      const found = entries?.find((entry) => entry.path === name);
      if (found !== undefined || !truncated) return found?.sha;
      throw forgeError("incomplete", `${api.service} listed only part of the directory /${path}`);
    },
    writeComment: (number, id, body) =>
      id === undefined
        ? api.send("POST", `${repo}/issues/${String(number)}/comments`, { body }, issueCommentSchema)
        : api.send("PATCH", `${repo}/issues/comments/${String(id)}`, { body }, issueCommentSchema),
    commentAnchor: (id) => `issuecomment-${String(id)}`,
    setStatus: async (commit, { url, ...status }) => {
      await api.send("POST", `${repo}/statuses/${commit}`, { ...status, target_url: url }, z.object({ id: z.int() }));
    },
  };
}

export function branchPath(branch: string): string {
  return branch.split("/").map(encodeURIComponent).join("/");
}
