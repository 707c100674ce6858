/** Case 200: standard generators make working clients from `/v1/openapi.json`. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { copyFile, readFile, symlink, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type ApiAccess, readApiAccess } from "../../runtime/api/api-access.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { type World, startWorld } from "../support/pipeline-world.ts";

const missing = existsSync(peerPath("api-clients", "stamp"))
  ? undefined
  : "the client generators are not installed; run scripts/install-peers api-clients";
const MODULES = peerPath("api-clients", "node_modules");
const PATH = [peerPath("api-clients", "python", "bin"), join(MODULES, ".bin"), process.env["PATH"]].join(delimiter);

describePeer("clients generated from the OpenAPI document", missing, () => {
  let world: World;
  let access: ApiAccess;

  async function run(program: string, ...args: string[]): Promise<string> {
    const env = { PATH, TENURE_URL: access.address, TENURE_TOKEN: access.token };
    const { stdout } = await promisify(execFile)(program, args, { cwd: world.folder, env }).catch((cause) => {
      throw new Error(`${program} failed:\n${cause.stdout}\n${cause.stderr}`, { cause });
    });
    return stdout;
  }

  beforeAll(async () => {
    world = await startWorld({ devices: ["r1"], config: { approval: { author: "may-approve" } } });
    await world.addDevices();
    await world.importDevices();
    access = (await readApiAccess(world.folder))!;
    await writeFile(join(world.folder, "openapi.json"), await world.api.getText("/openapi.json"));
  });
  afterAll(() => world.stop());

  it("TypeScript: compiles, and runs a change to its outcome", async () => {
    await symlink(MODULES, join(world.folder, "node_modules"));
    await copyFile(join(import.meta.dirname, "api-clients", "change.ts"), join(world.folder, "change.mts"));
    await run("openapi-typescript", "openapi.json", "--default-non-nullable", "false", "--output", "tenure.d.ts");
    await run("tsc", "--strict", "--skipLibCheck", "--module", "nodenext", "change.mts");
    const headers = { authorization: `Bearer ${access.token}`, "x-tenure-actor": "alice" };
    const args = [access.address, headers, "/interfaces/interface[name='eth1']/mtu", "4000"];
    const call = `import("./change.mjs").then((m) => m.setLeaf(...${JSON.stringify(args)})).then(JSON.stringify).then(console.log)`;
    expect(JSON.parse(await run(process.execPath, "-e", call))).toEqual({ state: "applied", outcomes: ["r1 applied"] });
    expect(world.device("r1").configXml("running")).toContain("<mtu>4000</mtu>");
  });

  it("Python: generates every route, runs the example of the manual, and tells kinds of runs apart", async () => {
    await run("openapi-python-client", "generate", "--path", "openapi.json", "--meta", "none", "--fail-on-warning");
    const page = await readFile(new URL("../../docs/guides/api-and-agents.md", import.meta.url), "utf8");
    const example = /```python\n(.*?)```/su.exec(page)![1]!;
    const readRuns = await readFile(join(import.meta.dirname, "api-clients", "read_runs.py"), "utf8");
    await writeFile(join(world.folder, "example.py"), example + readRuns);
    expect((await run("python", "example.py")).trim().split("\n")).toEqual([
      "applied ['r1: applied']",
      "drift in-sync",
      "import unchanged",
    ]);
    expect(world.device("r1").configXml("running")).toContain("<mtu>9000</mtu>");
  });
});
