/** What Git knows about the files of a clone. Paths are relative to its root. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { transformSync } from "esbuild";

export class Repository {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  /** Tracked files, and new ones that are not ignored. */
  files(): readonly string[] {
    const listed = this.#paths("ls-files", "--cached", "--others", "--exclude-standard");
    return listed.filter((path) => existsSync(join(this.#root, path)));
  }

  /** The text in the working tree, or at a commit. Undefined if the file does not exist there. */
  read(path: string, commit?: string): string | undefined {
    const file = join(this.#root, path);
    if (commit === undefined) return existsSync(file) ? readFileSync(file, "utf8") : undefined;
    const { status, stdout } = spawnSync("git", ["show", `${commit}:${path}`], this.#options());
    return status === 0 ? stdout : undefined;
  }

  hasCommit(commit: string): boolean {
    return spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], this.#options()).status === 0;
  }

  head(): string {
    return execFileSync("git", ["rev-parse", "HEAD"], this.#options()).trim();
  }

  /** The commits of HEAD that this one lacks, the newest first. */
  commitsSince(commit: string): readonly string[] {
    return execFileSync("git", ["rev-list", `${commit}..HEAD`], this.#options())
      .split("\n")
      .filter(Boolean);
  }

  /** HEAD, unless the working tree differs from it. */
  cleanHead(): string | undefined {
    return this.#paths("status", "--porcelain").length === 0 ? this.head() : undefined;
  }

  /**
   * The paths at which the working tree differs from a commit. A moved file counts at both paths. A TypeScript file
   * does not count if only its comments, types or layout differ.
   */
  changedSince(commit: string): readonly string[] {
    const changed = this.#paths("diff", "--name-only", "--no-renames", commit, "--");
    const added = this.#paths("ls-files", "--others", "--exclude-standard");
    return [...changed.filter((path) => !this.#compilesAsAt(commit, path)), ...added];
  }

  #compilesAsAt(commit: string, path: string): boolean {
    if (!/\.tsx?$/u.test(path)) return false;
    const now = compiled(path, this.read(path));
    return now !== undefined && now === compiled(path, this.read(path, commit));
  }

  #paths(command: string, ...args: readonly string[]): readonly string[] {
    return execFileSync("git", [command, "-z", ...args], this.#options())
      .split("\0")
      .filter((path) => path !== "");
  }

  #options() {
    return { cwd: this.#root, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  }
}

/** Undefined for a missing file and for a syntax error. */
function compiled(path: string, text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const loader = extname(path) === ".tsx" ? "tsx" : "ts";
  try {
    return transformSync(text, { loader, minifyWhitespace: true, legalComments: "none" }).code;
  } catch {
    return undefined;
  }
}
