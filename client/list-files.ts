import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { unreadable } from "./text-file.ts";

/** `strict` refuses a broken link. */
export type Mode = "strict" | "tolerant";

/** The matching files below a directory, sorted. Skips names that start with a dot, and links to directories. */
export async function listFiles(folder: string, names: RegExp, mode: Mode): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
    throw unreadable(folder, error);
  });
  const found: string[] = [];
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (entry.name.startsWith(".")) continue;
    const path = join(folder, entry.name);
    if (entry.isDirectory()) found.push(...(await listFiles(path, names, mode)));
    else if (names.test(entry.name) && (entry.isFile() || (await isLinkToFile(path, mode)))) found.push(path);
  }
  return found;
}

async function isLinkToFile(path: string, mode: Mode): Promise<boolean> {
  try {
    return (await stat(path)).isFile();
  } catch (error) {
    if (mode === "tolerant") return false;
    throw unreadable(path, error);
  }
}
