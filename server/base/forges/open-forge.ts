import { createMutex } from "../../../graph/mutex.ts";
import { badRequest } from "../request-error.ts";
import { directoryHistory } from "./directory-history.ts";
import type { ForgeDriver } from "./driver.ts";
import { COMMIT, type ForgeOptions } from "./forge-api.ts";
import { forgeError } from "./forge-error.ts";
import type { Forge, ForgeComment, ForgeCommit } from "./forge.ts";
import { gitea } from "./gitea.ts";
import { github } from "./github.ts";
import { gitlab } from "./gitlab.ts";
import type { RepositorySettings } from "./settings.ts";

const DRIVERS = { github, gitlab, gitea };
/** For the marker and a warning. */
const RESERVED = 4096;
const MAX_DESCRIPTION = 140;

/** Sends nothing yet. Keep one for each repository: it serializes its comments, so that none is created twice. */
export function openForge(settings: RepositorySettings, options: ForgeOptions = {}): Forge {
  const driver = DRIVERS[settings.kind](settings, { ...options, plaintext: settings.plaintext });
  const commenting = createMutex();
  const commitsSince = directoryHistory(driver);
  return {
    commentLimit: driver.maxCommentLength - RESERVED,
    commitUrl: (commit) => driver.commitUrl(encodeURIComponent(commit)),
    pullRequestUrl: (number) => driver.pullRequestUrl(number),
    pullRequest: (number) => driver.pullRequest(number),
    mergedPullRequest: async (commit) =>
      (await driver.pullRequestsWith(checked(commit))).find(
        ({ mergeCommit, baseBranch }) => mergeCommit === commit && baseBranch === settings.branch,
      ),
    commits: (number) => commitsUpToHead(driver, number),
    reviews: (number) => driver.reviews(number),
    descendsFrom: async (commit, ancestor) => driver.descendsFrom(checked(commit), checked(ancestor)),
    commitsSince: async (base, head, directory) => commitsSince(checked(base), checked(head), directory),
    async branchHead(branch) {
      if (/(^|\/)(\.|\/|$)/u.test(branch)) throw badRequest(`${JSON.stringify(branch)} is not a branch name`);
      return driver.branchHead(branch);
    },
    putComment: (number, marker, text) => commenting.run(() => putComment(driver, number, marker, text)),
    setStatus: async (commit, status, place) =>
      driver.setStatus(checked(commit), { ...status, description: statusText(status.description) }, place),
    queuedCommit: (number, job) => driver.queuedCommit(number, job),
    newestPullRequest: () => driver.newestPullRequest(),
    protection: (branch) => driver.protection(branch),
  };
}

/** A forge would also resolve a branch name or an abbreviation. */
function checked(commit: string): string {
  if (COMMIT.test(commit)) return commit;
  throw badRequest(`${JSON.stringify(commit)} is not a full commit hash`);
}

/** Forges update the list some time after a push. */
async function commitsUpToHead(driver: ForgeDriver, number: number): Promise<readonly ForgeCommit[]> {
  const commits = await driver.commits(number);
  const { headCommit } = await driver.pullRequest(number);
  if (commits.some(({ commit }) => commit === headCommit)) return commits;
  const list = `the commits of pull request ${String(number)}`;
  throw forgeError("incomplete", `${driver.service} listed ${list} without its head ${headCommit}; try again`);
}

async function putComment(driver: ForgeDriver, number: number, marker: string, text: string): Promise<ForgeComment> {
  const tag = `<!-- tenure:${encodeURIComponent(marker)} -->`;
  const body = `${tag}\n\n${text}`;
  if (body.length > driver.maxCommentLength)
    throw forgeError("refused", `a comment on ${driver.service} holds ${String(driver.maxCommentLength)} characters`);
  const account = await driver.account();
  const own = (await driver.comments(number)).find((each) => each.account === account && each.body.startsWith(tag));
  // Forges drop trailing white space.
  const { id, time } = own?.body.trimEnd() === body.trimEnd() ? own : await driver.writeComment(number, own?.id, body);
  return { id, time, url: `${driver.pullRequestUrl(number)}#${driver.commentAnchor(id)}` };
}

/** GitHub refuses more than 140 characters, and characters of four bytes. */
function statusText(description: string): string {
  const text = description.replace(/\s+/gu, " ").replace(/[\u{10000}-\u{10FFFF}]/gu, "\uFFFD");
  return text.length <= MAX_DESCRIPTION ? text : `${text.slice(0, MAX_DESCRIPTION - 3)}...`;
}
