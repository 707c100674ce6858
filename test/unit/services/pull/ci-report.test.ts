/** The shipped jobs that pull, up to their first Git command. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { packageRoot } from "../../../../runtime/package-root.ts";

function scriptOf(file: string): string {
  const workflow = parse(readFileSync(join(packageRoot, "examples/ci", file), "utf8"));
  return workflow["tenure-pull"]?.script.at(-1) ?? workflow.jobs.pull.steps.at(-1).run;
}

/** The job's log, and the text for its commit and pull request. */
function run(file: string, report: string): string[] {
  const [start] = scriptOf(file).split("git add");
  const script = `tenure() { cat; }\n${start}printf '\\0%s' "$report"`;
  return execFileSync("bash", ["-eo", "pipefail", "-c", script], { input: report, encoding: "utf8" }).split("\0");
}

test.each(["github-pull.yml", "gitea-pull.yml", "gitlab.yml"])(
  "%s logs a long report, and then shortens it",
  (file) => {
    const long = "  ~ interface-1\n".repeat(20_000);
    const [log, text] = run(file, long);
    expect(log).toBe(long);
    expect(text!.length).toBeLessThan(30_000);
    expect(text).toMatch(/^( {2}~ interface-1\n)+The rest of this report is in the log of the CI job\.$/u);
    expect(run(file, "a.yaml\n\nChanged 1 file.\n")[1]).toBe("a.yaml\n\nChanged 1 file.");
  },
);
