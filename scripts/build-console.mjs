// Bundles console/ into dist/console, which the server serves. Part of `npm run build`.
import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

// Chunk names change with their content, and old chunks would end up in the package.
rmSync(new URL("../dist/console/assets", import.meta.url), { recursive: true, force: true });
await build({
  absWorkingDir: fileURLToPath(new URL("..", import.meta.url)),
  entryPoints: {
    index: "console/index.html",
    "assets/main": "console/main.tsx",
    "assets/console": "console/styles/console.css",
    "assets/picker": "console/styles/picker.css",
    "assets/icon": "console/icon.svg",
  },
  outdir: "dist/console",
  loader: { ".html": "copy", ".svg": "copy" },
  external: ["/console/*"],
  bundle: true,
  conditions: ["style", "module"],
  // The libraries for forms, tables, dates and the editor load on demand.
  // The server serves only asset names without hyphens.
  splitting: true,
  chunkNames: "assets/chunk_[hash]",
  minify: true,
  format: "esm",
});
