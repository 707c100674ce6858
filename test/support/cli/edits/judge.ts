/**
 * Says whether a network works, from pings and vtysh alone. Its facts are lines such as these:
 *
 *     pe1 session 203.0.113.2          pe1 neighbor to-rr
 *     transit ping 192.0.2.10          transit path 192.0.2.0/27 from 203.0.113.1
 */
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { eventually } from "../../eventually.ts";
import type { Request } from "./design.ts";
import type { Network } from "./network.ts";
import { NOISY_PREFIXES } from "./noise.ts";

const PING_INTERVAL = 0.5;
/** A ping that has had no reply for this many seconds is dead. */
const SILENCE = 2;

export interface Judge {
  /** What is lost, leaked or missing, apart from what the request means. */
  complaints(request?: Pick<Request, "loses" | "gains">): Promise<readonly string[]>;
  /** The longest time without a reply of any ping since the last call, in seconds. */
  longestOutage(): number;
}

interface Ping {
  readonly fact: string;
  lastReply: number;
  longestGap: number;
}

const now = (): number => Date.now() / 1000;
const mentions = (fact: string, words: string): boolean => ` ${fact} `.includes(` ${words} `);

/** They end with their routers. */
function startPings({ design, nodes }: Network): readonly Ping[] {
  return design.pings.flatMap(([node, source, targets]) =>
    targets.map((target) => {
      const ping = { fact: `${node} ping ${target}`, lastReply: 0, longestGap: 0 };
      const child = nodes[node].spawn("ping", "-nD", "-i", String(PING_INTERVAL), "-I", source, target);
      child.stderr.resume();
      createInterface(child.stdout).on("line", (line) => {
        const time = Number(/^\[([\d.]+)\] \d+ bytes from/u.exec(line)?.[1]);
        if (Number.isNaN(time)) return;
        ping.longestGap = Math.max(ping.longestGap, time - ping.lastReply);
        ping.lastReply = time;
      });
      return ping;
    }),
  );
}

async function routerFacts({ design, show }: Network, name: string): Promise<readonly string[]> {
  const json = async (command: string) => JSON.parse((await show(name, `${command} json`)).trim() || "{}");
  const { peers = {} } = await json("bgp ipv4 unicast summary");
  const facts = Object.keys(peers).flatMap((peer) => (peers[peer].state === "Established" ? `session ${peer}` : []));
  if (design.external.includes(name)) {
    const { routes = {} } = await json("bgp ipv4 unicast");
    for (const prefix of Object.keys(routes).filter((each) => !each.startsWith(NOISY_PREFIXES)))
      facts.push(...routes[prefix].map(({ peerId }) => `path ${prefix} from ${peerId}`));
  } else {
    const rows = await show(name, design.igp === "ospfd" ? "ip ospf neighbor" : "isis neighbor");
    for (const row of rows.split("\n").filter((each) => /\s(?:Full\/|Up\s+\d)/u.test(each)))
      facts.push(`neighbor ${/to-\w+/u.exec(row)[0]}`);
  }
  return facts.map((fact) => `${name} ${fact}`);
}

/** Waits until all pings answer, all interior links have neighbors and nothing changes. That state is the healthy one. */
export async function startJudge(network: Network): Promise<Judge> {
  const { managed, external, links } = network.design;
  const pings = startPings(network);
  const facts = async (): Promise<readonly string[]> => [
    ...(await Promise.all([...managed, ...external].map((name) => routerFacts(network, name)))).flat(),
    ...pings.filter(({ lastReply }) => now() - lastReply < SILENCE).map(({ fact }) => fact),
  ];
  const required = [
    ...pings.map(({ fact }) => fact),
    ...links
      .map((each) => each.split(" "))
      .filter((ends) => ends.every((name) => managed.includes(name)))
      .flatMap(([near, far]) => [`${near} neighbor to-${far}`, `${far} neighbor to-${near}`]),
  ];
  const healthy = await eventually("the network to converge", async () => {
    const earlier = await facts();
    // Longer than the delay of FRR's route maps.
    await delay(6000);
    const missing = required.filter((fact) => !earlier.includes(fact));
    if (missing.length > 0) throw new Error(`missing: ${missing.join(", ")}`);
    return (await facts()).join() === earlier.join() ? earlier : undefined;
  });

  return {
    async complaints({ loses = [], gains = [] } = {}) {
      const present = await facts();
      const lost = healthy.filter((fact) => !present.includes(fact));
      const gained = present.filter((fact) => !healthy.includes(fact));
      const unmeant = (all: readonly string[], meant: readonly string[]) =>
        all.filter((fact) => !meant.some((words) => mentions(fact, words)));
      return [
        ...unmeant(lost, loses).map((fact) => `lost: ${fact}`),
        ...unmeant(gained, gains).flatMap((fact) => (mentions(fact, "path") ? `leaked: ${fact}` : [])),
        ...gains.filter((words) => !gained.some((fact) => mentions(fact, words))).map((words) => `missing: ${words}`),
      ];
    },
    longestOutage() {
      const longest = Math.max(...pings.flatMap(({ longestGap, lastReply }) => [longestGap, now() - lastReply]));
      for (const ping of pings) ping.longestGap = 0;
      return longest < SILENCE ? 0 : Math.round(longest - PING_INTERVAL);
    },
  };
}
