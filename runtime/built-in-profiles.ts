/** Reads the profile files that ship with Tenure: one folder for each vendor under `profiles/`. */
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { packageRoot } from "./package-root.ts";

export interface ProfileText {
  /** Absolute path; the base name is the name of the profile. */
  readonly name: string;
  readonly text: string;
}

export async function readBuiltInProfiles(): Promise<readonly ProfileText[]> {
  const folder = join(packageRoot, "profiles");
  const files = (await readdir(folder, { recursive: true })).filter((file) => file.endsWith(".yaml")).sort();
  const paths = files.map((file) => join(folder, file));
  return Promise.all(paths.map(async (name) => ({ name, text: await readFile(name, "utf8") })));
}
