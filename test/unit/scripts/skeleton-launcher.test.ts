import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

const packageRoot = join(import.meta.dirname, "..", "..", "..");

function tenure(args: readonly string[], launcher = join(packageRoot, "bin", "tenure")) {
  return spawnSync(process.execPath, [launcher, ...args], { encoding: "utf8" });
}

test("--version is that of package.json", () => {
  const { version } = JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8")) as { version: string };
  expect(tenure(["--version"])).toMatchObject({ status: 0, stdout: `${version}\n`, stderr: "" });
});

test("--help goes to stdout and loads no server library", () => {
  const env = { ...process.env, NODE_DEBUG: "esm" };
  const launcher = join(packageRoot, "bin", "tenure");
  const options = { encoding: "utf8", env, maxBuffer: 2 ** 28 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [launcher, "--help"], options);
  expect(status).toBe(0);
  expect(stdout).toContain("Usage: tenure");
  const loaded = new Set(stderr.match(/(?<=node_modules\/)[@\w-]+/gu));
  expect(loaded).toContain("commander");
  expect(["@temporalio", "@grpc", "lbug", "fastify", "ssh2", "undici"].filter((name) => loaded.has(name))).toEqual([]);
});

test("a reader who has seen enough ends nothing", async () => {
  const child = spawn(process.execPath, [join(packageRoot, "bin", "tenure"), "--help"], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  child.stdout.destroy();
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
  const [code] = (await once(child, "close")) as [number | null];
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
});

test("a wrong word is a usage error: exit code 2, on stderr", () => {
  const { status, stdout, stderr } = tenure(["no-such-verb"]);
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
  expect(stderr).toMatch(/error:/);
});

test("without a build it says how to get one", () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-launcher-"));
  try {
    cpSync(join(packageRoot, "bin"), join(folder, "bin"), { recursive: true });
    cpSync(join(packageRoot, "package.json"), join(folder, "package.json"));
    const { status, stderr } = tenure(["--help"], join(folder, "bin", "tenure"));
    expect(status).toBe(1);
    expect(stderr).toContain("npm run build");
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
