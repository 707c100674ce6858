// Compiles the TypeScript sources into dist/, one module for each file. Part of `npm run build`.
// It only strips types, which takes a second; `npm run check` checks them.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { root } from "./lib/setup.mjs";

const patterns = ["pure", "workflows", "node"]
  .flatMap((project) => JSON.parse(readFileSync(join(root, `tsconfig.${project}.json`), "utf8")).include)
  .filter((pattern) => !pattern.endsWith(".d.ts"));

const { outputFiles } = await build({
  absWorkingDir: root,
  entryPoints: patterns,
  outbase: ".",
  outdir: "dist",
  format: "esm",
  target: "es2022",
  tsconfig: "tsconfig.base.json",
  sourcemap: true,
  sourcesContent: false,
  write: false,
});

const RELATIVE_IMPORT = /(\b(?:from |import |import\()"\.\.?\/[^"\n]+)\.ts"/g;

for (const { path, text } of outputFiles) {
  const content = path.endsWith(".js") ? text.replace(RELATIVE_IMPORT, '$1.js"') : text;
  // A running process may be loading an unchanged module.
  if (existsSync(path) && readFileSync(path, "utf8") === content) continue;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}
