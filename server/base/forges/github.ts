import { z } from "zod";
import { storedToken } from "./credential.ts";
import { type ForgeDriver, accountSchema, issueCommentSchema, latestReviews } from "./driver.ts";
import { ForgeApi, type ForgeOptions, PAGING, commitField, timeField } from "./forge-api.ts";
import { forgeError, isForgeError, unlessMissing } from "./forge-error.ts";
import { githubApp } from "./github-app.ts";
import { branchPath, commitSchema, loggedSchema, loginField, pullSchema, sharedRequests } from "./github-style.ts";
import type { RepositorySettings } from "./settings.ts";

const DECISIONS = { APPROVED: "approved", CHANGES_REQUESTED: "changes-requested", DISMISSED: "dismissed" } as const;

const reviewSchema = z.object({
  id: z.int(),
  user: loginField,
  state: z.enum(["APPROVED", "CHANGES_REQUESTED", "DISMISSED", "COMMENTED", "PENDING"]),
  commit_id: commitField.nullable(),
  submitted_at: timeField.nullish(),
});

const protectionSchema = z.object({
  protected: z.boolean(),
  protection: z.object({ required_status_checks: z.object({ contexts: z.array(z.string()) }).optional() }).optional(),
});
const ruleSchema = z.object({
  parameters: z.object({ required_status_checks: z.array(z.object({ context: z.string() })).optional() }).optional(),
});

function permissionFor(path: string): string {
  if (path === "/user") return "use a personal access token, or set app instead of token for a GitHub App";
  const give = (permission: string): string => `give the token or App the repository permission "${permission}"`;
  if (path.startsWith("/statuses/")) return give("Commit statuses: write");
  return give(/^(\/commits\/\w+)?\/(pulls|issues)\b/u.test(path) ? "Pull requests: write" : "Contents: read");
}

/** GitHub's cloud has an API host; Enterprise Server has a path. */
export function githubApiUrl(webUrl: string): string {
  const { hostname } = new URL(webUrl);
  return /^(www\.)?github\.com$|\.ghe\.com$/u.test(hostname)
    ? `https://api.${hostname.replace(/^www\./u, "")}`
    : `${webUrl}/api/v3`;
}

export function github(
  { url, project, token, app, branch: target }: RepositorySettings,
  options: ForgeOptions,
): ForgeDriver {
  const headers = { accept: "application/vnd.github+json", "x-github-api-version": "2022-11-28" };
  const settings = { ...options, service: "GitHub", baseUrl: githubApiUrl(url), headers };
  const repo = `/repos/${project}`;
  const installation = app && githubApp(app, project, settings);
  const credential = installation ?? storedToken(token);
  const api = new ForgeApi({ ...settings, credential, permissionFor: (path) => permissionFor(path.replace(repo, "")) });
  const pull = (number: number): string => `${repo}/pulls/${String(number)}`;

  async function branchHead(branch: string): Promise<string> {
    const reply = z.object({ commit: z.object({ sha: commitField }) });
    return (await api.get(`${repo}/branches/${branchPath(branch)}`, reply)).commit.sha;
  }

  return {
    ...sharedRequests(api, repo),
    ...(installation && {
      account: async () =>
        (await api.get(`/users/${encodeURIComponent(await installation.login())}`, accountSchema)).id,
    }),
    maxCommentLength: 65_536,
    commitUrl: (commit) => `${url}/${project}/commit/${commit}`,
    pullRequestUrl: (number) => `${url}/${project}/pull/${String(number)}`,
    pullRequest: (number) => api.get(pull(number), pullSchema),
    pullRequestsWith: (commit) =>
      api.list(`${repo}/commits/${commit}/pulls`, pullSchema).catch((error: unknown) => {
        throw isForgeError(error, "refused", /No commit found/u) ? forgeError("not-found", error.message) : error;
      }),
    async commits(number) {
      const commits = await api.list(`${pull(number)}/commits`, commitSchema);
      const { commits: count } = await api.get(pull(number), z.object({ commits: z.int() }));
      if (commits.length === count) return commits;
      const listed = `${String(commits.length)} of the ${String(count)} commits of pull request ${String(number)}`;
      throw forgeError("incomplete", `GitHub listed ${listed}; it lists at most 250`);
    },
    reviews: async (number) =>
      latestReviews(
        (await api.list(`${pull(number)}/reviews`, reviewSchema)).flatMap(
          ({ id, user: reviewer, state, commit_id: commit, submitted_at: time }) =>
            reviewer === undefined || state === "COMMENTED" || state === "PENDING" || typeof time !== "string"
              ? []
              : { id, reviewer, state: DECISIONS[state], commit: commit ?? undefined, time },
        ),
      ),
    async descendsFrom(commit, ancestor) {
      const comparison = z.object({ status: z.enum(["ahead", "identical", "behind", "diverged"]) });
      try {
        const { status } = await api.get(`${repo}/compare/${ancestor}...${commit}?per_page=1`, comparison);
        return status === "ahead" || status === "identical";
      } catch (error) {
        if (isForgeError(error, "not-found", /No common ancestor/u)) return false;
        throw error;
      }
    },
    async log(base, head) {
      const paging = { ...PAGING, fields: { rows: "commits", total: "total_commits" } };
      try {
        return (await api.list(`${repo}/compare/${base}...${head}`, loggedSchema, paging)).reverse();
      } catch (error) {
        if (!isForgeError(error, "not-found", /No common ancestor/u)) throw error;
        return api.list(`${repo}/commits?sha=${head}`, loggedSchema);
      }
    },
    branchHead,
    async queuedCommit(number, { ref }) {
      const branch = ref.replace(/^refs\/heads\//u, "");
      const isQueue = branch.replace(/[0-9a-f]+$/u, "") === `gh-readonly-queue/${target}/pr-${String(number)}-`;
      return isQueue ? unlessMissing(branchHead(branch)) : undefined;
    },
    async protection(branch) {
      const classic = await api.get(`${repo}/branches/${branchPath(branch)}`, protectionSchema);
      if (!classic.protected) return { isProtected: false, required: [] };
      // Older releases of Enterprise Server have no rulesets.
      const rules = (await unlessMissing(api.list(`${repo}/rules/branches/${branchPath(branch)}`, ruleSchema))) ?? [];
      const required = [
        ...(classic.protection?.required_status_checks?.contexts ?? []),
        ...rules.flatMap(({ parameters }) => parameters?.required_status_checks ?? []).map(({ context }) => context),
      ];
      // GitHub has no patterns.
      return { isProtected: true, required: required.filter((name) => !name.includes("*")) };
    },
    comments: (number) => api.list(`${repo}/issues/${String(number)}/comments`, issueCommentSchema),
  };
}
