/** A CI runner whose PATH has only Node, Git and mktemp. */
import { execFile, execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { testFolder } from "../graph-bodies.ts";
import { GIT_ENVIRONMENT } from "./mock-git.ts";

type Variables = Record<string, string>;

export interface Step {
  readonly run?: string;
  readonly env?: Variables;
}

/** Runs each script step in a shell of its own, and returns the output. Rejects if a step fails. */
export async function runOnStockRunner(
  steps: readonly Step[],
  { cwd = testFolder(), variables = {}, secrets = {} }: { cwd?: string; variables?: Variables; secrets?: Variables },
): Promise<string> {
  const home = testFolder();
  const tools = join(home, "tools");
  mkdirSync(tools);
  symlinkSync(process.execPath, join(tools, "node"));
  for (const tool of ["git", "mktemp"])
    symlinkSync(execFileSync("sh", ["-c", `command -v ${tool}`], { encoding: "utf8" }).trim(), join(tools, tool));
  const runner = { HOME: home, RUNNER_TEMP: home, GITHUB_PATH: join(home, "added-paths") };
  writeFileSync(runner.GITHUB_PATH, "");

  let output = "";
  for (const step of steps.filter(({ run }) => run !== undefined)) {
    const PATH = readFileSync(runner.GITHUB_PATH, "utf8").replaceAll("\n", ":") + tools;
    const env = { ...GIT_ENVIRONMENT, ...runner, ...variables, PATH };
    for (const [name, text] of Object.entries(step.env ?? {}))
      env[name] = text.replace(/\$\{\{ secrets\.(\w+) \}\}/u, (_all, secret) => secrets[secret] ?? "");
    const { stdout } = await promisify(execFile)("/bin/sh", ["-ec", step.run], { cwd, env });
    output += stdout;
  }
  return output;
}
