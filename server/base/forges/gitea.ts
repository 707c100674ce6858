import { z } from "zod";
import { storedToken } from "./credential.ts";
import { type ForgeDriver, issueCommentSchema, latestReviews } from "./driver.ts";
import { ForgeApi, type ForgeOptions, type Paging, commitField, timeField } from "./forge-api.ts";
import { forgeError, isForgeError } from "./forge-error.ts";
import type { PullRequest } from "./forge.ts";
import { branchPath, commitSchema, loggedSchema, loginField, pullSchema, sharedRequests } from "./github-style.ts";
import type { RepositorySettings } from "./settings.ts";

const DECISIONS = { APPROVED: "approved", REQUEST_CHANGES: "changes-requested" } as const;
const BRIEF = "stat=false&verification=false&files=false";

const reviewSchema = z.object({
  id: z.int(),
  user: loginField,
  state: z.string(),
  dismissed: z.boolean(),
  commit_id: z.string(),
  submitted_at: timeField,
  updated_at: timeField,
});

const permissionFor = (): string =>
  "give the account write access to the repository, and its token the scopes write:repository, write:issue and read:user";

const protectionSchema = z.object({
  protected: z.boolean(),
  enable_status_check: z.boolean(),
  status_check_contexts: z.array(z.string()).nullable(),
});

export function gitea({ url, project, token }: RepositorySettings, options: ForgeOptions): ForgeDriver {
  const api = new ForgeApi({
    ...options,
    service: "Gitea",
    baseUrl: `${url}/api/v1`,
    credential: storedToken(token),
    permissionFor,
  });
  const repo = `/repos/${project}`;
  const pull = (number: number): string => `${repo}/pulls/${String(number)}`;
  const requireCommit = (commit: string): Promise<unknown> =>
    api.get(`${repo}/git/commits/${commit}?${BRIEF}`, z.object({ sha: z.literal(commit) }));

  async function paging(): Promise<Paging> {
    const limits = await api.get("/settings/api", z.object({ max_response_items: z.int().min(1) }));
    return { parameter: "limit", size: Math.min(limits.max_response_items, 100) };
  }

  /** `head.sha` can follow the source branch after the merge; the pull request's own ref does not. */
  async function asMerged(found: PullRequest): Promise<PullRequest> {
    if (found.state !== "merged") return found;
    const name = `refs/pull/${String(found.number)}/head`;
    const refs = z.array(z.object({ ref: z.string(), object: z.object({ sha: commitField }) }));
    const head = (await api.get(`${repo}/git/${name}`, refs)).find(({ ref }) => ref === name);
    if (head === undefined) throw forgeError("not-found", `Gitea has no ${name} in ${project}`);
    return { ...found, headCommit: head.object.sha };
  }

  return {
    ...sharedRequests(api, repo),
    // Gitea sets no limit. This stays below the 1 MB that reverse proxies commonly accept.
    maxCommentLength: 150_000,
    commitUrl: (commit) => `${url}/${project}/commit/${commit}`,
    pullRequestUrl: (number) => `${url}/${project}/pulls/${String(number)}`,
    pullRequest: async (number) => asMerged(await api.get(pull(number), pullSchema)),
    async pullRequestsWith(commit) {
      const found = await api.get(`${repo}/commits/${commit}/pull`, pullSchema).catch(async (error: unknown) => {
        if (!isForgeError(error, "not-found")) throw error;
        await requireCommit(commit);
        return undefined;
      });
      return found === undefined ? [] : [await asMerged(found)];
    },
    commits: async (number) => api.list(`${pull(number)}/commits?${BRIEF}`, commitSchema, await paging()),
    async reviews(number) {
      const reviews = await api.list(`${pull(number)}/reviews`, reviewSchema, { ...(await paging()), hidesRows: true });
      return latestReviews(
        reviews.flatMap(
          ({ id, user: reviewer, state, dismissed, commit_id: commit, submitted_at: time, updated_at: updated }) =>
            reviewer === undefined || (state !== "APPROVED" && state !== "REQUEST_CHANGES")
              ? []
              : {
                  id,
                  reviewer,
                  state: dismissed ? ("dismissed" as const) : DECISIONS[state],
                  commit: commitField.safeParse(commit).data,
                  time,
                  latestTime: updated > time ? updated : undefined,
                },
        ),
      );
    },
    async descendsFrom(commit, ancestor) {
      await Promise.all([commit, ancestor].map(requireCommit));
      // This is `git log ANCESTOR --not COMMIT`, which needs no merge base.
      const missing = `${repo}/commits?sha=${ancestor}&not=${commit}&limit=1&${BRIEF}`;
      return (await api.get(missing, z.array(z.unknown()))).length === 0;
    },
    log: async (base, head) =>
      api.list(`${repo}/commits?sha=${head}&not=${base}&${BRIEF}`, loggedSchema, await paging()),
    async branchHead(branch) {
      const reply = z.object({ commit: z.object({ id: commitField }) });
      return (await api.get(`${repo}/branches/${branchPath(branch)}`, reply)).commit.id;
    },
    async protection(branch) {
      const found = await api.get(`${repo}/branches/${branchPath(branch)}`, protectionSchema);
      return {
        isProtected: found.protected,
        required: found.enable_status_check ? (found.status_check_contexts ?? []) : [],
      };
    },
    // Gitea has no merge queue.
    queuedCommit: () => Promise.resolve(undefined),
    // This list has no pages.
    comments: (number) => api.get(`${repo}/issues/${String(number)}/comments`, z.array(issueCommentSchema)),
  };
}
