import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "..", "..");
const BUNDLE = join(ROOT, "dist", "workflow-bundle.js");

/**
 * Rebuilds the workflow bundle if one of its sources changed. This runs in vitest's own process, because a process
 * that has loaded LadybugDB cannot load the bundler's compiler.
 */
export async function setup(): Promise<void> {
  if (bundleIsCurrent()) return;
  const { buildWorkflowBundle } = await import("../../worker/build-workflow-bundle.ts");
  await buildWorkflowBundle();
}

function bundleIsCurrent(): boolean {
  const built = modified(BUNDLE);
  if (built === undefined) return false;
  // Webpack puts the path of each module before its code.
  const modules = readFileSync(BUNDLE, "utf8").matchAll(/^\/\*{3}\/ "\.\/(?!node_modules)(?:dist\/)?(.+)\.[jt]s"/gmu);
  const sources = [...modules].map(([, name = ""]) => join(ROOT, `${name}.ts`));
  return sources.length > 0 && sources.every((source) => (modified(source) ?? Infinity) < built);
}

function modified(file: string): number | undefined {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs;
}
