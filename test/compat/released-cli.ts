/** The CLIs of earlier releases, bundled from the Git history and run in this process. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { packageRoot } from "../../runtime/package-root.ts";
import type { CliOutcome } from "../support/run-cli.ts";

export const COMMITS = { "0.4.0": "567582f2", "0.11.3": "78a77f67" };
export type Release = keyof typeof COMMITS;

export const lacksHistory = spawnSync("git", ["cat-file", "-e", COMMITS["0.4.0"]], { cwd: packageRoot }).status !== 0;

export type ReleasedCli = (argv: readonly string[], environment: NodeJS.ProcessEnv) => Promise<CliOutcome>;

export function releasedFile(release: Release, path: string): string {
  return execFileSync("git", ["show", `${COMMITS[release]}:${path}`], { cwd: packageRoot, encoding: "utf8" });
}

export async function buildCli(release: Release, checkout: string): Promise<ReleasedCli> {
  mkdirSync(checkout);
  const archive = join(checkout, "source.tar");
  execFileSync("git", ["archive", "-o", archive, COMMITS[release], ":!test", ":!docs"], { cwd: packageRoot });
  execFileSync("tar", ["xf", archive], { cwd: checkout });
  symlinkSync(join(packageRoot, "node_modules"), join(checkout, "node_modules"));
  const outfile = join(checkout, "dist", "cli.js");
  await build({
    absWorkingDir: checkout,
    entryPoints: ["client/cli/main.ts"],
    outfile,
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
    target: "es2022",
    tsconfig: "tsconfig.base.json",
  });
  const { runCli } = await import(outfile);
  return async (argv, environment) => {
    const printed = { out: "", err: "" };
    const code = await runCli(argv, {
      out: (text: string) => void (printed.out += text),
      err: (text: string) => void (printed.err += text),
      environment,
    });
    return { code, ...printed };
  };
}
