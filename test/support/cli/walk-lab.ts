/** Walks a real FRR router under a changed copy of its profile. */
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { FrrRouter } from "../../../client/demo/frr-router.ts";
import type { Site } from "../pipeline-site.ts";
import type { commandLine } from "./lab.ts";

type CommandLine = ReturnType<typeof commandLine>;

/** Writes a folder like `profiles/frr` as one profile file of a user, named `frr-copy`. */
export function writeProfileCopy(from: string, file: string, edit = (patterns: string) => patterns): string {
  const { announces: _, ...profile } = parse(readFileSync(join(from, "frr.yaml"), "utf8"));
  const names = readdirSync(join(from, "frr.d")).sort();
  const patterns = names.map((name) => edit(readFileSync(join(from, "frr.d", name), "utf8")));
  writeFileSync(file, JSON.stringify({ ...profile, name: "frr-copy", dialect: { ...profile.dialect, patterns } }));
  return file;
}

export function addLabRouter(cli: CommandLine, router: FrrRouter, profile: string): Promise<void> {
  const options = `--provider cli --profile ${profile} --provider-option lab=true`;
  return cli.add(router.name, router.port, router.login, options);
}

/** Approves the walk, and writes its report to `file`. */
export async function walk(site: Site, cli: CommandLine, device: string, folder: string, file: string) {
  const plan = await cli.plan(`device test ${device} --walk ${folder}`);
  await site.approve(plan);
  const { code, text } = await cli.tenure(`device test ${device} --plan ${plan.plan} --report ${file}`);
  return { code, text, plan: plan.plan };
}
