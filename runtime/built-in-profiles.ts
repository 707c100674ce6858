/** Reads the profile files that ship with Tenure: one folder for each vendor under `profiles/`. */
import { readFile, readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { packageRoot } from "./package-root.ts";

export interface ProfileText {
  /** Absolute path; the base name is the name of the profile. */
  readonly name: string;
  readonly text: string;
  /** The files `NAME.d/*.patterns` beside it, in the order of their names. */
  readonly patterns: readonly string[];
}

export async function readBuiltInProfiles(): Promise<readonly ProfileText[]> {
  const folder = join(packageRoot, "profiles");
  const paths = (await readdir(folder, { recursive: true })).sort().map((file) => join(folder, file));
  const read = async (name: string): Promise<ProfileText> => {
    const parts = paths.filter((path) => dirname(path) === name.replace(/yaml$/u, "d") && path.endsWith(".patterns"));
    const [text = "", ...patterns] = await Promise.all([name, ...parts].map((path) => readFile(path, "utf8")));
    return { name, text, patterns };
  };
  return Promise.all(paths.filter((path) => path.endsWith(".yaml")).map(read));
}
