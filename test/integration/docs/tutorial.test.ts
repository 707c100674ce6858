/** Runs each command of the tutorial and of the adoption guide in a shell. The comments `# shows TEXT` and `# exits with N` are assertions. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";

/** Returns the lines that the lab asks the user to paste. */
async function startLab(flag: string, name: string): Promise<string> {
  const main = join(packageRoot, "dist", "client", "demo", "main.js");
  const lab = spawn(process.execPath, [main, flag], { stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(lab, "exit");
  onTestFinished(async () => {
    lab.kill("SIGINT");
    await exited;
  });
  let setup = "";
  for await (const line of createInterface(lab.stdout)) {
    if (/^ {2}(cd|export) /u.test(line)) setup += `${line}\n`;
    if (line.includes(name)) return setup;
  }
  throw new Error("the lab did not start");
}

async function shell(script: string): Promise<{ readonly code: number | null; readonly output: string }> {
  const child = spawn("sh", ["-c", `exec 2>&1\n${script}`], { stdio: ["ignore", "pipe", "inherit"] });
  const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
  return { code: child.exitCode, output };
}

test.each([
  ["tutorial.md", "--by-hand"],
  ["resources.md", "--brownfield"],
])("every command of docs/%s works in the lab", async (name, flag) => {
  const page = readFileSync(join(packageRoot, "docs", name), "utf8");
  const guide = /^## Adopting a running network$.*?^## /msu.exec(page)?.[0] ?? page;
  const commands = [...guide.matchAll(/```sh\n(.*?)\n```/gsu)].flatMap(([, block = ""]) => block.split("\n"));
  expect(commands.length).toBeGreaterThan(10);
  const setup = await startLab(flag, name);
  let last = "";
  for (const command of commands) {
    const [, plan = "", digest = ""] = /plan approve (\S+) --digest (\w+)/u.exec(last) ?? [];
    const { code, output } = await shell(setup + command.replace("PLAN", plan).replace("DIGEST", digest));
    expect(code, `${command}\n${output}`).toBe(Number(/# exits with (\d)/u.exec(command)?.[1] ?? 0));
    expect(output, command).toContain(/# shows (.*)/u.exec(command)?.[1] ?? "");
    last = output;
  }
});
