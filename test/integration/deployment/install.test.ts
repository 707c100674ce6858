/** The documented installation, with an npm that blocks install scripts. */
import { execFile, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { packageVersion } from "../../../runtime/package-version.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import { PATIENCE_MS, eventually } from "../../support/eventually.ts";
import { peerPath } from "../../support/peer-folder.ts";
import { describePeer } from "../../support/peer-suite.ts";

const NODE = process.execPath;
const NPM = peerPath("npm-12", "node_modules", "npm", "bin", "npm-cli.js");
const PACKAGE_FILE = `./tenure-${packageVersion()}.tgz`;
const PLATFORM_PACKAGE = `@ladybugdb/core-${process.platform}-${process.arch}`;

const INSTALL_MS = PATIENCE_MS * 5;

const missing = existsSync(NPM) ? undefined : "needs npm 12: scripts/install-peers npm-12";

let folder: string;
const installed = (...path: string[]): string => join(folder, "lib", "node_modules", "tenure", "node_modules", ...path);

function environment(): NodeJS.ProcessEnv {
  // `npm test` passes on its own settings. Only those of the registry apply here.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^npm_(?!config_(?:registry|cache|cafile|.*proxy|strict.ssl)$)/iu.test(name),
  );
  return {
    ...Object.fromEntries(inherited),
    PATH: [dirname(NODE), join(folder, "bin"), process.env["PATH"]].join(delimiter),
    TENURE_HOME: join(folder, "data"),
    TENURE_LOG: "error",
    TEMPORAL_ADDRESS: "",
    TEMPORAL_CLI: resolveTemporalProgram().path,
  };
}

async function run(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd: folder, env: environment(), timeout: INSTALL_MS })).stdout;
}

function startUp(): { readonly said: () => string; readonly hasEnded: () => boolean } {
  const up = spawn(join(folder, "bin", "tenure"), ["up"], { env: environment(), stdio: ["ignore", "ignore", "pipe"] });
  let said = "";
  up.stderr.setEncoding("utf8").on("data", (text: string) => (said += text));
  const ended = new Promise((resolve) => up.once("close", resolve));
  onTestFinished(async () => {
    up.kill("SIGTERM");
    await ended;
  });
  return { said: () => said, hasEnded: () => up.exitCode !== null };
}

describePeer("a global installation with npm 12", missing, () => {
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "tenure-install-"));
    // `prepack` would delete dist/, which other tests are running.
    await run(NODE, NPM, "pack", packageRoot, "--ignore-scripts", "--no-update-notifier", "--loglevel=error");
    const quiet = ["--prefer-offline", "--no-audit", "--no-fund", "--no-update-notifier"];
    // Tests run without NODE_EXTRA_CA_CERTS, and a registry mirror may have a private certificate authority.
    await run(NODE, "--use-system-ca", NPM, "install", "--global", `--prefix=${folder}`, ...quiet, PACKAGE_FILE);
  }, INSTALL_MS * 2);

  afterAll(() => rm(folder, { recursive: true, force: true }));

  test("starts the server without install scripts, and copies no binary", async () => {
    const up = startUp();
    await eventually("the server", () => up.said().includes("tenure: ready") || up.hasEnded() || undefined);
    expect(up.said()).toContain("tenure: ready");
    const status: unknown = JSON.parse(await run(join(folder, "bin", "tenure"), "status", "--json"));
    expect(status).toMatchObject({ health: { version: packageVersion(), revision: 0 } });
    expect(await readdir(installed("lbug"))).not.toContain("lbugjs.node");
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
