import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Simulator } from "../../simulator/simulator.ts";
import { startNetbox } from "../support/netbox/one-device.ts";
import { archiveOf, redirectTo, startDevices, unpackFixture, writeSecretKey } from "./fixture.ts";
import { Installation } from "./installation.ts";
import { type StepResult, runSteps } from "./steps.ts";

interface Steps extends Readonly<Record<"stored" | "online" | "offline", readonly string[]>> {
  /** The reads of the restored backup. Default: `stored`. */
  readonly restored?: readonly string[];
}

/** The result stops the server. */
export type StartServer = (tenure: Installation, env: NodeJS.ProcessEnv) => Promise<() => Promise<void>>;

export const startWithUp: StartServer = (tenure, env) => tenure.up(env);

export interface UpgradeResults extends Readonly<Record<keyof Steps, readonly StepResult[]>> {
  readonly restore: readonly StepResult[];
  /** The running configuration of each device at the end. */
  readonly running: readonly string[];
}

/** Opens the fixture of a release with the given checkout and runs the steps. Changes the working directory meanwhile. */
export async function runUpgrade(
  checkout: string,
  release: string,
  steps: Steps,
  start: StartServer = startWithUp,
  startRestored: StartServer = start,
): Promise<UpgradeResults> {
  const before = process.cwd();
  const folder = unpackFixture(archiveOf(release));
  const devices = await startDevices(folder);
  process.chdir(folder);
  try {
    const tenure = new Installation(checkout, join(folder, "data"));
    const online = await runWithServer(tenure, devices, [...steps.stored, ...steps.online], start);
    const stored = online.splice(0, steps.stored.length);
    const offline = await runSteps(tenure, steps.offline);
    const fromBackup = new Installation(checkout, join(folder, "restored"));
    const restore = await runSteps(fromBackup, ["restore backup"]);
    writeSecretKey(join(folder, "restored"));
    const restored = await runWithServer(fromBackup, devices, steps.restored ?? steps.stored, startRestored);
    return { stored, online, offline, restore, restored, running: devices.map((each) => each.configXml("running")) };
  } finally {
    process.chdir(before);
    await Promise.all(devices.map((device) => device.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function runWithServer(
  tenure: Installation,
  devices: readonly Simulator[],
  steps: readonly string[],
  start: StartServer = startWithUp,
): Promise<StepResult[]> {
  const netbox = await startNetbox("r1", { array: "san-1" });
  try {
    const stop = await start(tenure, redirectTo(devices, netbox));
    return await runSteps(tenure, steps, devices).finally(stop);
  } finally {
    await netbox.close();
  }
}
