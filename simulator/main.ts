/**
 * Simulated devices in one network, as a process: `main CONFIG.json..`. Prints a line of JSON for each when it listens, with `name`, `host`, `port`,
 * `ports`, `ca`, `fingerprint`, `hostPublicKey` and the `control` address; problems go to standard error, exit code 1. It ends at SIGTERM and SIGINT, and
 * when its standard input is a pipe that ends, so that it never outlives whoever holds the other end.
 * With `--state DIR`, devices survive a restart and the line has their `credentials`. `--no-control` leaves out the control port.
 * With `--trace`, the files are traces, and each is played.
 */
import { fstatSync } from "node:fs";
import { isDeepStrictEqual, parseArgs } from "node:util";
import { startControlServer } from "./control-server.ts";
import { compileModules, compileOptions } from "./create-device.ts";
import { keptFile } from "./kept-files.ts";
import { type NamedShell, startKeptShell } from "./kept-shell.ts";
import { startKeptSimulator } from "./kept-simulator.ts";
import { SimulatedNetwork } from "./operational/network.ts";
import { ShellSimulator } from "./shell/shell-simulator.ts";
import { type SimulatorOptions, startSimulator } from "./simulator.ts";
import { readShellConfig, readSimulatorConfig, readTrace } from "./simulator-config.ts";
import { playTrace } from "./trace/trace-player.ts";

async function main(args: string[]): Promise<void> {
  const options = { state: { type: "string" }, "no-control": { type: "boolean" }, trace: { type: "boolean" } } as const;
  const { values, positionals: files } = parseArgs({ args, options, allowPositionals: true });
  if (files.length === 0) throw new Error("usage: main CONFIG.json..");
  const servers: { readonly stop: () => Promise<void> }[] = [];
  const stopped = stopRequested();
  try {
    for (const file of values.trace === true ? files : []) {
      const player = await playTrace(await readTrace(file));
      servers.unshift(player);
      process.stdout.write(`${JSON.stringify(player)}\n`);
    }
    const devices = values.trace === true ? [] : await readDevices(files);
    const twice = devices.find(({ name }, index) => devices.findIndex((each) => each.name === name) < index);
    if (values.state !== undefined && twice !== undefined) throw new Error(`two devices are named ${twice.name}`);
    for (const device of devices) {
      if ("platform" in device) {
        servers.unshift(await startShell(device, values.state));
        continue;
      }
      const simulator =
        values.state === undefined
          ? { ...(await startSimulator(device)), credentials: undefined }
          : await startKeptSimulator(device, values.state);
      servers.unshift(simulator);
      const control = values["no-control"] === true ? undefined : await startControlServer(simulator);
      if (control !== undefined) servers.unshift(control);
      const { name, host, port, ports, fingerprint, hostPublicKey, tls, credentials } = simulator;
      const ready = {
        name,
        host,
        port,
        ports,
        fingerprint,
        hostPublicKey,
        ca: tls.ca,
        control: control?.url,
        credentials,
      };
      process.stdout.write(`${JSON.stringify(ready)}\n`);
    }
    await stopped;
  } finally {
    process.stdin.destroy();
    for (const server of servers) await server.stop();
  }
}

async function startShell(options: NamedShell, state: string | undefined): Promise<ShellSimulator> {
  const { name } = options;
  const shell = await (state === undefined ? ShellSimulator.start(options) : startKeptShell(options, state));
  const { port, fingerprint } = shell;
  const credentials = state && `file:${keptFile(state, name, "login")}`;
  const { address: managementAddress } = shell.device.management;
  const ready = {
    name,
    host: "127.0.0.1",
    port,
    ports: {},
    fingerprint,
    credentials,
    shell: options.release,
    managementAddress,
  };
  process.stdout.write(`${JSON.stringify(ready)}\n`);
  return shell;
}

/** Devices with equal modules share one schema. */
async function readDevices(files: readonly string[]): Promise<readonly (SimulatorOptions | NamedShell)[]> {
  const network = new SimulatedNetwork();
  const devices: (SimulatorOptions | NamedShell)[] = [];
  const inputOf = (device: SimulatorOptions): unknown => [device.modules, compileOptions(device)];
  for (const file of files) {
    const shell = await readShellConfig(file);
    if (shell !== undefined) {
      devices.push(shell);
      continue;
    }
    const device = await readSimulatorConfig(file);
    const { modules, schema = compileModules(device) } =
      devices.filter((each) => "modules" in each).find((each) => isDeepStrictEqual(inputOf(each), inputOf(device))) ??
      device;
    devices.push({ ...device, modules, schema, network });
  }
  return devices;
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
