/** Runs a job of `examples/ci/` in a real clone of a mock forge: its checkout, its shell steps, and its command. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { parse } from "yaml";
import type { MockForge } from "./mock-forge.ts";
import { GIT_ENVIRONMENT, git } from "./mock-git.ts";

export interface PreparedJob {
  readonly folder: string;
  /** The arguments of `tenure`, with the directory as an absolute path. */
  readonly argv: readonly string[];
  readonly environment: Record<string, string>;
}

const workflow = (file: string) =>
  parse(readFileSync(new URL(`../../../examples/ci/${file}.yml`, import.meta.url), "utf8"));

/** `github` is the context of that name. Undefined if the workflow has no job for the event. */
export function actionsJob(
  forge: MockForge,
  file: string,
  github: { event_name: string; sha: string; event: object },
): PreparedJob | undefined {
  const scope = {
    github: { repository: forge.settings.project, ...github },
    contains: (all, name) => all.some((each) => each.name === name),
  };
  const value = (expression = "true") =>
    runInNewContext(expression.replace(".*.name", "").replaceAll(".", "?."), scope);
  const filled = (text: string): string => text.replace(/\$\{\{(.*?)\}\}/gu, (_all, expression) => value(expression));
  const { on, jobs } = workflow(file);
  const job = Object.values(jobs).find((each) => github.event_name in on && value(each.if));
  if (job === undefined) return undefined;
  const all = job.steps.filter((step) => value(step.if));
  // The steps before the checkout install the CLI. stock-runner.ts runs those too.
  const [checkout, ...steps] = all.slice(all.findIndex(({ uses }) => uses?.startsWith("actions/checkout")));
  const path = join(mkdtempSync(join(forge.folder, "event-")), "event.json");
  writeFileSync(path, JSON.stringify(github.event));
  const variables = Object.fromEntries(Object.entries(job.env ?? {}).map(([name, text]) => [name, filled(text)]));
  return prepare(
    forge,
    filled(checkout.with.ref ?? github.sha),
    steps.map(({ run }) => run),
    { ...variables, GITHUB_EVENT_PATH: path },
  );
}

export function gitlabJob(forge: MockForge, file: string, job: string, variables: Record<string, string>): PreparedJob {
  const { extends: base, script } = workflow(file)[job];
  const checks = workflow("gitlab")[base].before_script.filter((step) => !step.includes("install.mjs"));
  return prepare(forge, variables["CI_COMMIT_SHA"], [...checks, ...script], variables);
}

/** The directory of a new clone, as the runner of that forge leaves it. */
export function checkOut({ repository, settings, folder: root }: MockForge, ref: string): string {
  const isGitlab = settings.kind === "gitlab";
  const refs = repository.pulls.map(
    ({ number, head }) => `update refs/${isGitlab ? "merge-requests" : "pull"}/${number}/head ${head}\n`,
  );
  git(root, ["update-ref", "--stdin"], `update refs/heads/main ${repository.branches.get("main")}\n${refs.join("")}`);
  const folder = mkdtempSync(join(root, "job-"));
  const script = [
    "git init -q --template= && git remote add origin ..",
    `git fetch -q origin ${ref} ${isGitlab ? "" : "'+refs/heads/*:refs/remotes/origin/*'"}`,
    "git switch -q --detach FETCH_HEAD",
  ];
  execFileSync("sh", ["-ec", script.join("\n")], { cwd: folder, env: GIT_ENVIRONMENT, stdio: "pipe" });
  return folder;
}

function prepare(forge: MockForge, ref: string, steps: string[], environment: Record<string, string>): PreparedJob {
  const folder = checkOut(forge, ref);
  const script = ['tenure() { echo "$@"; }', ...steps];
  const env = { ...GIT_ENVIRONMENT, ...environment };
  const out = execFileSync("sh", ["-ec", script.join("\n")], { cwd: folder, env, encoding: "utf8", stdio: "pipe" });
  const argv = out
    .trim()
    .split("\n")
    .at(-1)
    .split(" ")
    .map((word) => (word === "network" ? join(folder, word) : word));
  return { folder, argv, environment };
}
