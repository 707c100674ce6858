/** Reads a commit's history from the local Git clone, and checks that the files are those of the commit. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import { dirname, join, relative, sep } from "node:path";
import { promisify } from "node:util";
import type { Checkout } from "../../../contract/api/ci/commits.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { CliError } from "../../cli-error.ts";
import { DOCUMENT_NAME } from "../../list-files.ts";
import type { Session } from "../session.ts";

const RECENT_COMMITS = 1000;
const MAX_AUTHORS = 500;

export interface Clone {
  readonly root: string;
  /** The given paths, relative to the root and with `/`. The root itself is `.`. */
  readonly paths: readonly string[];
  readonly git: (...args: string[]) => Promise<string>;
}

/** The part of a session that Git needs. */
export interface GitUser {
  readonly terminal: Pick<Session["terminal"], "environment">;
}

export function gitRunner({
  terminal,
}: GitUser): (folder: string, args: readonly string[], input?: string) => Promise<string> {
  const env = { PATH: process.env["PATH"], ...terminal.environment, GIT_LITERAL_PATHSPECS: "1" };
  return async (folder, args, input) => {
    try {
      const options = { env, maxBuffer: 2 ** 29 };
      const run = promisify(execFile)("git", ["-C", folder, ...args], options);
      // If Git ends early, its own message says why.
      run.child.stdin?.on("error", () => undefined).end(input);
      return (await run).stdout.replace(/\n$/u, "");
    } catch (error) {
      const { code, stderr = "" } = error as { code?: unknown; stderr?: string };
      throw gitError(
        code === "ENOENT" ? "git is not installed" : `git ${args[0] ?? ""} in ${folder}: ${stderr.trim()}`,
      );
    }
  };
}

/** Needs no Git, whose failure would not show whether there is a clone. */
export async function isInClone({ terminal }: GitUser, directory: string): Promise<boolean> {
  if (terminal.environment["GIT_DIR"] !== undefined) return true;
  for (let path = await realpath(directory); ; path = dirname(path)) {
    if (existsSync(join(path, ".git"))) return true;
    if (path === dirname(path)) return false;
  }
}

export async function openClone(session: GitUser, paths: readonly string[]): Promise<Clone> {
  const run = gitRunner(session);
  const real = await Promise.all(
    paths.map((path) => realpath(path).catch(() => Promise.reject(gitError(`${path} does not exist`)))),
  );
  const [first = "."] = real;
  const start = (await stat(first)).isDirectory() ? first : dirname(first);
  const root = await realpath(await run(start, ["rev-parse", "--show-toplevel"]));
  // Committed files can form a repository, whose configuration would make Git run commands. They cannot be named .git.
  if (!existsSync(join(root, ".git")) && session.terminal.environment["GIT_DIR"] === undefined)
    throw gitError(
      `${start} is in a Git repository without .git`,
      "use an ordinary clone, and commit no Git repository into it",
    );
  return { root, paths: real.map((path) => inClone(root, path)), git: (...args) => run(root, args) };
}

export function inClone(root: string, path: string): string {
  const parts = relative(root, path).split(sep);
  if (parts[0] === "..") throw gitError(`${path} is outside the Git repository ${root}`);
  return parts.join("/") || ".";
}

/** Call it before a file's content is sent anywhere: a link may lead to any file of a CI runner. */
export async function refuseOtherFiles(
  { root, git, paths }: Clone,
  id: string,
  read: readonly string[],
): Promise<void> {
  const files = await Promise.all(read.map(async (name) => inClone(root, await realpath(name))));
  const tracked = new Set((await git("ls-tree", "-r", "-z", "--name-only", id)).split("\0"));
  const submitted = new Set(files);
  const changed = (await git("diff", "--name-only", "--no-renames", "-z", id, "--"))
    .split("\0")
    .filter((name) => submitted.has(name) || (DOCUMENT_NAME.test(name) && paths.some((path) => contains(path, name))));
  const other = [...new Set([...changed, ...files.filter((name) => !tracked.has(name))])];
  if (other.length > 0)
    throw gitError(`the files differ from commit ${shortCommit(id)}: ${namesText(other)}`, "commit or restore them");
}

function contains(path: string, name: string): boolean {
  return path === "." || name === path || name.startsWith(`${path}/`);
}

/** `isOwn` tells the origins of the put: the authors are those since their last applied commits. */
export async function readCheckout(
  session: Session,
  { git, paths }: Clone,
  revision: string,
  isOwn: (origin: string) => boolean,
): Promise<Checkout> {
  const id = await git("rev-parse", "--verify", "--end-of-options", `${revision}^{commit}`).catch(() =>
    Promise.reject(gitError(`${revision} is not a commit of this repository`)),
  );
  const history = (await git("rev-list", id, "--")).split("\n");
  const parents = (await git("rev-parse", `${id}^@`)).split("\n").filter(Boolean);
  const known = new Set(history);
  const applied = (await session.api.call("GET /v1/origins")).filter(({ commit }) => known.has(commit));
  const since = applied.filter(({ origin }) => isOwn(origin)).map(({ commit }) => `^${commit}`);
  const format = "--format=%x00%H%n%ae%n%(trailers:key=Co-authored-by,valueonly,unfold)";
  const people = await git("log", "--no-merges", format, id, ...(since.length > 0 ? since : ["-1"]), "--", ...paths);
  const commits = people
    .split("\0")
    .slice(1)
    .map((entry) => {
      const [commit = "", ...lines] = entry.split("\n");
      return {
        id: commit,
        authors: distinct(lines.map((line) => (/<([^<>]*)>/u.exec(line)?.[1] ?? line).trim().slice(0, 254))),
      };
    });
  return {
    id,
    ancestors: [...new Set([...parents, ...history.slice(1, RECENT_COMMITS), ...applied.map(({ commit }) => commit)])],
    shallow: (await git("rev-parse", "--is-shallow-repository")) === "true",
    authors: distinct(commits.flatMap(({ authors }) => authors)),
    ...(commits.length <= MAX_AUTHORS && { commits }),
    remote: remoteName(await git("remote", "get-url", "origin").catch(() => "")),
  };
}

function distinct(addresses: readonly string[]): string[] {
  return [...new Set(addresses)].filter(Boolean).slice(0, MAX_AUTHORS);
}

/** `HOST/PROJECT`. The URL itself may contain a token. */
export function remoteName(url: string): string | undefined {
  const parsed = URL.canParse(url) && url.includes("://") ? new URL(url) : undefined;
  const [, host, path] = parsed
    ? ["", parsed.hostname, parsed.pathname]
    : (/^(?:.*@)?([^:/@]+):([^@]+)$/u.exec(url) ?? []);
  if (host === undefined || host === "" || path === undefined) return undefined;
  return `${host}/${path.replace(/^\/+|(\.git)?\/*$/gu, "")}`;
}

function gitError(message: string, remedy?: string): CliError {
  return new CliError({ code: "git", message, remedy });
}
