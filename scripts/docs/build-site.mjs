// Builds the site with VitePress, from a temporary copy of the pages.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build } from "vitepress";
import { root } from "../lib/setup.mjs";
import { collectPages } from "./pages.mjs";

/** Below this folder, so that the compiled pages find Vue in its node_modules. */
const STAGING = join(import.meta.dirname, ".cache");

export async function buildSite({ outDir, base }) {
  const files = collectPages(root);
  const options = { contents: files.get("docs/index.md"), base };
  files.set(".vitepress/config.mjs", configModule(options));
  mkdirSync(STAGING, { recursive: true });
  const folder = mkdtempSync(join(STAGING, "pages-"));
  try {
    writeFiles(folder, files);
    await build(folder, { outDir });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** VitePress reads its configuration only from a file beside the pages. */
function configModule(options) {
  const source = JSON.stringify(join(import.meta.dirname, "site-config.mjs"));
  return `import { siteConfig } from ${source};\nexport default siteConfig(${JSON.stringify(options)});\n`;
}

function writeFiles(folder, files) {
  for (const [name, content] of files) {
    const file = join(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}
