/** The documented installation, with an npm that blocks install scripts. */
import { execFile, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { glob, mkdir, mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { CONTRACT_DOCUMENTS } from "../../../hosts/contract-schemas.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { packageVersion } from "../../../runtime/package-version.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import { PATIENCE_MS, eventually } from "../../support/eventually.ts";
import { freePort } from "../../support/fixed-ports.ts";
import { peerPath } from "../../support/peer-folder.ts";
import { describePeer } from "../../support/peer-suite.ts";

const NODE = process.execPath;
const NPM = peerPath("npm-12", "node_modules", "npm", "bin", "npm-cli.js");
const PACKAGE_FILE = `./tenure-${packageVersion()}.tgz`;
const PLATFORM_PACKAGE = `@ladybugdb/core-${process.platform}-${process.arch}`;

const INSTALL_MS = PATIENCE_MS * 5;

const missing = existsSync(NPM) ? undefined : "needs npm 12: scripts/install-peers npm-12";

let folder: string;
let monitorPort: number;
const shipped = (...path: string[]): string => join(folder, "lib", "node_modules", "tenure", ...path);
const installed = (...path: string[]): string => shipped("node_modules", ...path);

function environment(): NodeJS.ProcessEnv {
  // `npm test` passes on its own settings. Only those of the registry apply here.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^npm_(?!config_(?:registry|cache|cafile|.*proxy|strict.ssl)$)/iu.test(name),
  );
  return {
    ...Object.fromEntries(inherited),
    PATH: [dirname(NODE), join(folder, "bin"), process.env["PATH"]].join(delimiter),
    TENURE_HOME: join(folder, "data"),
    TENURE_CACHE_DIR: join(folder, "cache"),
    TENURE_LOG: "error",
    TENURE_MONITOR_PORT: String(monitorPort),
    LAB_USERNAME: "lab",
    LAB_PASSWORD: "lab-password",
    TMPDIR: folder,
    TEMPORAL_ADDRESS: "",
    TEMPORAL_CLI: resolveTemporalProgram().path,
  };
}

async function run(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd: folder, env: environment(), timeout: INSTALL_MS })).stdout;
}

function start(program: string, ...args: string[]): { readonly said: () => string; readonly hasEnded: () => boolean } {
  const up = spawn(program, args, { env: environment(), stdio: ["ignore", "pipe", "pipe"] });
  let said = "";
  for (const stream of [up.stdout, up.stderr]) stream.setEncoding("utf8").on("data", (text: string) => (said += text));
  const ended = new Promise((resolve) => up.once("close", resolve));
  onTestFinished(async () => {
    up.kill("SIGTERM");
    await ended;
  });
  return { said: () => said, hasEnded: () => up.exitCode !== null };
}

/** Compiles the example site with a contract that accepts everything. Its projector imports the real one's packages. */
async function projectSite(tenure: string): Promise<string> {
  const contract = join(folder, "contract");
  for (const name of ["schema", "bin"]) await mkdir(join(contract, name), { recursive: true });
  for (const name of CONTRACT_DOCUMENTS)
    await writeFile(join(contract, "schema", `${name}.schema.json`), JSON.stringify({ $id: name }));
  const projector = "import sys, jsonschema, rfc8785, yaml\nprint(rfc8785.dumps({'venv': sys.prefix}).decode())\n";
  await writeFile(join(contract, "bin", "projector.py"), projector);
  const inputs = { services: "services", roles: "roles", writers: "launchd-writers", "device-trust": "device-trust" };
  return run(
    tenure,
    ...["site", "compile", "--tendcf", contract, "--project"],
    ...["--host", "studio", "--platform", "macos", "--host-key", `ed25519:${"57".repeat(32)}`],
    ...Object.entries(inputs).flatMap(([option, name]) => [`--${option}`, shipped("examples", "site", `${name}.yaml`)]),
  );
}

