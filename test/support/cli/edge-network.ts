/**
 * Five real FRR routers, and a judge that asks them through vtysh and ping.
 *
 *     customer --- e1 ------ isp      e1, e2 and core run OSPF. e1 and e2 are iBGP peers in AS 64500.
 *                  | \        |       They advertise the prefixes of core, and that of the customer.
 *               core--e2 ----'
 */
import { setTimeout as delay } from "node:timers/promises";
import { FrrRouter } from "../../../client/demo/frr-router.ts";
import { eventually } from "../eventually.ts";

export const OURS = Array.from({ length: 8 }, (_, at) => `192.0.2.${16 * at}/28`);
/** The core has it, but the edges do not advertise it. */
export const PRIVATE = "192.0.2.128/28";
export const CUSTOMERS = "192.0.2.224/28";
export const THEIRS = ["198.51.100.0/28", "198.51.100.16/28", "198.51.100.32/28"];
/** The addresses of each edge's peers. The spare one never answers. */
export const PEERS = {
  e1: { isp: "203.0.113.2", partner: "10.255.0.2", customer: "203.0.113.10", spare: "203.0.113.250" },
  e2: { isp: "203.0.113.6", partner: "10.255.0.1", spare: "203.0.113.250" },
};
export const UNICAST = "address-family ipv4 unicast";

const hostOf = (prefix) => prefix.replace(/(\d+)\/28$/u, (_, first) => String(Number(first) + 1));
const loopback = (...addresses) => ["interface lo", ...addresses.map((each) => `ip address ${each}`), "exit"];
const hosts = (prefixes) => prefixes.map((prefix) => `${hostOf(prefix)}/28`);
const link = (peer, address) => [`interface to-${peer}`, `ip address ${address}/30`, "exit"];
const ospfLink = (peer, address) => [
  ...link(peer, address).slice(0, -1),
  ...["area 0", "network point-to-point", "hello-interval 1", "dead-interval 3"].map((each) => `ip ospf ${each}`),
  "exit",
];
const neighbor = (address, as) =>
  [`remote-as ${as}`, "timers connect 1", "timers 1 3"].map((each) => `neighbor ${address} ${each}`);
const bgp = (as, id) => [
  "bgp route-map delay-timer 1",
  `router bgp ${as}`,
  `bgp router-id ${id}`,
  "no bgp ebgp-requires-policy",
];

function edge(name, number, links) {
  const { isp, partner, customer, spare } = PEERS[name];
  const id = `10.255.0.${number}`;
  return [
    ...links,
    ...loopback(`${id}/32`),
    "interface lo\nip ospf area 0\nexit",
    `router ospf\nospf router-id ${id}\ndefault-information originate always\nexit`,
    ...[...OURS, CUSTOMERS].map((prefix, at) => `ip prefix-list OURS seq ${10 * (at + 1)} permit ${prefix}`),
    "ip prefix-list NOTHING seq 10 permit 233.252.0.0/24",
    "route-map OUT permit 10\nmatch ip address prefix-list OURS\nexit",
    "route-map TYPO permit 10\nmatch ip address prefix-list NOTHING\nexit",
    "route-map IN permit 20\nexit",
    ...bgp(64500, id),
    ...neighbor(isp, 64501),
    ...neighbor(partner, 64500),
    `neighbor ${partner} update-source lo`,
    `neighbor ${spare} remote-as 64503`,
    ...(customer ? neighbor(customer, 64502) : []),
    UNICAST,
    ...OURS.map((prefix) => `network ${prefix}`),
    `neighbor ${partner} next-hop-self`,
    `neighbor ${isp} route-map IN in`,
    `neighbor ${isp} route-map OUT out`,
  ];
}

