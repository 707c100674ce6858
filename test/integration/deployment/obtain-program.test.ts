/** The order of sources, with stand-ins for the package managers and a download service on loopback. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { obtainProgram } from "../../../runtime/temporal/install/obtain-program.ts";
import { TEMPORAL_CLI } from "../../../runtime/temporal/install/programs.ts";
import { findOnPath } from "../../../runtime/temporal/resolve-temporal.ts";

let folder: string;
let reported: string[];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "tenure obtain-"));
  reported = [];
  mkdirSync(join(folder, "bin"));
  for (const tool of ["mkdir", "tar", "gzip"]) symlinkSync(findOnPath(tool, process.env)!, join(folder, "bin", tool));
  return () => {
    rmSync(folder, { recursive: true });
  };
});

function script(name: string, body = ""): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  return path;
}

function obtain(more: Record<string, string> = {}): Promise<string> {
  const env = { PATH: join(folder, "bin"), TENURE_CACHE_DIR: folder, TENURE_TEMPORAL_DOWNLOAD: "off", ...more };
  return obtainProgram(TEMPORAL_CLI, { env, projectFolder: folder, report: (line) => reported.push(line) });
}

async function downloadService(): Promise<Record<string, string>> {
  script("release/temporal", "# downloaded");
  const archive = execFileSync("tar", ["-czf", "-", "-C", folder, "release"]);
  const server = createServer(({ url, headers }, response) => {
    const answer = { archiveUrl: `http://${headers.host}/archive`, fileToExtract: "release/temporal" };
    response.end(url === "/archive" ? archive : JSON.stringify(answer));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return { TENURE_TEMPORAL_DOWNLOAD: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

test("TEMPORAL_CLI comes before PATH, and PATH before installed copies", async () => {
  for (const name of ["programs/temporal", ".venv/bin/temporal", "bin/temporal"]) {
    const preferred = script(name);
    expect(await obtain()).toBe(preferred);
  }
  expect(await obtain({ TEMPORAL_CLI: script("own") })).toBe(join(folder, "own"));
  await expect(obtain({ TEMPORAL_CLI: join(folder, "absent") })).rejects.toMatchObject({ code: "program-unusable" });
  expect(reported).toEqual([]);
});

test("conda-forge comes before the download, and two installs at once leave one program", async () => {
  script("bin/mamba", 'mkdir -p "$3/bin" && echo "$@" > "$3/bin/temporal"');
  const service = await downloadService();
  const [path] = await Promise.all([obtain(service), obtain(service)]);
  expect(readFileSync(path, "utf8")).toContain("--override-channels --channel conda-forge temporalio-cli");
  expect(readdirSync(dirname(path))).toEqual(["temporal"]);
});

test("the download follows a failed conda, and comes before PyPI", async () => {
  script("bin/conda", "echo no such package >&2; exit 1");
  expect(readFileSync(await obtain(await downloadService()), "utf8")).toContain("downloaded");
  expect(reported.join()).toContain("no such package");
  expect(reported.join()).not.toContain("PyPI");
});

test("PyPI is named as a third party's; if it fails too, nothing is left and the error gives the other ways", async () => {
  await expect(obtain()).rejects.toThrow(/PATH.*TEMPORAL_CLI.*TEMPORAL_ADDRESS/u);
  expect(reported[0]).toContain("third party");
  expect(readdirSync(join(folder, "programs"))).toEqual([]);
});
