/** Renders configurations with netlab, as installed by scripts/peers/install-netlab. It starts no container. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtempDisposable, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { peerPath } from "../../peer-folder.ts";

const NETLAB = peerPath("netlab", "bin", "netlab");
const FRR_MODULES = ["routing", "ospf", "bgp", "bgp.policy"];

/** By node, the text of each module, in the order in which netlab deploys them. */
export async function renderModules(topology: object): Promise<ReadonlyMap<string, ReadonlyMap<string, string>>> {
  if (!existsSync(NETLAB)) throw new Error("netlab is not installed; run scripts/install-peers netlab");
  await using folder = await mkdtempDisposable(join(tmpdir(), "tenure-netlab-"));
  const env = { PATH: process.env["PATH"], HOME: folder.path, COLUMNS: "500" };
  const options = { cwd: folder.path, env, timeout: 120_000 };
  // JSON is YAML.
  await writeFile(join(folder.path, "topology.yml"), JSON.stringify(topology));
  await promisify(execFile)(NETLAB, ["usage", "stop", "--yes"], options);
  const { stdout } = await promisify(execFile)(NETLAB, ["create", "--output", "config"], options);
  const nodes = new Map<string, ReadonlyMap<string, string>>();
  for (const [, node, list] of stdout.matchAll(/^\[CONFIG\]\s+(\S+): (.*)$/gmu)) {
    const texts = new Map<string, string>();
    // The nodes share one file of host names.
    for (const name of list.split(",").filter((each) => !each.startsWith("hosts")))
      texts.set(name, await readFile(join(folder.path, "node_files", node, name), "utf8"));
    nodes.set(node, texts);
  }
  return nodes;
}

/** The text for vtysh of each of these routers. */
export async function renderWithNetlab(topology: object, routers: readonly string[]): Promise<Record<string, string>> {
  const nodes = await renderModules(topology);

  function configurationOf(router: string): string {
    const texts = nodes.get(router);
    // The initial configuration is a shell script for a container. Only its part for vtysh is used.
    const [, initial] = /<<CONFIG\n(.*)\nCONFIG\n/su.exec(texts.get("initial"));
    return [initial, ...FRR_MODULES.flatMap((name) => texts.get(name) ?? [])].join("\n");
  }
  return Object.fromEntries(routers.map((name) => [name, configurationOf(name)]));
}
