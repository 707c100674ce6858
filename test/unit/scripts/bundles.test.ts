/** An import of a value from a schema's file, where `import type` would do, slows a command or every workflow. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const DIST = join(import.meta.dirname, "..", "..", "..", "dist");
const chunks = readdirSync(join(DIST, "cli")).filter((file) => file.endsWith(".js"));

function chunkOf(module: string): string {
  const [chunk] = chunks.filter((file) => new RegExp(`^${module}(-[A-Z0-9]{8})?\\.js$`, "u").test(file));
  if (chunk === undefined) throw new RangeError(`the command line has no chunk ${module}`);
  return chunk;
}

/** The code that loading a chunk loads with it. */
function loadedCode(chunk: string): string {
  const files = new Set([chunk]);
  let code = "";
  for (const file of files) {
    const text = readFileSync(join(DIST, "cli", file), "utf8");
    for (const [, imported = ""] of text.matchAll(/(?:from|import) "\.\/([^"]+)"/gu)) files.add(imported);
    code += text;
  }
  return code;
}

const PACKAGE = /from "zod[/"]/u;
const BUNDLED = /node_modules\/zod\//u;

test.each(["main", "ci", "device", "edit", "import-and-drift", "plan", "plan-display", "service", "state", "status"])(
  "%s starts without zod",
  (module) => {
    const code = loadedCode(chunkOf(module));
    expect([PACKAGE.test(code), BUNDLED.test(code)]).toEqual([false, false]);
  },
);

test("a plan is read with the bundled part of zod, not with the package", () => {
  const code = loadedCode(chunkOf("show-plan"));
  expect([PACKAGE.test(code), BUNDLED.test(code)]).toEqual([false, true]);
});

test("the workflow bundle has no zod", () => {
  expect(BUNDLED.test(readFileSync(join(DIST, "workflow-bundle.js"), "utf8"))).toBe(false);
});
