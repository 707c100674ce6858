import type { Stats } from "node:fs";
import { readdir, realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import { unreadable } from "./text-file.ts";

export const DOCUMENT_NAME = /\.(?:ya?ml|json)$/iu;

/** `strict` refuses a broken link. `follow` does too, and also enters links to directories. */
export type Mode = "strict" | "tolerant" | "follow";

/** The matching files below a directory, sorted. Skips names that start with a dot. `above` has the real paths of its parents. */
export async function listFiles(
  folder: string,
  names: RegExp,
  mode: Mode,
  above: readonly string[] = [],
): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
    throw unreadable(folder, error);
  });
  const real = await realpath(folder);
  if (above.includes(real)) return [];
  const found: string[] = [];
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (entry.name.startsWith(".")) continue;
    const path = join(folder, entry.name);
    const matches = names.test(entry.name);
    const kind = entry.isSymbolicLink() && (matches || mode === "follow") ? await linkTarget(path, mode) : entry;
    if ((mode === "follow" ? kind : entry)?.isDirectory() === true)
      found.push(...(await listFiles(path, names, mode, [...above, real])));
    else if (matches && kind?.isFile() === true) found.push(path);
  }
  return found;
}

async function linkTarget(path: string, mode: Mode): Promise<Stats | undefined> {
  try {
    return await stat(path);
  } catch (error) {
    if (mode === "tolerant") return undefined;
    throw unreadable(path, error);
  }
}
