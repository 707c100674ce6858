// Compiles the TypeScript sources into dist/. Part of `npm run build`. It only strips types; `npm run check` checks them.
// Every source file becomes a module. The command line and the worker are bundled as well, because Node needs seconds
// to load their hundreds of modules one by one.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { sourceDigest } from "./lib/build-id.mjs";
import { root } from "./lib/setup.mjs";

const RELATIVE_IMPORT = /(\b(?:from |import |import\()"\.\.?\/[^"\n]+)\.ts"/g;

const sources = ["pure", "workflows", "node"]
  .flatMap((project) => JSON.parse(readFileSync(join(root, `tsconfig.${project}.json`), "utf8")).include)
  .filter((pattern) => !pattern.endsWith(".d.ts"));

const common = {
  absWorkingDir: root,
  platform: "node",
  format: "esm",
  target: "node26",
  tsconfig: "tsconfig.base.json",
  sourcemap: true,
  sourcesContent: false,
  write: false,
};
const bundled = { ...common, bundle: true, packages: "external" };
// Reading a plan needs a small part of zod. Bundled, that part loads ten times faster than the package.
const alias = { "zod/mini": fileURLToPath(import.meta.resolve("zod/mini")) };
// The CLI that the server offers for download contains its packages. The CommonJS ones need `require`.
const standalone = {
  ...common,
  entryPoints: {
    "cli/main": "client/cli/main.ts",
    "runtime/schema/compile-worker": "runtime/schema/compile-worker.ts",
  },
  outdir: "dist/standalone",
  bundle: true,
  sourcemap: false,
  minifyWhitespace: true,
  banner: { js: 'const require = process.getBuiltinModule("module").createRequire(import.meta.url);' },
};

const builds = await Promise.all([
  build({ ...common, entryPoints: sources, outbase: ".", outdir: "dist" }),
  build({ ...bundled, entryPoints: ["worker/main.ts", "worker/threads/device-thread.ts"], outdir: "dist/worker" }),
  build({ ...bundled, entryPoints: ["client/cli/main.ts"], outdir: "dist/cli", splitting: true, alias }),
  build(standalone),
]);

// The names of its chunks change with their content.
rmSync(join(root, "dist", "cli"), { recursive: true, force: true });
// The worker's bundles replace their modules.
const files = new Map(builds.flatMap(({ outputFiles }) => outputFiles).map(({ path, text }) => [path, text]));
files.set(join(root, "dist", "build-id"), sourceDigest(root));
for (const [path, text] of files) write(path, path.endsWith(".js") ? text.replace(RELATIVE_IMPORT, '$1.js"') : text);

const compiled = (name) => import(new URL(`../dist/${name}.js`, import.meta.url));
const { compiledCatalog, readBuiltInProfiles } = await compiled("runtime/built-in-profiles");
const { profileCatalog } = await compiled("plan/device/profile/profile-catalog");
write(join(root, "dist", "profile-catalog"), compiledCatalog(await readBuiltInProfiles(), profileCatalog));

function write(path, content) {
  // A running process may be loading an unchanged module.
  if (existsSync(path) && readFileSync(path, "utf8") === content) return;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}
