/** Running pings from leaf1 to leaf2. The leaves balance by address, so there is one ping for each spine. */
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { type Fabric, SPINES, type SpineName } from "./fabric.ts";
import { BrokenStory } from "./fact.ts";
import type { FrrRouter } from "./frr-router.ts";

export const PINGS_PER_SECOND = 20;
export const PING_SOURCE = "192.0.2.1";
const REPLY_MS = 30_000;
const PAUSE_MS = 50;
/** The loopback of leaf2 answers for its whole subnet. */
const TARGETS = Array.from({ length: 126 }, (_, index) => `192.0.2.${String(129 + index)}`);

export interface PingCount {
  /** The spine that it crosses while none is drained. */
  readonly spine: SpineName;
  readonly sent: number;
  readonly lost: number;
}

/** Returns when both pings have had a reply. The result stops them. */
export async function startPings({ leaf1 }: Fabric): Promise<() => Promise<readonly PingCount[]>> {
  const stops = await Promise.all(SPINES.map((spine) => startPing(leaf1, spine)));
  return () => Promise.all(stops.map((stop) => stop()));
}

export async function targetThrough(leaf: FrrRouter, spine: SpineName): Promise<string> {
  for (const target of TARGETS) {
    const route = await leaf.run("ip", "route", "get", target, "from", PING_SOURCE, "ipproto", "icmp");
    if (route.includes(` dev to-${spine} `)) return target;
  }
  throw new BrokenStory(`${leaf.name} sends nothing through ${spine}`);
}

async function startPing(leaf: FrrRouter, spine: SpineName): Promise<() => Promise<PingCount>> {
  const target = await targetThrough(leaf, spine);
  // nsenter passes no signal on, so the shell ends the ping when its input closes.
  const script = `ping -n -i ${String(1 / PINGS_PER_SECOND)} -I ${PING_SOURCE} ${target} & read -r line; kill $!`;
  const ping = leaf.spawn("sh", "-c", script);
  const answered = new Set<number>();
  createInterface({ input: ping.stdout }).on("line", (line) => {
    const reply = / bytes from \S+ icmp_seq=(\d+)/u.exec(line);
    if (reply !== null) answered.add(Number(reply[1]));
  });
  ping.stderr.resume();
  const nextReply = async (): Promise<void> => {
    const before = answered.size;
    const deadline = performance.now() + REPLY_MS;
    while (answered.size === before) {
      if (performance.now() > deadline) throw new BrokenStory(`the ping through ${spine} gets no reply`);
      await setTimeout(PAUSE_MS);
    }
  };
  await nextReply();
  return async () => {
    // The count ends at a reply, so a request that is in flight is not lost.
    await nextReply().finally(() => ping.stdin.end());
    const sent = Math.max(...answered);
    return { spine, sent, lost: sent - answered.size };
  };
}
