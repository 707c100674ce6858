/**
 * Simulated devices in one network, as a process: `main CONFIG.json..`. Prints a line of JSON for each when it listens, with `name`, `host`, `port`,
 * `ports`, `ca`, `fingerprint`, `hostPublicKey` and the `control` address; problems go to standard error, exit code 1. It ends at SIGTERM and SIGINT, and
 * when its standard input is a pipe that ends, so that it never outlives whoever holds the other end.
 */
import { fstatSync } from "node:fs";
import { startControlServer } from "./control-server.ts";
import { SimulatedNetwork } from "./operational/network.ts";
import { startSimulator } from "./simulator.ts";
import { readSimulatorConfig } from "./simulator-config.ts";

async function main(files: readonly string[]): Promise<void> {
  if (files.length === 0) throw new Error("usage: main CONFIG.json..");
  const network = new SimulatedNetwork();
  const servers: { readonly stop: () => Promise<void> }[] = [];
  const stopped = stopRequested();
  try {
    for (const file of files) {
      const simulator = await startSimulator({ ...(await readSimulatorConfig(file)), network });
      servers.unshift(simulator);
      const control = await startControlServer(simulator);
      servers.unshift(control);
      const { name, host, port, ports, fingerprint, hostPublicKey, tls } = simulator;
      const ready = { name, host, port, ports, fingerprint, hostPublicKey, ca: tls.ca, control: control.url };
      process.stdout.write(`${JSON.stringify(ready)}\n`);
    }
    await stopped;
  } finally {
    process.stdin.destroy();
    for (const server of servers) await server.stop();
  }
}

function stopRequested(): Promise<void> {
  return new Promise((resolve) => {
    process.once("SIGTERM", resolve);
    process.once("SIGINT", resolve);
    const input = fstatSync(0);
    if (!input.isFIFO() && !input.isSocket()) return;
    process.stdin.once("end", resolve);
    process.stdin.once("error", resolve);
    process.stdin.resume();
  });
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
