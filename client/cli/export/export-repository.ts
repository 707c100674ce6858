/**
 * The Git repository of an export. New commits are built on a side ref, which the branch then takes over. So a commit
 * is either complete or absent, and the next export can finish a checkout that was interrupted.
 */
import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { namesText } from "../../../plan/text/value-text.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { gitRunner } from "../ci/git-checkout.ts";
import type { Session } from "../session.ts";
import { exportError } from "./export-files.ts";
import { lockExport } from "./export-lock.ts";

export interface NewCommit {
  readonly author: string;
  /** In epoch milliseconds. */
  readonly time: number;
  readonly message: string;
  /** By file name, the new text. Undefined deletes the file. */
  readonly files: ReadonlyMap<string, string | undefined>;
}

type Git = (args: readonly string[], input?: string) => Promise<string>;

const SIDE_REF = "refs/tenure/export";
/** The directory in which a new repository is made, so that `.git` is either complete or absent. */
const DRAFT = ".tenure-init";
/** These would point Git at another repository, as they do inside a hook. */
const LOCATIONS = /^GIT_(?:DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|OBJECT_DIRECTORY|NAMESPACE)$/u;

export class ExportRepository {
  readonly #folder: string;
  readonly #git: Git;
  /** The commit on which the next ones are built. Empty before the first. */
  #head = "";

