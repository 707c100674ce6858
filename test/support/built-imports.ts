import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import type { Plugin } from "vitest/config";

/**
 * Resolves a test's imports of the product to `dist`. Node then loads the code that users run, without vitest's
 * transform, which slows both loading and every call between modules.
 */
export function builtImports(root: string): Plugin {
  return {
    name: "tenure-built-imports",
    enforce: "pre",
    resolveId(name: string, importer: string | undefined): string | undefined {
      if (importer === undefined || !name.endsWith(".ts")) return undefined;
      const source = relative(root, resolve(dirname(importer), name));
      const built = join(root, "dist", source.replace(/\.ts$/u, ".js"));
      return existsSync(built) ? built : undefined;
    },
  };
}
