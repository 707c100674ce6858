/** Reads the profile files that ship with Tenure: one folder for each vendor under `profiles/`. */
import { hash } from "node:crypto";
import { readFile, readdir } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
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

type Resolve<Catalog> = (texts: readonly ProfileText[]) => Catalog;

/** `scripts/compile.mjs` writes it. Code that runs from its sources may be newer than the build, and does not read it. */
const COMPILED = import.meta.filename.endsWith(".ts") ? undefined : join(packageRoot, "dist", "profile-catalog");

/** Three lines: the digest of the profile files, the catalog as JSON, and an empty line that shows the file is whole. */
export function compiledCatalog(texts: readonly ProfileText[], resolve: Resolve<object>): string {
  return `${digestOfTexts(texts)}\n${JSON.stringify(resolve(texts))}\n`;
}

/** Resolving the profiles takes a second, so the build's result is used unless a file has changed since. */
export async function builtInCatalog<Catalog>(
  resolve: Resolve<Catalog>,
  file: string | undefined = COMPILED,
): Promise<Catalog> {
  const texts = await readBuiltInProfiles();
  const compiled = file === undefined ? "" : await readFile(file, "utf8").catch(() => "");
  const [digest, json = "", end] = compiled.split("\n");
  return end === "" && digest === digestOfTexts(texts) ? (JSON.parse(json) as Catalog) : resolve(texts);
}

function digestOfTexts(texts: readonly ProfileText[]): string {
  return hash("sha256", JSON.stringify(texts.map(({ name, text, patterns }) => [basename(name), text, patterns])));
}
