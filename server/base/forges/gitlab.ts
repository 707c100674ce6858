import { z } from "zod";
import { storedToken } from "./credential.ts";
import { type ForgeDriver, type StoredComment, accountSchema, coAuthorsOf } from "./driver.ts";
import { ForgeApi, type ForgeOptions, PAGING, commitField, timeField } from "./forge-api.ts";
import { forgeError, isForgeError } from "./forge-error.ts";
import type { ForgeCommit, PullRequest, Review } from "./forge.ts";
import { gitlabPipelines } from "./gitlab-pipelines.ts";
import type { RepositorySettings } from "./settings.ts";

const STATES = { opened: "open", locked: "open", closed: "closed", merged: "merged" } as const;
const userSchema = z.object({ username: z.string() });

const mergeRequestSchema = z
  .object({
    iid: z.int(),
    title: z.string().optional(),
    description: z.string().nullish(),
    state: z.enum(["opened", "locked", "closed", "merged"]),
    author: userSchema.nullable(),
    target_branch: z.string(),
    sha: commitField,
    merge_commit_sha: commitField.nullable(),
    squash_commit_sha: commitField.nullish(),
    merged_at: timeField.nullish(),
  })
  .transform(
    (request): PullRequest => ({
      number: request.iid,
      title: request.title,
      description: request.description === "" ? undefined : (request.description ?? undefined),
      state: STATES[request.state],
      author: request.author?.username,
      baseBranch: request.target_branch,
      headCommit: request.sha,
      // A fast-forward merge makes no merge commit.
      mergeCommit:
        request.state === "merged" ? (request.merge_commit_sha ?? request.squash_commit_sha ?? request.sha) : undefined,
      mergedAt: request.merged_at ?? undefined,
    }),
  );

/** GitLab names no accounts for commits. */
const commitSchema = z
  .object({ id: commitField, author_email: z.string(), committer_email: z.string(), message: z.string().optional() })
  .transform(
    (commit): ForgeCommit => ({
      commit: commit.id,
      author: { login: undefined, email: commit.author_email },
      committer: { login: undefined, email: commit.committer_email },
      ...coAuthorsOf(commit.message),
    }),
  );

const loggedSchema = z
  .object({ id: commitField, parent_ids: z.array(commitField), message: z.string() })
  .transform(({ id: commit, parent_ids: parents, message }) => ({ commit, parents, message }));

const noteSchema = z
  .object({ id: z.int(), author: accountSchema.nullable(), body: z.string(), updated_at: timeField })
  .transform(({ id, author, body, updated_at: time }): StoredComment => ({ id, account: author?.id, body, time }));

const approvalsSchema = z.object({
  approved_by: z.array(z.object({ user: userSchema, approved_at: timeField.nullish() })),
});
const reviewerSchema = z.object({ user: userSchema, state: z.string() });
const versionSchema = z.object({ id: z.int(), head_commit_sha: commitField.nullable(), created_at: timeField });

function permissionFor(path: string): string {
  const basic = "give the token the scope api and at least the role Developer";
  return path.includes("/statuses/")
    ? `${basic}. On a protected branch its account must also be "Allowed to merge", which by default needs the role Maintainer`
    : basic;
}

