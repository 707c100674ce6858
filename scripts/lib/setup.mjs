// Everything that a fresh clone needs before a command can run: npm packages, compiled code, Temporal and
// Python packages. Each part looks first whether it is there already, so calling this again costs little.
//
// Needs no npm package itself: it runs before there are any.
import { createHash } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { withFolderLock } from "./folder-lock.mjs";
import { sourceFolders } from "./layers.mjs";
import { NEEDED_PYTHON, pythonProblem } from "./python.mjs";
import { run } from "./run.mjs";

/** The root of the clone. */
export const root = fileURLToPath(new URL("../..", import.meta.url)).replace(/\/$/, "");

/** graph/database/load-ladybug.ts loads the binary from this package. */
const ladybugPackage = `@ladybugdb/core-${process.platform}-${process.arch}`;

/** Python packages by what needs them. */
const pythonPackages = {
  tests: ["ncclient==0.8.0"],
  yang: ["pyang==2.7.1"],
  site: ["rfc8785==0.1.4", "jsonschema==4.26.0", "pyyaml==6.0.5"],
  netmiko: ["netmiko==4.8.0"],
  nornir: ["nornir==3.7.0"],
  // `ansible` brings the collection ansible.netcommon.
  ansible: ["ansible==15.1.0", "ansible-core==2.22.1"],
  // `six` is needed by the former and not named by it.
  ncdiff: ["yang.ncdiff==26.9", "six==1.17.0"],
};

/** Parts that need the sources or the lock files, which an installed package lacks. */
const CLONE_PARTS = ["packages", "build", "docs"];

/** Ends a command with a message for the person who runs it, without a stack. */
export class SetupError extends Error {}

/**
 * Prepares the clone. `parts`: "packages" (npm), "build" (needs packages), "temporal" (a server program), "tests" (what
 * the tests need besides), "yang" and "ncdiff" (what compilers and compares are measured against), "site" (what the
 * programs of the tendcf contract import), "docs" (the npm packages of scripts/docs). Progress goes to stderr. Throws a
 * SetupError that says what is missing and a way round it. `folder` holds the lock and the Python packages.
 */
export async function setUp(parts, folder = root) {
  requireNode();
  requireParts(parts);
  const cache = join(folder, ".cache");
  makeWritableFolder(cache);
  await withFolderLock(
    join(cache, "setup.lock"),
    async () => {
      if ((parts.includes("packages") || parts.includes("build")) && !packagesAreCurrent()) await installPackages();
      if (parts.includes("build")) await build();
      if (parts.includes("temporal")) await installTemporal("TEMPORAL_CLI");
      if (parts.includes("tests")) await installTemporal("TEST_SERVER");
      if (parts.includes("docs")) await installDocsPackages();
      await installPythonPackages(parts, join(folder, ".venv"));
    },
    { onWait: (pid) => say(`another setup is running (process ${pid ?? "unknown"}); waiting for it`) },
  );
}

/** Runs the main function of a command: its result is the exit code, a SetupError becomes a plain message. */
export async function runCommand(main) {
  try {
    process.exitCode = await main();
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    process.stderr.write(`\n${error.message}\n`);
    process.exitCode = 1;
  }
}

function say(text) {
  process.stderr.write(`setup: ${text}\n`);
}

/** Says what is being done and how long it took. */
async function step(text, work) {
  const start = Date.now();
  say(`${text} ...`);
  const result = await work();
  say(`${text}: done in ${Math.round((Date.now() - start) / 100) / 10} s`);
  return result;
}

function requireNode() {
  if (Number.parseInt(process.versions.node, 10) >= 26) return;
  throw new SetupError(`Tenure needs Node 26 or newer; this is ${process.versions.node} (${process.execPath}).`);
}

/** @param {readonly string[]} parts */
function requireParts(parts) {
  const isClone = existsSync(join(root, "tsconfig.json"));
  const known = [...(isClone ? CLONE_PARTS : []), "temporal", ...Object.keys(pythonPackages)];
  const part = parts.find((name) => !known.includes(name));
  if (part === undefined) return;
  const problem = CLONE_PARTS.includes(part) ? `The part "${part}" needs a clone of Tenure` : `Unknown part "${part}"`;
  throw new SetupError(`${problem}. Choose from: ${known.join(", ")}.`);
}

/** @param {string} folder */
function makeWritableFolder(folder) {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
  } catch (error) {
    throw new SetupError(`Cannot write to ${folder} (${error.code}). Make it writable, then run this again.`);
  }
}

async function installPackages() {
  await step("installing npm packages (npm ci)", async () => {
    // The flags undo the settings of an enclosing `npm install --global` or `npm pack --dry-run`.
    const { code, text } = await npm(["ci", "--include=dev", "--global=false", "--dry-run=false", `--prefix=${root}`]);
    if (code !== 0) {
      throw new SetupError(
        `${tail(text)}\n\nnpm ci failed (exit code ${code}), so Tenure's npm packages are missing.\n` +
          "- No network, or a mirror is needed: set it with `npm config set registry URL`, then run this again.\n" +
          "- Or run `npm ci` yourself until it passes; this command then finds the packages installed.",
      );
    }
    if (!packagesAreCurrent()) {
      throw new SetupError(
        `npm ci passed, but did not install LadybugDB's binary (${ladybugPackage}).\n` +
          "- Check that your registry has this package, then run: npm ci --include=optional",
      );
    }
  });
}

/** Installed from this lock file, to the end, and with LadybugDB's binary, which npm treats as optional. */
function packagesAreCurrent() {
  return isInstalledFromLock(root) && existsSync(join(root, "node_modules", ladybugPackage, "lbugjs.node"));
}

