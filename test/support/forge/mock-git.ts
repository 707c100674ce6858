/** A real Git repository with the commits of a mock forge, for tests that need checkouts. */
import { execFileSync } from "node:child_process";
import type { MockCommit } from "./mock-repository.ts";

export const GIT_ENVIRONMENT = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null" };

export function git(cwd: string, args: readonly string[], input = ""): string {
  return execFileSync("git", args, { cwd, input, env: GIT_ENVIRONMENT, encoding: "utf8", stdio: "pipe" }).trim();
}

export function writeCommit(folder: string, commit: Omit<MockCommit, "sha">, time: string): string {
  const seconds = String(Date.parse(time) / 1000);
  const data = (text: string): string => `data ${String(Buffer.byteLength(text))}\n${text}`;
  const lines = [
    `commit refs/kept/${seconds}`,
    "mark :1",
    `author A <${commit.authorEmail}> ${seconds} +0000`,
    `committer C <${commit.committerEmail}> ${seconds} +0000`,
    data(commit.message),
    ...commit.parents.map((parent, index) => `${index === 0 ? "from" : "merge"} ${parent}`),
    "deleteall",
    ...Object.entries(commit.files).flatMap(([path, text]) =>
      text === null ? [] : `M 644 inline ${path}\n${data(text)}`,
    ),
    "\nget-mark :1\n",
  ];
  return git(folder, ["fast-import", "--quiet"], lines.join("\n"));
}
