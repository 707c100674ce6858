/** The drift checks that the server makes by itself, with a short interval in place of an hour. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { dataPaths } from "../../runtime/paths.ts";
import { ROUNDS } from "../../server/operations/devices/watch/periodic-checks.ts";
import { type Figure, boundedFigure, comparedFigure, median } from "../figure.ts";
import { interfaceName } from "../graph/network.ts";
import type { FleetLab } from "./lab.ts";

/** Slow enough that each round ends before the next starts. */
const DEVICES_PER_SECOND = 3;
/** One cycle of Temporal's long polls. */
const IDLE_MS = 60_000;

export async function periodicCheckFigures(lab: FleetLab): Promise<readonly Figure[]> {
  const { length } = lab.devices;
  const seconds = Math.max(2 * ROUNDS, Math.ceil(length / DEVICES_PER_SECOND));
  await lab.importAll();
  await restartWith(lab, "off");
  const check = await lab.timedServer("drift", () => lab.tenure("drift", "--all"));
  const idle = await lab.timedServer("idle", () => pause(IDLE_MS));
  const twoRounds = (2 * seconds) / ROUNDS;
  const alone = await approvalSeconds(lab, twoRounds);
  await restartWith(lab, `${String(seconds)}s`);
  const all = await lab.timedServer("periodic checks", () => everyDeviceRead(lab, 3 * seconds));
  const beside = await approvalSeconds(lab, twoRounds);
  return [
    comparedFigure({
      name: `the periodic checks of ${String(length)} devices, against one drift check`,
      ours: { wall: all.wall, cpu: all.cpu - (idle.cpu * all.wall) / idle.wall },
      peer: check,
      atMost: 2,
      note: "without the CPU time of an idle server",
    }),
    boundedFigure({
      name: "the median approval beside those checks, over one without them",
      unit: "times",
      ours: median(beside) / median(alone),
      atMost: 1.2,
      note: `until the change is applied; ${median(alone).toFixed(2)} s without them`,
    }),
    boundedFigure({
      name: "the slowest approval beside those checks",
      unit: "s",
      ours: Math.max(...beside),
      note: `${Math.max(...alone).toFixed(2)} s without them`,
    }),
  ];
}

/** Changes one device again and again for that long. Returns the time of each approval. */
async function approvalSeconds(lab: FleetLab, seconds: number): Promise<readonly number[]> {
  const device = lab.devices[0]?.simulator.name ?? "";
  const path = `/interfaces/interface[name='${interfaceName(0)}']/description`;
  const end = performance.now() + 1000 * seconds;
  const times: number[] = [];
  while (performance.now() < end) {
    lab.mtu += 1;
    const opened = await lab.tenure("set", device, path, `circuit ${String(lab.mtu)}`);
    const { plan, digest } = JSON.parse(opened) as { readonly plan: string; readonly digest: string };
    const start = performance.now();
    await lab.tenure("plan", "approve", plan, "--digest", digest);
    times.push((performance.now() - start) / 1000);
  }
  return times;
}

/** The first check after a start parses every reply, so it is not measured. */
async function restartWith(lab: FleetLab, every: string): Promise<void> {
  await lab.restart(() => writeFile(dataPaths(join(lab.folder, "data")).configFile, `drift: { every: ${every} }\n`));
  await lab.checkDrift();
}

async function everyDeviceRead({ devices }: FleetLab, limitSeconds: number): Promise<void> {
  for (let waited = 0; waited < limitSeconds; waited += 1) {
    const isDone = devices.every(({ simulator }) => simulator.rpcs().length > 0);
    // After the last device has been contacted, this lets its check end.
    await pause(1000);
    if (isDone) return;
  }
  throw new Error(`the server did not read every device within ${String(limitSeconds)} s`);
}