function isInstalledFromLock(folder) {
  // npm writes this file last, so it is absent after an installation that was cut off.
  const installed = modified(join(folder, "node_modules", ".package-lock.json"));
  return installed !== undefined && installed >= modified(join(folder, "package-lock.json"));
}

async function installDocsPackages() {
  const folder = join(root, "scripts", "docs");
  if (isInstalledFromLock(folder)) return;
  await step("installing the manual's tools (npm ci in scripts/docs)", async () => {
    const { code, text } = await npm(["ci", "--ignore-scripts", `--prefix=${folder}`]);
    if (code !== 0) throw new SetupError(`${tail(text)}\n\nnpm ci failed in scripts/docs (exit code ${code}).`);
  });
}

/** npm by the very program that runs us where npm started us, else the one on PATH. */
function npm(args) {
  const script = process.env.npm_execpath ?? "";
  const options = { output: "keep", cwd: root };
  return /npm-cli\.[cm]?js$/.test(script)
    ? run(process.execPath, [script, ...args], options)
    : run("npm", args, options);
}

/**
 * Compiles the sources and bundles the workflows, when any source differs from those of the last build. Needs the npm
 * packages, and that no other process builds in this clone at the same time. Throws a SetupError with the compiler's
 * messages.
 */
export async function build() {
  const stamp = join(root, "dist", ".build-stamp");
  const current = fingerprintSources();
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === current) return;
  await step("compiling", async () => {
    const commands = [
      [join(root, "scripts", "compile.mjs")],
      [join(root, "dist", "worker", "build-workflow-bundle.js")],
      [join(root, "scripts", "build-console.mjs")],
    ];
    for (const args of commands) {
      const { code, text } = await run(process.execPath, args, { output: "keep", cwd: root });
      if (code !== 0) throw new SetupError(`${tail(text)}\n\nThe build failed (node ${args.join(" ")}).`);
    }
    writeFileSync(stamp, current);
  });
}

/** npm runs `prepare` without any dependencies for `npm pack` in a new clone and for a global install from git. */
export async function buildPackage() {
  if (!existsSync(join(root, "node_modules", "typescript"))) await installPackages();
  await build();
}

function fingerprintSources() {
  const hash = createHash("sha256");
  const files = readdirSync(root).filter((name) =>
    /^(tsconfig.*\.json|package-lock\.json|pure-globals\.d\.ts)$/.test(name),
  );
  const ours = sourceFolders.filter((folder) => !["scripts", "bench", "test"].includes(folder));
  for (const folder of [...ours, "profiles"].filter((name) => existsSync(join(root, name)))) {
    for (const file of readdirSync(join(root, folder), { recursive: true })) files.push(join(folder, file));
  }
  for (const file of files.sort()) {
    const { mtimeMs, size } = statSync(join(root, file));
    hash.update(`${file} ${mtimeMs} ${size}\n`);
  }
  return hash.digest("hex");
}

async function installPythonPackages(parts, venv) {
  const packages = parts.flatMap((part) => pythonPackages[part] ?? []);
  const stamp = join(venv, ".installed-packages");
  const installed = existsSync(stamp) ? readFileSync(stamp, "utf8").split("\n") : [];
  const missing = packages.filter((name) => !installed.includes(name));
  if (missing.length === 0) return;
  if (existsSync(join(venv, "bin", "python")))
    await requirePython(join(venv, "bin", "python"), `Delete ${venv}, then run this again.`);
  else await createVenv(process.env.PYTHON || "python3", venv);
  await step(`installing ${missing.join(", ")} into .venv (pip)`, async () => {
    const args = ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", ...missing];
    const { code, text } = await run(join(venv, "bin", "python"), args, { output: "keep", cwd: root });
    if (code === 0) return writeFileSync(stamp, [...new Set([...installed, ...missing])].join("\n"));
    throw new SetupError(
      `${tail(text)}\n\npip could not install ${missing.join(", ")}.\n` +
        "- No network, or a mirror is needed: set PIP_INDEX_URL (or pip's own configuration), then run this again.",
    );
  });
}

async function requirePython(program, advice) {
  const problem = await pythonProblem(program);
  if (problem !== undefined)
    throw new SetupError(`Python ${NEEDED_PYTHON} or newer is needed, but ${problem}\n- ${advice}`);
}

async function createVenv(python, venv) {
  await requirePython(python, "Install it with pyenv, uv or from python.org, and set PYTHON to its path.");
  await step(`creating a Python virtual environment (${python} -m venv .venv)`, async () => {
    const { code, text } = await run(python, ["-m", "venv", venv], { output: "keep", cwd: root });
    if (code === 0) return;
    rmSync(venv, { recursive: true, force: true });
    throw new SetupError(
      `${tail(text)}\n\n${python} could not create a virtual environment. It needs its venv and pip modules.\n` +
        `- If Debian or Ubuntu supplied it, install the package for its version, such as python${NEEDED_PYTHON}-venv.`,
    );
  });
}

/** Uses the product's installer, so a clone and an installed package choose the same source. */
async function installTemporal(program) {
  const folder = new URL("../../dist/runtime/temporal/install/", import.meta.url);
  if (!existsSync(folder)) await buildPackage();
  const { obtainProgram } = await import(new URL("obtain-program.js", folder));
  const programs = await import(new URL("programs.js", folder));
  await obtainProgram(programs[program], { report: say }).catch((error) => {
    throw new SetupError(error.message);
  });
}

function modified(path) {
  return existsSync(path) ? statSync(path).mtimeMs : undefined;
}

function tail(text) {
  return text.trimEnd().split("\n").slice(-30).join("\n");
}
