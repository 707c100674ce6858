/** Reads the settings for one host from an OpenSSH client configuration. */
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { LRUCache } from "lru-cache";
import { SSHConfig, glob } from "ssh-config";
import type { OpenSshFiles } from "../../capability.ts";
import { invalidConfig, messageOf } from "./errors.ts";
import { INPUT_LIMITS, type InputLimit, totalExcess } from "../../../model/input-limits.ts";
import { InputLimitError, readLossyFile } from "../../../runtime/user-file.ts";
import { ProviderError } from "../../error.ts";

/** The values of a keyword, given in lower case. */
export type HostSettings = (keyword: string) => readonly string[];

const MAX_INCLUDE_DEPTH = 16;

export async function hostSettings(files: OpenSshFiles, host: string): Promise<HostSettings> {
  const path = files.configFile ?? join(files.home, ".ssh", "config");
  const text = await readIfPresent(path, INPUT_LIMITS.sshConfig);
  if (text === undefined && files.configFile !== undefined) throw invalidConfig(`cannot read ${path}`);
  if (text === undefined) return () => [];
  try {
    const settings = compute(
      await withIncludes(text, { home: files.home, host, depth: 0, spend: includeBudget() }),
      host,
    );
    return (keyword) => [settings[keyword] ?? []].flat();
  } catch (error) {
    throw error instanceof ProviderError ? error : invalidConfig(`${path}: ${messageOf(error)}`);
  }
}

/** Like OpenSSH, passes over a file that is missing or unreadable. One beyond the limit may revoke a key, so it is an error. */
export async function readIfPresent(path: string, limit: InputLimit): Promise<string | undefined> {
  if (!existsSync(path)) return undefined;
  return readLossyFile(path, limit).catch((error: unknown) => {
    if (error instanceof InputLimitError) throw invalidConfig(error.message);
    return undefined;
  });
}

export function expandHome(path: string, home: string): string {
  return path.startsWith("~/") ? join(home, path.slice(2)) : path;
}

/** A configuration may list every device, and is read at each login. */
const parsed = new LRUCache<string, SSHConfig>({ max: 16, memoMethod: (text) => SSHConfig.parse(text) });

function compute(lines: readonly string[], host: string): Record<string, string | string[]> {
  // For CanonicalDomains and Match exec the library would run programs synchronously, which stops heartbeats.
  const usable = lines.filter((line) => !/^\s*CanonicalDomains\b/iu.test(line));
  return parsed.memo(usable.join("\n")).compute(host, { ignoreCase: true, matchExec: false });
}

interface IncludeContext {
  readonly home: string;
  readonly host: string;
  readonly depth: number;
  readonly spend: (characters: number) => void;
}

/** So that empty files and lines count too. */
const CHARACTERS_A_READ = 1024;

/** Counts a file each time it is included, and the lines that are evaluated again for each Include. */
function includeBudget(): IncludeContext["spend"] {
  let total = 0;
  return (characters) => {
    total += characters + CHARACTERS_A_READ;
    const excess = totalExcess(total, INPUT_LIMITS.sshConfig);
    if (excess !== undefined) throw new Error(`with Include, ${excess.message}; ${INPUT_LIMITS.sshConfig.remedy}`);
  };
}

function isIncluded(lines: readonly string[], { host, spend }: IncludeContext): boolean {
  spend(lines.reduce((sum, line) => sum + line.length + 1, 0));
  return "include" in compute(lines, host);
}

async function withIncludes(text: string, context: IncludeContext): Promise<string[]> {
  if (context.depth > MAX_INCLUDE_DEPTH) throw new Error("Include is nested too deeply");
  const lines: string[] = [];
  let section = "Host *";
  // Only Match makes a section depend on the lines before it.
  const seen = { match: false };
  const add = (line: string): void => {
    lines.push(line);
    seen.match ||= /^\s*Match[\s=]/iu.test(line);
  };
  for (const line of text.replace(/^\uFEFF/u, "").split(/\r?\n/u)) {
    if (/^\s*(Host|Match)[\s=]/iu.test(line)) section = line;
    const patterns = /^\s*Include[\s=]+([^#]*)/iu.exec(line)?.[1];
    if (patterns === undefined) add(line);
    else if (isIncluded(seen.match ? [...lines, line] : [section, line], context))
      for (const included of await includedTexts(patterns, context))
        for (const each of [...(await withIncludes(included, { ...context, depth: context.depth + 1 })), section])
          add(each);
  }
  return lines;
}

async function includedTexts(patterns: string, { home, spend }: IncludeContext): Promise<string[]> {
  const texts: string[] = [];
  for (const [word, quoted] of patterns.matchAll(/"([^"]*)"|\S+/gu)) {
    const pattern = resolve(home, ".ssh", expandHome(quoted ?? word, home));
    spend(0);
    const names = await readdir(dirname(pattern)).catch((): string[] => []);
    for (const name of names.filter((each) => glob(basename(pattern), each)).sort()) {
      const text = (await readIfPresent(join(dirname(pattern), name), INPUT_LIMITS.sshConfig)) ?? "";
      spend(text.length);
      texts.push(text);
    }
  }
  return texts;
}
