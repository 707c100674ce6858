/** Child processes of tests run compiled code, which starts much faster than TypeScript through a loader. */
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildSync } from "esbuild";

const ROOT = join(import.meta.dirname, "..", "..");
const SUPPORT = "test/support/";
/** As deep as `test/support`, so paths relative to the project root still work. */
const OUTPUT = join(ROOT, ".cache", "test-programs");

const bundled = new Set<string>();

/** The JavaScript file for a source path such as `worker/up.ts` or `test/support/pipeline-worker.ts`. Needs a build. */
export function builtProgram(source: string): string {
  const name = source.replace(/\.ts$/u, ".js");
  if (!source.startsWith(SUPPORT)) return join(ROOT, "dist", name);
  const target = join(OUTPUT, name.slice(SUPPORT.length));
  if (!bundled.has(target)) bundle(source, target);
  bundled.add(target);
  return target;
}

function bundle(source: string, target: string): void {
  const { outputFiles } = buildSync({
    absWorkingDir: ROOT,
    entryPoints: [source],
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
    target: "node26",
    tsconfig: "tsconfig.base.json",
    write: false,
  });
  // Another test file may be starting the same program.
  const partial = `${target}.${process.pid}`;
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(partial, outputFiles[0]!.contents);
  renameSync(partial, target);
}
