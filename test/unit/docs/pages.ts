import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "..", "..", "..");

const below = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" }).map((name) => join(folder, name));

/** The text of each Markdown page, by its path from the root. */
export const PAGES: ReadonlyMap<string, string> = new Map(
  ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", ...below("docs"), ...below("examples")]
    .filter((name) => name.endsWith(".md"))
    .map((name) => [name, readFileSync(join(ROOT, name), "utf8")]),
);

/** The first group of each match. */
export function captures(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(([, group = ""]) => group);
}

export function problemsOf(find: (page: string, text: string) => readonly string[]): readonly string[] {
  return [...PAGES].flatMap(([page, text]) => find(page, text).map((problem) => `${page}: ${problem}`));
}