const CONFIGURATIONS = {
  e1: edge("e1", 1, [
    ...ospfLink("e2", "10.0.0.1"),
    ...ospfLink("core", "10.0.0.5"),
    ...link("isp", "203.0.113.1"),
    ...link("customer", "203.0.113.9"),
  ]),
  e2: edge("e2", 2, [...ospfLink("e1", "10.0.0.2"), ...ospfLink("core", "10.0.0.9"), ...link("isp", "203.0.113.5")]),
  core: [
    ...ospfLink("e1", "10.0.0.6"),
    ...ospfLink("e2", "10.0.0.10"),
    ...loopback(...hosts([...OURS, PRIVATE])),
    "router ospf\nospf router-id 10.255.0.3\nredistribute connected",
  ],
  isp: [
    ...link("e1", "203.0.113.2"),
    ...link("e2", "203.0.113.6"),
    ...loopback(...hosts(THEIRS)),
    ...bgp(64501, "198.51.100.1"),
    ...neighbor("203.0.113.1", 64500),
    ...neighbor("203.0.113.5", 64500),
    UNICAST,
    ...THEIRS.map((prefix) => `network ${prefix}`),
  ],
  customer: [
    ...link("e1", "203.0.113.10"),
    ...loopback(...hosts([CUSTOMERS])),
    ...bgp(64502, hostOf(CUSTOMERS)),
    ...neighbor("203.0.113.9", 64500),
    `${UNICAST}\nnetwork ${CUSTOMERS}`,
  ],
};

export const ROUTERS = Object.keys(CONFIGURATIONS);
const LINKS = ["e1 e2", "e1 core", "e2 core", "e1 isp", "e2 isp", "e1 customer"];

/** What works on a router: its routes, sessions and neighbors. For a router outside AS 64500, also each path that it has from us. */
async function factsOf(router) {
  const ask = async (question) => JSON.parse((await router.vtysh(question)).trim() || "{}");
  const routes = await ask("show ip route json");
  const { peers = {} } = await ask("show bgp ipv4 unicast summary json");
  const { routes: paths = {} } = await ask("show bgp ipv4 unicast json");
  const { neighbors = {} } = await ask("show ip ospf neighbor json");
  const isOutside = ["isp", "customer"].includes(router.name);
  const facts = [
    ...Object.entries(routes).flatMap(([prefix, all]) =>
      all.some(({ selected }) => selected) ? `route ${prefix}` : [],
    ),
    ...Object.entries(peers).flatMap(([peer, { state }]) => (state === "Established" ? `session ${peer}` : [])),
    ...Object.entries(neighbors).flatMap(([id, all]) => (JSON.stringify(all).includes("Full") ? `neighbor ${id}` : [])),
    ...Object.entries(isOutside ? paths : {}).flatMap(([prefix, all]) =>
      all.map(({ peerId }) => `path ${prefix} ${peerId}`),
    ),
  ];
  return facts.map((fact) => `${router.name}: ${fact}`);
}

/** `track` gets each router that has started, to stop it later. */
export async function startEdgeNetwork(track) {
  const routers = {};
  for (const name of ROUTERS) track((routers[name] = await FrrRouter.start(name)));
  for (const [near, far] of LINKS.map((each) => each.split(" "))) await routers[near].connect(routers[far]);
  for (const name of ROUTERS) await routers[name].vtysh(["configure", ...CONFIGURATIONS[name]].join("\n"));

  const facts = async () => (await Promise.all(ROUTERS.map((name) => factsOf(routers[name])))).flat().sort();

  /** The prefixes whose host the other side cannot ping. */
  async function deadPings() {
    const pings = [
      ...[...OURS, CUSTOMERS].map((prefix) => [routers.isp, prefix, THEIRS[0]]),
      ...THEIRS.map((prefix) => [routers.core, prefix, OURS[7]]),
    ];
    const answers = await Promise.all(pings.map(([router, to, from]) => router.reaches(hostOf(to), hostOf(from))));
    return pings.filter((_, at) => !answers[at]).map(([, prefix]) => prefix);
  }

  /** The facts, once two looks in a row agree. They are further apart than the longest timer. */
  async function settled() {
    let earlier = await facts();
    return eventually("the routers to settle", async () => {
      await delay(3500);
      const last = earlier;
      const now = await facts();
      earlier = now;
      return last.join() === now.join() ? now : undefined;
    });
  }

  await eventually("all pings to answer", async () => (await deadPings()).length === 0 || undefined, { pauseMs: 500 });
  const healthy = await settled();

  /** Waits until all works that did at the start. */
  const recovered = () =>
    eventually(
      "the network to recover",
      async () => {
        const now = await facts();
        const missing = healthy.filter((fact) => !now.includes(fact));
        if (missing.length > 0) throw new Error(missing.join(", "));
        return now;
      },
      { pauseMs: 1000 },
    );
  return { routers, healthy, settled, recovered, deadPings };
}
