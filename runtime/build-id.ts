import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "./package-root.ts";
import { packageVersion } from "./package-version.ts";

/** Read when the process starts, because an upgrade replaces the files under a running process. */
export const THIS_BUILD = { version: packageVersion(), build: readBuildId() } as const;

/** `scripts/compile.mjs` writes the file. Only code that runs from its sources, as in tests, may lack it. */
function readBuildId(): string {
  try {
    return readFileSync(join(packageRoot, "dist", "build-id"), "utf8");
  } catch (error) {
    if (import.meta.filename.endsWith(".ts")) return "unbuilt";
    throw error;
  }
}