  /** Creates it in a new or empty directory, and locks it until `work` has ended. */
  static async use<T>(
    session: Session,
    folder: string,
    work: (repository: ExportRepository) => Promise<T>,
  ): Promise<T> {
    const { terminal } = session;
    const environment = Object.fromEntries(
      Object.entries(terminal.environment).filter(([name]) => !LOCATIONS.test(name)),
    );
    const run = gitRunner({ ...session, terminal: { ...terminal, environment } });
    const repository = new ExportRepository(folder, (args, input) => run(folder, args, input));
    if (!existsSync(join(folder, ".git"))) await repository.#create();
    const lock = await repository.#lock(await repository.#branch());
    try {
      if (!(await repository.#advance())) await repository.#refuseChanges([]);
      repository.#head = await repository.#commitOf("HEAD");
      return await work(repository);
    } finally {
      await rm(lock, { force: true });
    }
  }

  private constructor(folder: string, git: Git) {
    this.#folder = folder;
    this.#git = git;
  }

  /** Those of each commit, oldest first. */
  async trailers(): Promise<readonly ReadonlyMap<string, string>[]> {
    if (this.#head === "") return [];
    const log = await this.#git([
      "log",
      "-z",
      "--topo-order",
      "--reverse",
      "--format=%(trailers:only,unfold)",
      this.#head,
      "--",
    ]);
    const pairs = (commit: string) =>
      Array.from(commit.matchAll(/^([\w-]+): (.*)$/gmu), ([, key = "", value = ""]) => [key, value] as const);
    return log.split("\0").map((commit) => new Map(pairs(commit)));
  }

  files(): Promise<readonly string[]> {
    return this.#paths(["ls-files", "-z"]);
  }

  async append(commits: readonly NewCommit[]): Promise<void> {
    if (commits.length === 0) return;
    const stream = commits.map((each, at) => importCommand(each, at === 0 ? this.#head : ""));
    await this.#git(["fast-import", "--quiet", "--done"], `${stream.join("")}done\n`);
    if (!(await this.#advance()))
      throw exportError(`the branch in ${this.#folder} changed during the export`, "repeat the command");
  }

  async #create(): Promise<void> {
    const present = await mkdir(this.#folder, { recursive: true })
      .then(() => readdir(this.#folder))
      .catch((error: unknown) => Promise.reject(exportError(`cannot create ${this.#folder}: ${errorMessage(error)}`)));
    if (present.some((name) => name !== DRAFT))
      throw exportError(`${this.#folder} has files, and is not the top of a Git working tree`, "give a new directory");
    const draft = join(this.#folder, DRAFT);
    await rm(draft, { recursive: true, force: true });
    await this.#git(["init", "--quiet", "--initial-branch=main", DRAFT]);
    await rename(join(draft, ".git"), join(this.#folder, ".git"));
    await rm(draft, { recursive: true });
  }

  /** Refuses a repository that cannot take an export. */
  async #branch(): Promise<string> {
    const folder = this.#folder;
    // Git would pass over a damaged .git, and find the repository around it.
    if ((await this.#git(["rev-parse", "--show-prefix"])) !== "")
      throw exportError(`${folder}/.git is not a Git repository`);
    if ((await this.#git(["rev-parse", "--is-shallow-repository"])) === "true")
      throw exportError(`${folder} is a shallow clone, which hides the exported versions`, "git fetch --unshallow");
    const branch = await this.#git(["branch", "--show-current"]);
    if (branch === "") throw exportError(`${folder} is not on a branch`, "switch to the branch of the export");
    return branch;
  }

  /** Returns the lock file. */
  async #lock(branch: string): Promise<string> {
    const names = ["tenure-export", "index", "HEAD", "ORIG_HEAD", "packed-refs", `refs/heads/${branch}`, SIDE_REF];
    const paths = await this.#git(["rev-parse", ...names.flatMap((name) => ["--git-path", name])]);
    const [own = "", ...ofGit] = paths.split("\n").map((path) => resolve(this.#folder, `${path}.lock`));
    await lockExport(own, ofGit);
    return own;
  }

  /** Checks out the side ref. False if there is none, or if it does not continue the branch. */
  async #advance(): Promise<boolean> {
    const side = await this.#commitOf(SIDE_REF);
    if (side === "") return false;
    const head = await this.#commitOf("HEAD");
    const continues = head === "" || (await this.#git(["rev-list", "-1", `${side}..${head}`, "--"])) === "";
    if (continues) {
      const written = head === "" ? ["ls-tree", "-r", side] : ["diff", "--no-renames", head, side];
      await this.#refuseChanges(await this.#paths([...written, "-z", "--name-only"]));
      await this.#git(["reset", "--quiet", "--hard", side]);
      this.#head = side;
    }
    await this.#git(["update-ref", "-d", SIDE_REF, side]);
    return continues;
  }

  async #refuseChanges(except: readonly string[]): Promise<void> {
    const allowed = new Set(except);
    const status = await this.#paths(["status", "--porcelain", "-z", "--no-renames", "--untracked-files=normal"]);
    const changed = status.map((entry) => entry.slice("XY ".length)).filter((path) => !allowed.has(path));
    if (changed.length > 0)
      throw exportError(`${this.#folder} has uncommitted changes: ${namesText(changed)}`, "commit or discard them");
  }

  /** Empty if there is none. */
  #commitOf(ref: string): Promise<string> {
    return this.#git(["rev-list", "-1", "--ignore-missing", ref, "--"]);
  }

  async #paths(args: readonly string[]): Promise<readonly string[]> {
    return (await this.#git(args)).split("\0").filter(Boolean);
  }
}

/** One commit for `git fast-import`. File names need no quotes. */
function importCommand({ author, time, message, files }: NewCommit, parent: string): string {
  const data = (text: string): string => `data ${String(Buffer.byteLength(text))}\n${text}\n`;
  const date = (ms: number): string => `${String(Math.floor(ms / 1000))} +0000`;
  const name = author.replaceAll(/[<>\p{C}\p{Zl}\p{Zp}]/gu, "?").trim() || "unknown";
  return [
    `commit ${SIDE_REF}\n`,
    `author ${name} <> ${date(time)}\n`,
    `committer Tenure <> ${date(Date.now())}\n`,
    data(message),
    parent === "" ? "" : `from ${parent}\n`,
    ...Array.from(files, ([file, text]) =>
      text === undefined ? `D ${file}\n` : `M 100644 inline ${file}\n${data(text)}`,
    ),
  ].join("");
}
