/** The devices and the open changes of `files.tar.gz`. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { SimulatedNetwork } from "../../../simulator/operational/network.ts";
import { type Simulator, startSimulator } from "../../../simulator/simulator.ts";
import { eventually } from "../../support/eventually.ts";
import { USER } from "../../support/pipeline-world.ts";
import { hostKey, redirectPorts } from "../fixture.ts";
import type { Installation } from "../installation.ts";

export const ARCHIVE = join(import.meta.dirname, "files.tar.gz");

/** Each change has its own devices, except that edge1 and edge2 share a BGP session, and so do edge3 and edge4. */
export const CHANGES = {
  waiting: ["sw1"],
  exact: ["sw2"],
  exactOutdated: ["sw3"],
  carried: ["sw4"],
  future: ["sw5"],
  missed: ["sw6"],
  pending: ["sw7", "sw8"],
  decided: ["sw9"],
  undecided: ["sw10"],
  rollout: ["sw11", "sw12", "sw13"],
  confirming: ["sw14", "sw15"],
  pausing: ["sw16"],
  stopped: ["sw17"],
  uncheckedShutdown: ["edge1"],
  due: ["edge2"],
  checkedShutdown: ["edge3"],
  exactCheckedShutdown: ["edge4"],
} as const;

export type ChangeName = keyof typeof CHANGES;
export type DeviceName = (typeof CHANGES)[ChangeName][number];
export type Devices = Readonly<Record<DeviceName, Simulator>>;

/** The content of `changes.json`: the id and the digest that the release printed for each request. */
export type Requests = Readonly<Record<ChangeName, { readonly id: string; readonly digest: string }>>;

export const DEVICE_NAMES: readonly DeviceName[] = Object.values(CHANGES).flat();

/** Ethernet1 carries the BGP session. The procedures drain Ethernet2. */
export const MTU = "/interfaces/interface[name=Ethernet1]/config/mtu";
export const UPLINK_ENABLED = "/interfaces/interface[name=Ethernet1]/config/enabled";
export const DOWNLINK_ENABLED = "/interfaces/interface[name=Ethernet2]/config/enabled";
export const DESCRIPTION = "/interfaces/interface[name=Ethernet2]/config/description";

/** The port in the stored address. Nothing listens on it: see `accessTo`. */
export function storedPort(name: DeviceName): number {
  return 28400 + DEVICE_NAMES.indexOf(name);
}

/** Starts each device with the modules in `yang/` and the configuration in `NAME.xml`. */
export async function startDevices(folder: string): Promise<Devices> {
  const read = (...path: string[]): string => readFileSync(join(folder, ...path), "utf8");
  const modules = readdirSync(join(folder, "yang")).map((name) => ({ name, text: read("yang", name) }));
  const common = { modules, users: [USER], hostKey: hostKey(), network: new SimulatedNetwork() };
  const started = await Promise.all(
    DEVICE_NAMES.map((name) => startSimulator({ ...common, name, initialConfigXml: read(`${name}.xml`) })),
  );
  return Object.fromEntries(started.map((device) => [device.name, device])) as Devices;
}

export async function stopDevices(devices: Devices): Promise<void> {
  await Promise.all(Object.values(devices).map((device) => device.stop()));
}

/** The environment in which a server reaches the devices at their stored addresses. */
export function accessTo(devices: Devices): NodeJS.ProcessEnv {
  return redirectPorts(Object.fromEntries(DEVICE_NAMES.map((name) => [storedPort(name), devices[name].port])));
}

/** Runs a command that must succeed, and returns its output. */
export async function run(tenure: Installation, line: string): Promise<string> {
  const { code, text } = await tenure.cli(line.split(" "));
  if (code !== 0) throw new Error(`tenure ${line} exited with ${code}:\n${text}`);
  return text;
}

/** Runs a command that makes a plan. */
export async function request(tenure: Installation, line: string): Promise<Requests[ChangeName]> {
  const { plan, digest } = JSON.parse(await run(tenure, `${line} --json`));
  return { id: plan, digest };
}

export async function statusOf(tenure: Installation, id: string): Promise<string> {
  return JSON.parse(await run(tenure, `plan show ${id} --json`)).change.status;
}

/** Waits until the change has one of the statuses, and returns that one. */
export function awaitStatus(tenure: Installation, id: string, ...wanted: readonly string[]): Promise<string> {
  const ask = async (): Promise<string> => {
    const status = await statusOf(tenure, id);
    if (!wanted.includes(status)) throw new Error(`it is ${status}`);
    return status;
  };
  return eventually(`${id} is ${wanted.join(" or ")}`, ask, { pauseMs: 250 });
}

/** Applies an unrelated change, so that the open plans of these devices are out of date. */
export async function changeDescription(tenure: Installation, device: DeviceName, text: string): Promise<void> {
  const { id, digest } = await request(tenure, `set ${device} ${DESCRIPTION} ${text}`);
  await run(tenure, `approve ${id} --digest ${digest}`);
}
