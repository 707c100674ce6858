import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { parse } from "yaml";
import { packageRoot } from "../../../runtime/package-root.ts";

export const composeFile = join(packageRoot, "docker-compose.yml");

export interface ComposeService {
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly healthcheck: { readonly test: readonly string[] };
}

/** Runs the user's first step in `folder` and returns the secrets. */
export function createEnv(folder: string): Record<string, string> {
  execFileSync(join(packageRoot, "deploy", "create-env.sh"), { cwd: folder, stdio: "pipe" });
  return parseEnv(readFileSync(join(folder, ".env"), "utf8")) as Record<string, string>;
}

/** A service with its variables filled in. `local` maps the container's addresses and paths to this machine's. */
export function readService(
  name: string,
  secrets: Record<string, string>,
  local: Record<string, string> = {},
): ComposeService {
  const file = parse(readFileSync(composeFile, "utf8"), { merge: true }) as { services: Record<string, object> };
  const places = new RegExp(Object.keys(local).join("|"), "gu");
  const text = JSON.stringify(file.services[name])
    .replace(places, (place) => local[place] ?? place)
    .replace(/\$\{(\w+):[?-]([^}]*)\}/gu, (_, variable: string, fallback: string) => secrets[variable] ?? fallback);
  return JSON.parse(text) as ComposeService;
}
