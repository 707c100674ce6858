import { existsSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * The folder that holds Tenure's `package.json`: a clone or an installed package. Code runs from `runtime/` or from
 * `dist/runtime/`, so the folder is searched upwards rather than counted.
 */
export const packageRoot = findPackageRoot(import.meta.dirname);

/** The file of a module such as `graph/start/probe-database`: compiled or source, like the code that runs. */
export function modulePath(name: string): string {
  return import.meta.filename.endsWith(".ts")
    ? join(packageRoot, `${name}.ts`)
    : join(packageRoot, "dist", `${name}.js`);
}

/** False for an installed package, which has no sources. */
export function isClone(folder: string = packageRoot): boolean {
  return existsSync(join(folder, "tsconfig.json"));
}

function findPackageRoot(start: string): string {
  for (let folder = start; ; folder = dirname(folder)) {
    if (existsSync(join(folder, "package.json"))) return folder;
    if (folder === dirname(folder))
      throw new Error("package.json of tenure is missing: the installation is incomplete");
  }
}