export function gitlab({ url, project, token }: RepositorySettings, options: ForgeOptions): ForgeDriver {
  const api = new ForgeApi({
    ...options,
    service: "GitLab",
    baseUrl: `${url}/api/v4`,
    credential: storedToken(token),
    permissionFor,
  });
  const repo = `/projects/${encodeURIComponent(project)}`;
  const request = (number: number): string => `${repo}/merge_requests/${String(number)}`;
  const commits = (number: number): Promise<ForgeCommit[]> => api.list(`${request(number)}/commits`, commitSchema);
  return {
    ...gitlabPipelines(api, repo),
    service: api.service,
    // GitLab takes 1,000,000 characters. This stays below that in UTF-8 bytes too.
    maxCommentLength: 250_000,
    commitUrl: (commit) => `${url}/${project}/-/commit/${commit}`,
    pullRequestUrl: (number) => `${url}/${project}/-/merge_requests/${String(number)}`,
    commentAnchor: (id) => `note_${String(id)}`,
    account: async () => (await api.get("/user", accountSchema)).id,
    pullRequest: (number) => api.get(request(number), mergeRequestSchema),
    async pullRequestsWith(commit) {
      const all = await api.list(`${repo}/repository/commits/${commit}/merge_requests`, mergeRequestSchema);
      // GitLab finds a request by the result of an automatic rebase, which no field names.
      const rebased: PullRequest[] = [];
      for (const each of all) {
        if (each.mergeCommit !== each.headCommit || each.headCommit === commit) continue;
        const isOwn = (await commits(each.number)).some((own) => own.commit === commit);
        if (!isOwn) rebased.push({ ...each, mergeCommit: commit });
      }
      return [...all, ...rebased];
    },
    newestPullRequest: async () =>
      (await api.get(`${repo}/merge_requests?state=all&per_page=1`, z.array(z.object({ iid: z.int() }))))[0]?.iid,
    commits,
    reviews: (number) => reviewsOf(api, request(number)),
    async descendsFrom(commit, ancestor) {
      const path = `${repo}/repository/merge_base?refs[]=${ancestor}&refs[]=${commit}`;
      try {
        return (await api.get(path, z.object({ id: commitField }))).id === ancestor;
      } catch (error) {
        if (isForgeError(error, "not-found", /Merge Base/iu)) return false;
        throw isForgeError(error, "refused", /Could not find ref/u) ? forgeError("not-found", error.message) : error;
      }
    },
    log: (base, head) => api.list(`${repo}/repository/commits?ref_name=${base}..${head}`, loggedSchema),
    async entryHash({ commit, path }, name) {
      const tree = `${repo}/repository/tree?ref=${commit}${path === "" ? "" : `&path=${encodeURIComponent(path)}`}`;
      const entries = await api.list(tree, z.object({ id: commitField, name: z.string() }));
      return entries.find((entry) => entry.name === name)?.id;
    },
    async branchHead(branch) {
      const reply = z.object({ commit: z.object({ id: commitField }) });
      return (await api.get(`${repo}/repository/branches/${encodeURIComponent(branch)}`, reply)).commit.id;
    },
    // The total counts mentions in issues that the account cannot read.
    comments: (number) =>
      api.list(`${request(number)}/notes?order_by=created_at&sort=asc`, noteSchema, { ...PAGING, hidesRows: true }),
    writeComment(number, id, text) {
      // GitLab runs a line such as `/merge` as a command of the token's account.
      const note = { body: text.replace(/^\//gmu, " /") };
      return id === undefined
        ? api.send("POST", `${request(number)}/notes`, note, noteSchema)
        : api.send("PUT", `${request(number)}/notes/${String(id)}`, note, noteSchema);
    },
    async protection(branch) {
      const found = await api.get(
        `${repo}/repository/branches/${encodeURIComponent(branch)}`,
        z.object({ protected: z.boolean() }),
      );
      const merging = await api.get(repo, z.object({ only_allow_merge_if_pipeline_succeeds: z.boolean().nullish() }));
      return {
        isProtected: found.protected,
        required: merging.only_allow_merge_if_pipeline_succeeds === true ? ["*"] : [],
      };
    },
  };
}

/** An approval names no commit. Each push adds a diff version, so it belongs to the last version before its time. */
async function reviewsOf(api: ForgeApi, request: string): Promise<Review[]> {
  const { approved_by: approvals } = await api.get(`${request}/approvals`, approvalsSchema);
  const versions = (await api.list(`${request}/versions`, versionSchema)).sort((a, b) => b.id - a.id);
  const reviews = new Map<string, Review>();
  for (const { user, approved_at: approvedAt } of approvals) {
    const time = approvedAt ?? undefined;
    const version = time === undefined ? undefined : versions.find(({ created_at: pushed }) => pushed < time);
    const commit = version?.head_commit_sha ?? undefined;
    reviews.set(user.username, { reviewer: user.username, state: "approved", commit, time });
  }
  for (const { user, state } of await api.list(`${request}/reviewers`, reviewerSchema)) {
    const reviewer = user.username;
    if (state === "requested_changes")
      reviews.set(reviewer, { reviewer, state: "changes-requested", commit: undefined, time: undefined });
  }
  return [...reviews.values()];
}
