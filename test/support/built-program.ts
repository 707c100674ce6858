/** Child processes of tests run compiled code, which starts much faster than TypeScript through a loader. */
import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, normalize } from "node:path";
import type TypeScript from "typescript";

const ROOT = join(import.meta.dirname, "..", "..");
const SUPPORT = "test/support/";
/** As deep as `test/support`, so paths relative to the project root still work. */
const OUTPUT = join(ROOT, ".cache", "programs");

/** The JavaScript file for a source path such as `worker/up.ts` or `test/support/pipeline-worker.ts`. Needs a build. */
export function builtProgram(source: string): string {
  if (!source.startsWith(SUPPORT)) return join(ROOT, "dist", asJavaScript(source));
  const entry = normalize(source.slice(SUPPORT.length));
  const files = new Set([entry]);
  for (const file of files) {
    for (const [, name = ""] of compiled(file).matchAll(/(?:from|import) "(\.[^"]+)\.js"/gu)) {
      if (!name.startsWith("../../")) files.add(join(dirname(file), `${name}.ts`));
    }
  }
  return join(OUTPUT, asJavaScript(entry));
}

/** Compiles a support file if it changed. Its imports of the product point to `dist`. */
function compiled(file: string): string {
  const [source, target] = [join(ROOT, SUPPORT, file), join(OUTPUT, asJavaScript(file))];
  const built = statSync(target, { throwIfNoEntry: false });
  if (built !== undefined && built.mtimeMs > statSync(source).mtimeMs) return readFileSync(target, "utf8");
  const toRoot = "../".repeat(file.split("/").length + 1);
  const code = transpile(readFileSync(source, "utf8")).replaceAll(`from "${toRoot}`, `from "${toRoot}dist/`);
  // Another test file may be starting the same program.
  const partial = `${target}.${process.pid}`;
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(partial, code);
  renameSync(partial, target);
  return code;
}

function transpile(text: string): string {
  // Loaded on demand: most runs find every program compiled.
  const ts = createRequire(import.meta.url)("typescript") as typeof TypeScript;
  const compilerOptions = {
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ES2022,
    rewriteRelativeImportExtensions: true,
  };
  return ts.transpileModule(text, { compilerOptions }).outputText;
}

function asJavaScript(file: string): string {
  return file.replace(/\.ts$/u, ".js");
}
