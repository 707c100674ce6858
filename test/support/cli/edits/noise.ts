/** What happens on a network by itself: the transit provider adds and withdraws prefixes, and a host's port flaps. */
import { setTimeout as delay } from "node:timers/promises";
import { NOISY_HOST, NOISY_PEER } from "./design.ts";
import type { Network } from "./network.ts";

/** The judge ignores the prefixes that start with this. */
export const NOISY_PREFIXES = "198.18.";
const STEP_MS = 2500;

/** Each prefix lives for three steps, and the port changes at every second step. Both go on until `work` ends. */
export async function withNoise<T>({ nodes, design }: Network, work: () => Promise<T>): Promise<T> {
  const route = (verb: string, step: number) =>
    nodes[NOISY_PEER].run("ip", "route", verb, "blackhole", `${NOISY_PREFIXES}${step % 256}.0/24`);
  const hostPort = (state: string) =>
    nodes[NOISY_HOST].run("ip", "link", "set", `to-${design.hosts[NOISY_HOST].router}`, state);
  let isWorking = true;

  async function makeNoise(): Promise<void> {
    let step = 3;
    for (; isWorking; step += 1) {
      await route("add", step);
      await route("delete", step - 3);
      if (step % 2 === 0) await hostPort(step % 4 === 0 ? "down" : "up");
      await delay(STEP_MS);
    }
    for (const age of [1, 2, 3]) await route("delete", step - age);
    await hostPort("up");
  }

  for (const step of [0, 1, 2]) await route("add", step);
  const [result] = await Promise.all([work().finally(() => (isWorking = false)), makeNoise()]);
  return result;
}
