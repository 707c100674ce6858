/** Renders FRR configurations with netlab, as installed by scripts/peers/install-netlab. It starts no container. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtempDisposable, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { peerPath } from "../../peer-folder.ts";

const NETLAB = peerPath("netlab", "bin", "netlab");
const MODULES = ["routing", "ospf", "bgp", "bgp.policy"];

/** The text for vtysh of each of these routers. */
export async function renderWithNetlab(topology: object, routers: readonly string[]): Promise<Record<string, string>> {
  if (!existsSync(NETLAB)) throw new Error("netlab is not installed; run scripts/install-peers netlab");
  await using folder = await mkdtempDisposable(join(tmpdir(), "tenure-netlab-"));
  const options = { cwd: folder.path, env: { PATH: process.env["PATH"], HOME: folder.path }, timeout: 120_000 };
  // JSON is YAML.
  await writeFile(join(folder.path, "topology.yml"), JSON.stringify(topology));
  await promisify(execFile)(NETLAB, ["usage", "stop", "--yes"], options);
  await promisify(execFile)(NETLAB, ["create"], options);

  async function configurationOf(router: string): Promise<string> {
    const path = (name: string): string => join(folder.path, "node_files", router, name);
    // The initial configuration is a shell script for a container. Only its part for vtysh is used.
    const [, initial] = /<<CONFIG\n(.*)\nCONFIG\n/su.exec(await readFile(path("initial"), "utf8"));
    const modules = MODULES.map(path).filter((file) => existsSync(file));
    return [initial, ...(await Promise.all(modules.map((file) => readFile(file, "utf8"))))].join("\n");
  }
  return Object.fromEntries(await Promise.all(routers.map(async (name) => [name, await configurationOf(name)])));
}
