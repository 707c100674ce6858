/** `tenure up` on a new data directory, a fleet of simulated devices, and timed commands against them. */
import { readdirSync, statSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { launcher } from "../../client/demo/run-tenure.ts";
import { startTenure } from "../../client/demo/tenure-up.ts";
import type { StatusView } from "../../contract/api/system/views.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import type { Sample } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { interfaceName } from "../graph/network.ts";
import { runProgram } from "../measure.ts";
import { type FleetDevice, type FleetShape, LOGIN, startDevices } from "./devices.ts";
import { type ProcessUsage, descendantWith, usageOf } from "./process-usage.ts";
import { lostTasks } from "./stalls.ts";
import { type FleetModel, MODELS } from "./models.ts";

type Restart = (whileStopped?: () => Promise<void>) => Promise<void>;

interface ChangeSample extends Sample {
  readonly plan: string;
  /** The part before the approval. */
  readonly planning: Sample;
}

export class FleetLab {
  readonly folder: string;
  readonly devices: readonly FleetDevice[];
  readonly model: FleetModel;
  /** The CLI that `tenure` runs. */
  program = launcher;
  /** The value that the shared service last set. */
  mtu = 2000;
  #worker = descendantWith(process.pid, "--role");
  #temporal = descendantWith(process.pid, "start-dev");
  #commandCpu = 0;
  readonly #restart: Restart;

  constructor(folder: string, devices: readonly FleetDevice[], model: FleetModel, restart: Restart) {
    this.#restart = restart;
    this.model = model;
    this.folder = folder;
    this.devices = devices;
  }

  async restart(whileStopped?: () => Promise<void>): Promise<void> {
    await this.#restart(whileStopped);
    this.#worker = descendantWith(process.pid, "--role");
    this.#temporal = descendantWith(process.pid, "start-dev");
  }

  prune(): Promise<Sample> {
    return this.timed("prune", () => this.tenure("history", "prune", "--before", new Date().toISOString(), "--yes"));
  }

  worker(): ProcessUsage {
    return usageOf(this.#worker);
  }

  temporal(): ProcessUsage {
    return usageOf(this.#temporal);
  }

  /** Runs `tenure WORDS --json` and returns its output. Throws unless it exits with 0. */
  async tenure(...words: readonly string[]): Promise<string> {
    const { code, cpu, stdout, stderr } = await runProgram(process.execPath, [this.program, ...words, "--json"]);
    this.#commandCpu += cpu;
    if (code !== 0)
      throw new Error(`tenure ${words.join(" ")} exited with ${code}: ${stderr.slice(0, 1000)}${stdout.slice(-2000)}`);
    return stdout;
  }

  /** The CPU time is that of the worker, Temporal and the commands; it excludes the devices. */
  async timed(name: string, work: () => Promise<unknown>): Promise<Sample> {
    const clocks = (): readonly number[] => [
      performance.now() / 1000,
      this.#commandCpu,
      ...[this.#worker, this.#temporal, process.pid].map((pid) => usageOf(pid).cpu),
    ];
    const before = clocks();
    await work();
    const [wall = 0, cli = 0, worker = 0, temporal = 0, devices = 0] = clocks().map(
      (now, at) => now - (before[at] ?? 0),
    );
    const shares = Object.entries({ worker, temporal, cli, devices }).map(([who, cpu]) => `${who} ${cpu.toFixed(2)}`);
    const memory = `${this.worker().residentMb.toFixed(0)} MB, peak ${this.worker().peakMb.toFixed(0)}`;
    process.stderr.write(
      `bench: ${name}, ${this.devices.length} devices: ${wall.toFixed(2)} s; CPU ${shares.join(", ")}; ${memory} MB\n`,
    );
    for (const { simulator } of this.devices) simulator.clearRpcs();
    return { wall, cpu: worker + temporal + cli };
  }

  /** As `timed`, without the CPU time of the commands. */
  async timedServer(name: string, work: () => Promise<unknown>): Promise<Sample> {
    const before = this.#commandCpu;
    const { wall, cpu } = await this.timed(name, work);
    return { wall, cpu: cpu - (this.#commandCpu - before) };
  }

  /** Throws unless every device is in sync. */
  checkDrift(): Promise<Sample> {
    return this.timed("drift", () => this.tenure("drift", "--all"));
  }

  /** The disk blocks of the data directory. */
  diskBytes(): number {
    const home = join(this.folder, "data");
    const blocks = readdirSync(home, { recursive: true, encoding: "utf8" }).map(
      (name) => statSync(join(home, name), { throwIfNoEntry: false })?.blocks ?? 0,
    );
    return 512 * blocks.reduce((sum, count) => sum + count, 0);
  }

  importAll(): Promise<Sample> {
    return this.timed("import", () => this.tenure("import", "--all"));
  }

  /** Plans and applies a new value of one leaf on every device, through one service, and checks the devices. */
  async changeLeaf(policy: PlanOptions["policy"], flags: readonly string[] = []): Promise<ChangeSample> {
    this.mtu += 1;
    const file = join(this.folder, "service.yaml");
    await writeFile(file, serviceDocument(this.mtu, this.model));
    let opened = "";
    const planning = await this.timed(`plan ${policy}`, async () => {
      opened = await this.tenure("service", "put", file, "--policy", policy, ...flags);
    });
    const { plan, digest } = JSON.parse(opened) as { readonly plan: string; readonly digest: string };
    const applying = await this.timed("apply", () => this.tenure("plan", "approve", plan, "--digest", digest));
    requireMtu(this.devices, this.mtu);
    return { wall: planning.wall + applying.wall, cpu: planning.cpu + applying.cpu, planning, plan };
  }
}

/** Throws unless every device runs with this value, and has no pending confirmed commit. */
export function requireMtu(devices: readonly FleetDevice[], mtu: number): void {
  for (const { simulator } of devices) {
    if (simulator.state().pending !== undefined || !simulator.configXml("running").includes(`>${mtu}<`))
      throw new Error(`${simulator.name} does not have the change`);
  }
}

/** Runs `tenure up` on a new data directory, which the commands of this process then use. */
export function withTenure<T>(use: (folder: string, restart: Restart) => Promise<T>, program = launcher): Promise<T> {
  return withFolder(async (folder) => {
    const home = join(folder, "data");
    Object.assign(process.env, { TENURE_HOME: home, BENCH_USERNAME: LOGIN.username, BENCH_PASSWORD: LOGIN.password });
    const settings = { logFile: join(folder, "tenure.log"), signal: new AbortController().signal, program };
    let tenure = await startTenure(settings);
    try {
      return await use(folder, async (whileStopped) => {
        await tenure.stop();
        await whileStopped?.();
        tenure = await startTenure({ ...settings, reopens: true });
      });
    } finally {
      await tenure.stop();
    }
  });
}

/** The devices are added but not imported. `program` is the `bin/tenure` of the build to run. */
export function withFleet<T>(shape: FleetShape, use: (lab: FleetLab) => Promise<T>, program = launcher): Promise<T> {
  return withTenure(async (folder, restart) => {
    const devices = await startDevices(shape);
    try {
      const lab = new FleetLab(folder, devices, MODELS[shape.model ?? "plain"], restart);
      lab.program = program;
      if (devices.length > 0) await lab.timed("add", () => addDevices(lab, shape));
      const result = await use(lab);
      const { health } = JSON.parse(await lab.tenure("status")) as StatusView;
      for (const line of await lostTasks(health.temporal.address)) process.stderr.write(`bench: stall: ${line}\n`);
      return result;
    } finally {
      await Promise.all(devices.map(({ stop }) => stop()));
    }
  }, program);
}

async function addDevices(lab: FleetLab, { provider = "netconf" }: FleetShape): Promise<void> {
  const file = join(lab.folder, "devices.csv");
  const rows = lab.devices.map(({ simulator: { name, host, ports }, port }) => {
    return `${name},${host}:${provider === "netconf" ? port : String(ports[provider])},${provider}\n`;
  });
  await writeFile(file, `name,address,provider\n${rows.join("")}`);
  const options = provider === "netconf" ? ["--accept-new-host-key"] : await tlsDeviceOptions(lab);
  await lab.tenure(
    "inventory",
    "load",
    file,
    "--credentials",
    "env:BENCH",
    ...options,
    ...(provider === "gnmi" ? ["--no-save"] : []),
  );
}

/** The devices share one certificate, and gNMI serves no modules. */
async function tlsDeviceOptions({ folder, devices, model }: FleetLab): Promise<readonly string[]> {
  const ca = join(folder, "ca.pem");
  await writeFile(ca, devices[0]?.simulator.tls.ca ?? "");
  const yang = join(folder, "yang");
  await mkdir(yang);
  for (const { name, text } of model.modules) await writeFile(join(yang, name), text);
  return ["--tls-ca", ca, "--yang", yang];
}

export function serviceDocument(mtu: number, model: FleetModel = MODELS.plain): string {
  return `kind: definition
name: uplink
version: "1"
parameters: { type: object, properties: { mtu: { type: integer } } }
rules:
  - path: /interfaces/interface[name='${interfaceName(0)}']/${model.mtu.join("/")}
    value: \${params.mtu}
---
kind: service
name: uplinks
definition: uplink
version: "1"
parameters: { mtu: ${mtu} }
targets: ["router-*"]
`;
}
