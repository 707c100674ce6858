/** Reads the settings for one host from an OpenSSH client configuration. */
import { existsSync } from "node:fs";
import { readFile, readdir } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { LRUCache } from "lru-cache";
import { SSHConfig, glob } from "ssh-config";
import type { OpenSshFiles } from "../../capability.ts";
import { invalidConfig, messageOf } from "./errors.ts";

/** The values of a keyword, given in lower case. */
export type HostSettings = (keyword: string) => readonly string[];

const MAX_INCLUDE_DEPTH = 16;

export async function hostSettings(files: OpenSshFiles, host: string): Promise<HostSettings> {
  const path = files.configFile ?? join(files.home, ".ssh", "config");
  const text = await readIfPresent(path);
  if (text === undefined && files.configFile !== undefined) throw invalidConfig(`cannot read ${path}`);
  if (text === undefined) return () => [];
  try {
    const settings = compute(await withIncludes(text, { home: files.home, host, depth: 0 }), host);
    return (keyword) => [settings[keyword] ?? []].flat();
  } catch (error) {
    throw invalidConfig(`${path}: ${messageOf(error)}`);
  }
}

/** Like OpenSSH, passes over a file that is missing or unreadable. */
export function readIfPresent(path: string): Promise<string | undefined> {
  return existsSync(path) ? readFile(path, "utf8").catch(() => undefined) : Promise.resolve(undefined);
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
}

async function withIncludes(text: string, context: IncludeContext): Promise<string[]> {
  if (context.depth > MAX_INCLUDE_DEPTH) throw new Error("Include is nested too deeply");
  const lines: string[] = [];
  let section = "Host *";
  for (const line of text.replace(/^\uFEFF/u, "").split(/\r?\n/u)) {
    if (/^\s*(Host|Match)[\s=]/iu.test(line)) section = line;
    const patterns = /^\s*Include[\s=]+([^#]*)/iu.exec(line)?.[1];
    if (patterns === undefined) lines.push(line);
    else if ("include" in compute([...lines, line], context.host))
      for (const included of await includedTexts(patterns, context.home))
        lines.push(...(await withIncludes(included, { ...context, depth: context.depth + 1 })), section);
  }
  return lines;
}

async function includedTexts(patterns: string, home: string): Promise<string[]> {
  const texts: string[] = [];
  for (const [word, quoted] of patterns.matchAll(/"([^"]*)"|\S+/gu)) {
    const pattern = resolve(home, ".ssh", expandHome(quoted ?? word, home));
    const names = await readdir(dirname(pattern)).catch((): string[] => []);
    for (const name of names.filter((each) => glob(basename(pattern), each)).sort())
      texts.push((await readIfPresent(join(dirname(pattern), name))) ?? "");
  }
  return texts;
}