describePeer("a global installation with npm 12", missing, () => {
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "tenure-install-"));
    monitorPort = await freePort();
    // `prepack` would delete dist/, which other tests are running.
    await run(NODE, NPM, "pack", packageRoot, "--ignore-scripts", "--no-update-notifier", "--loglevel=error");
    const quiet = ["--prefer-offline", "--no-audit", "--no-fund", "--no-update-notifier"];
    // Tests run without NODE_EXTRA_CA_CERTS, and a registry mirror may have a private certificate authority.
    await run(NODE, "--use-system-ca", NPM, "install", "--global", `--prefix=${folder}`, ...quiet, PACKAGE_FILE);
  }, INSTALL_MS * 2);

  afterAll(() => rm(folder, { recursive: true, force: true }));

  test("starts the server without install scripts, and copies no binary", async () => {
    const up = start(join(folder, "bin", "tenure"), "up");
    await eventually("the server", () => up.said().includes("tenure: ready") || up.hasEnded() || undefined);
    expect(up.said()).toContain("tenure: ready");
    const status: unknown = JSON.parse(await run(join(folder, "bin", "tenure"), "status", "--json"));
    expect(status).toMatchObject({ health: { version: packageVersion(), revision: 0 } });
    expect(await readdir(installed("lbug"))).not.toContain("lbugjs.node");
    expect(JSON.parse(await run(NODE, shipped("deploy", "healthcheck.mjs")))).toHaveProperty("checks");
  });

  test("ships no script that these tests do not run", async () => {
    const scripts = await Array.fromAsync(glob(["bin/*", "scripts/*.*", "deploy/*.{sh,mjs}"], { cwd: shipped() }));
    expect(scripts.toSorted()).toEqual([
      "bin/tenure",
      "deploy/create-env.sh",
      "deploy/healthcheck.mjs",
      "deploy/lab.sh",
      "deploy/temporal-schema.sh",
      "scripts/set-up.mjs",
    ]);
  });

  test(
    "runs the site projector, also from the downloadable CLI, and writes nothing into the package",
    async () => {
      const before = await readdir(shipped());
      const expected = { venv: join(folder, "cache", "python", ".venv") };
      expect(JSON.parse(await projectSite(join(folder, "bin", "tenure")))).toEqual(expected);
      expect(await readdir(shipped())).toEqual(before);

      const module = shipped("dist", "server", "operations", "system", "cli-installer.js");
      const write = `fs.writeFileSync("install.mjs", await (await import(process.argv[1])).cliInstaller("1.0.0"))`;
      await run(NODE, "--eval", write, module);
      await run(NODE, "install.mjs", "cli");
      expect(JSON.parse(await projectSite(join(folder, "cli", "bin", "tenure")))).toEqual(expected);
    },
    INSTALL_MS,
  );

  test("set-up.mjs finds Temporal", async () => {
    await expect(run(NODE, shipped("scripts", "set-up.mjs"), "temporal")).resolves.toBe("");
  });

  test.each([
    [[], "Usage: node scripts/set-up.mjs"],
    [["build"], 'The part "build" needs a clone of Tenure. Choose from: temporal,'],
    [["sight"], 'Unknown part "sight"'],
    [["--folder", PACKAGE_FILE, "site"], "Cannot write to "],
  ])("set-up.mjs explains why it refuses %j", async (args, message) => {
    await expect(run(NODE, shipped("scripts", "set-up.mjs"), ...args)).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining(message),
    });
  });

  test("create-env.sh writes secrets once", async () => {
    await run(shipped("deploy", "create-env.sh"));
    expect(await readFile(join(folder, ".env"), "utf8")).toMatch(/^TENURE_WORKER_TOKEN=[\da-f]{48}$/mu);
    await expect(run(shipped("deploy", "create-env.sh"))).rejects.toMatchObject({ code: 1 });
  });

  test("lab.sh starts a simulated device", async () => {
    const port = String(await freePort());
    const lab = start(shipped("deploy", "lab.sh"), port);
    await eventually("the device", () => lab.said().includes("\n") || lab.hasEnded() || undefined);
    expect(lab.said()).toContain(`"port":${port}`);
  });

  test("temporal-schema.sh migrates both databases", async () => {
    // The real tool comes with the container image in which the script runs.
    await writeFile(join(folder, "bin", "temporal-sql-tool"), '#!/bin/sh\necho "$SQL_DATABASE $*"\n', { mode: 0o755 });
    const calls = (await run(shipped("deploy", "temporal-schema.sh"))).split("\n");
    expect(calls.filter((call) => call.includes("update-schema"))).toEqual([
      "temporal update-schema --schema-name postgresql/v12/temporal",
      "temporal_visibility update-schema --schema-name postgresql/v12/visibility",
    ]);
  });

  test("names the command that repairs a missing binary", async () => {
    await rm(installed(PLATFORM_PACKAGE, "lbugjs.node"));
    await expect(run(join(folder, "bin", "tenure"), "up")).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(
        /LadybugDB's binary \(\S+\) is not installed; run: npm uninstall --global tenure && npm install --global --include=optional \S+\.tgz\n$/u,
      ),
    });
  });
});
