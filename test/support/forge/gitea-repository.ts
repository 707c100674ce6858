/** A private repository on real Gitea, with a local clone from which its users push. */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { repositoriesSchema } from "../../../server/base/forges/settings.ts";
import { eventually } from "../eventually.ts";
import { type ForgeLab, LOGINS, type Login, type Push } from "./forge-lab.ts";
import type { Gitea } from "./gitea-server.ts";

export interface GiteaRepository extends ForgeLab {
  /** A new clone with the full history, at a commit or `origin/BRANCH`, as CI makes it. `merging` is merged into that. */
  checkout(revision: string, merging?: string): Promise<string>;
  describe(number: number, description: string): Promise<void>;
}

interface Pull {
  readonly number: number;
  readonly head: { readonly ref: string };
  readonly merge_commit_sha: string;
}

const EVENTS = { approve: "APPROVED", "request-changes": "REQUEST_CHANGES", comment: "COMMENT" };
const OWNER = "alice";

/** `main` starts with one commit of `files`. Every login may write, and maps to the Tenure user of the same name. */
export async function createRepository(
  gitea: Gitea,
  name: string,
  files: Push["files"] = { "README.md": "Network\n" },
): Promise<GiteaRepository> {
  const project = `${OWNER}/${name}`;
  const repo = `/repos/${project}`;
  const pull = (number: number): string => `${repo}/pulls/${String(number)}`;
  const remote = `${gitea.url}/${project}.git`;
  const folder = await mkdtemp(join(gitea.folder, "client-"));
  const [work, tokenFile] = [join(folder, "work"), join(folder, "token")];
  await writeFile(tokenFile, gitea.tokenOf("tenure"), { mode: 0o600 });
  const users = Object.fromEntries(LOGINS.map((login) => [login, login]));
  const [settings] = repositoriesSchema.parse([
    { name, kind: "gitea", url: gitea.url, project, token: `file:${tokenFile}`, users },
  ]);
  if (settings === undefined) throw new Error("no settings");

  async function git(by: Login, cwd: string, ...args: string[]): Promise<string> {
    const config = [`user.name=${by}`, `user.email=${by}@example.net`];
    config.push(`http.extraHeader=Authorization: token ${gitea.tokenOf(by)}`);
    const env = { PATH: process.env["PATH"], HOME: folder, GIT_CONFIG_NOSYSTEM: "1", GIT_TERMINAL_PROMPT: "0" };
    const options = config.flatMap((each) => ["-c", each]);
    return (await promisify(execFile)("git", [...options, ...args], { cwd, env })).stdout.trim();
  }

  async function push({
    by,
    branch,
    from = "main",
    files: changed,
    authorEmail,
    message,
    merging,
  }: Push): Promise<string> {
    const run = (...args: string[]): Promise<string> => git(by, work, ...args);
    await run("fetch", "-q", "origin");
    const exists = (await run("branch", "-r", "--list", `origin/${branch}`)) !== "";
    if (!exists && from === null) await run("switch", "-q", "--orphan", branch);
    else await run("switch", "-q", "--detach", `origin/${exists ? branch : String(from)}`);
    if (merging !== undefined) await run("merge", "-q", "--no-commit", merging);
    for (const [path, content] of Object.entries(changed)) {
      await mkdir(dirname(join(work, path)), { recursive: true });
      await (content === null ? rm(join(work, path)) : writeFile(join(work, path), content));
    }
    await run("add", "-A");
    const author = `--author=${by} <${authorEmail ?? `${by}@example.net`}>`;
    await run("commit", "-q", "--allow-empty", author, "-m", message ?? `Change ${Object.keys(changed).join(", ")}`);
    await run("push", "-q", "origin", `HEAD:refs/heads/${branch}`);
    const commit = await run("rev-parse", "HEAD");
    // Gitea updates a pull request in the background.
    for (const [number, head] of open) {
      if (head !== branch) continue;
      await eventually("the pull request to follow the push", async () =>
        (await run("ls-remote", "origin", `refs/pull/${String(number)}/head`)).startsWith(commit) ? true : undefined,
      );
    }
    return commit;
  }

  /** The source branches of the open pull requests. */
  const open = new Map<number, string>();
  await gitea.call(OWNER, "POST", "/user/repos", { name, private: true, default_branch: "main" });
  for (const login of LOGINS.filter((each) => each !== OWNER))
    await gitea.call(OWNER, "PUT", `${repo}/collaborators/${login}`, { permission: "write" });
  await git(OWNER, folder, "init", "-q", "-b", "unborn", work);
  await git(OWNER, work, "remote", "add", "origin", remote);
  await push({ by: OWNER, branch: "main", from: null, files });
  await eventually("the first push to be processed", async () =>
    (await gitea.call<{ empty: boolean }>(OWNER, "GET", repo)).empty ? undefined : true,
  );

  return {
    settings,
    push,
    async checkout(revision, merging) {
      const clone = await mkdtemp(join(folder, "checkout-"));
      await git("tenure", folder, "clone", "-q", remote, clone);
      await git("tenure", clone, "switch", "-q", "--detach", revision);
      if (merging !== undefined) await git("tenure", clone, "merge", "-q", "--no-ff", "--no-edit", merging);
      return clone;
    },
    async openPullRequest(by, head, base = "main") {
      const { number } = await gitea.call<Pull>(by, "POST", `${repo}/pulls`, { head, base, title: head });
      open.set(number, head);
      return number;
    },
    async describe(number, body) {
      await gitea.call(OWNER, "PATCH", pull(number), { body });
    },
    async closePullRequest(number) {
      await gitea.call(OWNER, "PATCH", pull(number), { state: "closed" });
      open.delete(number);
    },
    async review(by, number, verdict) {
      await gitea.call(by, "POST", `${pull(number)}/reviews`, { event: EVENTS[verdict], body: verdict });
    },
    async dismiss(reviewer, number) {
      type Row = { id: number; state: string; user: { login: string } | null };
      const reviews = await allRows<Row>(gitea, `${pull(number)}/reviews`);
      const last = reviews.filter(({ user, state }) => user?.login === reviewer && state !== "COMMENT").at(-1);
      await gitea.call(OWNER, "POST", `${pull(number)}/reviews/${String(last?.id)}/dismissals`, { message: "No" });
    },
    async merge(by, number, style = "merge") {
      // Gitea answers 405 while it checks for conflicts.
      await eventually("the merge", () =>
        gitea.call(by, "POST", `${pull(number)}/merge`, { Do: style }).then(
          () => true,
          (error: unknown) => {
            if (!/HTTP 405.*try again later/iu.test(String(error))) throw error;
            return undefined;
          },
        ),
      );
      open.delete(number);
      return (await gitea.call<Pull>(by, "GET", pull(number))).merge_commit_sha;
    },
    async comment(by, number, body) {
      await gitea.call(by, "POST", `${repo}/issues/${String(number)}/comments`, { body });
    },
    async comments(number) {
      type Row = { user: { login: string }; body: string };
      const rows = await gitea.call<Row[]>(OWNER, "GET", `${repo}/issues/${String(number)}/comments`);
      return rows.map(({ user, body }) => ({ by: user.login, body }));
    },
    async statuses(commit) {
      type Combined = { statuses: Record<"context" | "status" | "description", string>[] | null };
      const { statuses } = await gitea.call<Combined>(OWNER, "GET", `${repo}/commits/${commit}/status`);
      return (statuses ?? []).map(({ context, status, description }) => ({ context, state: status, description }));
    },
  };
}

async function allRows<Row>(gitea: Gitea, path: string): Promise<Row[]> {
  const rows: Row[] = [];
  for (let page = 1; page <= 100; page += 1) {
    const found = await gitea.call<Row[]>(OWNER, "GET", `${path}?page=${String(page)}&limit=50`);
    if (found.length === 0) break;
    rows.push(...found);
  }
  return rows;
}
