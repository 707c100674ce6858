/** A Node script that installs the CLI of this build. It contains all files, so it needs neither npm nor a network. */
import { readFile, readdir } from "node:fs/promises";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { packageRoot } from "../../../runtime/package-root.ts";

/** Each directory of the package that the CLI reads, and its place in the installation. */
const DIRECTORIES = {
  bin: "bin",
  "dist/standalone": "dist",
  // The key of the schema cache is a digest of these modules.
  "dist/model": "dist/model",
  profiles: "profiles",
  "docs/schemas": "docs/schemas",
  "examples/ci": "examples/ci",
  "examples/starter": "examples/starter",
};

const NOT_NEEDED = /\.(?:map|d\.ts)$/u;

export async function cliInstaller(version: string): Promise<Buffer> {
  const files = new Map([["package.json", JSON.stringify({ name: "tenure", version, type: "module" })]]);
  for (const [source, target] of Object.entries(DIRECTORIES)) {
    const directory = join(packageRoot, source);
    for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
      if (!entry.isFile() || NOT_NEEDED.test(entry.name)) continue;
      const path = join(entry.parentPath, entry.name);
      files.set(join(target, relative(directory, path)), await readFile(path, "utf8"));
    }
  }
  for (const name of await setUpFiles()) files.set(name, await readFile(join(packageRoot, name), "utf8"));
  const archive = await promisify(gzip)(JSON.stringify([...files]));
  return Buffer.from(installerScript(version, archive.toString("base64")));
}

/** The package's script that installs Python packages for `site compile --project`, and the files that it reads. */
async function setUpFiles(): Promise<readonly string[]> {
  const { files } = JSON.parse(await readFile(join(packageRoot, "package.json"), "utf8")) as { files: string[] };
  return files.filter((name) => name.startsWith("scripts/") || name === ".python-version");
}

function installerScript(version: string, archive: string): string {
  return `// Installs the CLI of Tenure ${version} as DIRECTORY/bin/tenure. Usage: node install.mjs DIRECTORY
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";

function fail(message) {
  console.error("error: " + message);
  process.exit(1);
}

const directory = process.argv[2];
if (!directory) fail("no directory was given. Run: node install.mjs DIRECTORY");
if (existsSync(directory) && readdirSync(directory).length > 0) fail(directory + " is not empty. Give a new directory.");
if (process.versions.node.localeCompare("26", "en", { numeric: true }) < 0)
  fail("Tenure needs Node 26 or newer, but this is " + process.version);

for (const [name, text] of JSON.parse(gunzipSync(Buffer.from(archive(), "base64")))) {
  const path = join(directory, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode: name === "bin/tenure" ? 0o755 : 0o644 });
}
console.log("Installed Tenure ${version} as " + join(directory, "bin", "tenure"));

function archive() {
  return "${archive}";
}
`;
}
