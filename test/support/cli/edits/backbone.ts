/**
 * OSPF and a route reflector, with configurations that netlab renders, and FRR's default timers.
 *
 *     transit --- west ------- east --- customer
 *                   `--- rr ---' | `--- ix
 *                        |       `-- desk
 *                      server
 */
import { type Design, type Kinds, bgp, block, neighbor, port, text, unicast } from "./design.ts";
import { renderWithNetlab } from "./netlab.ts";

const MANAGED = ["rr", "west", "east"];
const EXTERNAL = ["transit", "ix", "customer"];
const CUSTOMER = "203.0.113.10";
const IX = "203.0.113.6";
const CUSTOMER_PREFIX = "192.0.2.64/27";

const end = (farEnd: string, ipv4: string, more = {}): object => ({ ifname: `to-${farEnd}`, ipv4, ...more });
const link = (near: string, far: string, prefix: string, more = {}): object => {
  const address = (offset: number): string => prefix.replace(/\d+(?=\/)/u, (last) => String(Number(last) + offset));
  return { prefix: { ipv4: prefix }, [near]: end(far, address(1), more), [far]: end(near, address(2)) };
};
const external = (as: number, ipv4: string): object => ({ module: ["bgp"], bgp: { as }, loopback: { ipv4 } });
const EDGE = { module: ["ospf", "bgp", "routing"] };
const EXPORTING = { bgp: { policy: { out: "export" } } };
const HOST = { device: "linux", module: [] };

const TOPOLOGY = {
  provider: "clab",
  defaults: { device: "frr" },
  plugin: ["bgp.policy"],
  module: ["ospf", "bgp"],
  bgp: { as: 64500 },
  routing: {
    prefix: { ours: [{ ipv4: "192.0.2.0/24", max: 27 }] },
    policy: { export: [{ match: { prefix: "ours" } }] },
  },
  nodes: {
    rr: { bgp: { rr: true } },
    west: EDGE,
    east: EDGE,
    transit: external(64501, "198.51.100.1/26"),
    ix: external(64502, "198.51.100.129/26"),
    customer: external(64510, "192.0.2.65/27"),
    server: HOST,
    desk: HOST,
  },
  links: [
    link("rr", "west", "10.1.0.0/30"),
    link("rr", "east", "10.1.0.4/30"),
    link("west", "east", "10.1.0.8/30"),
    link("west", "transit", "203.0.113.0/30", EXPORTING),
    link("east", "ix", "203.0.113.4/30", EXPORTING),
    link("east", "customer", "203.0.113.8/30"),
    link("rr", "server", "192.0.2.0/27"),
    link("east", "desk", "10.9.0.0/24"),
  ],
};

let rendered: Promise<Record<string, string>> | undefined;

async function configurations(): Promise<Record<string, string>> {
  rendered ??= renderWithNetlab(TOPOLOGY, [...MANAGED, ...EXTERNAL]);
  // netlab chooses the datacenter defaults, which shorten BGP's timers.
  return Object.fromEntries(
    Object.entries(await rendered).map(([name, lines]) => [name, lines.replace("frr defaults datacenter", "!")]),
  );
}

const slips: Kinds = {
  "change the dead interval on one end": (choose) => ({
    lines: { [choose("west", "east")]: port("rr", "ip ospf dead-interval 30") },
  }),
  "remove the customer instead of the exchange": () => ({
    lines: { east: bgp(`no neighbor ${CUSTOMER}`) },
    options: `--expect-loss ${IX}`,
  }),
  "remove an export policy": () => ({ lines: { east: unicast(`no neighbor ${IX} route-map export-ipv4 out`) } }),
  "take a loopback out of OSPF": (choose) => ({
    lines: { [choose("west", "east")]: block("interface lo", "no ip ospf area") },
  }),
  "deactivate a client of the reflector": (choose) => ({
    lines: { rr: unicast(`no neighbor 10.0.0.${choose(2, 3)} activate`) },
  }),
  "require authentication in the backbone area on one router": (choose) => ({
    lines: {
      [choose("west", "east")]: text(
        block("router ospf", "area 0.0.0.0 authentication message-digest"),
        port("rr", "ip ospf message-digest-key 1 md5 lab-only"),
      ),
    },
  }),
};

const maintenance: Kinds = {
  "remove a departing customer": () => ({
    lines: { east: text(bgp(`no neighbor ${CUSTOMER}`), port("customer", "shutdown")) },
    options: `--expect-loss ${CUSTOMER}`,
    loses: [CUSTOMER, CUSTOMER_PREFIX, "customer", "192.0.2.65"],
  }),
  "shut down a redundant link": () => ({
    lines: { west: port("east", "shutdown") },
    loses: ["west neighbor to-east", "east neighbor to-west"],
  }),
  "drain the reflector": () => ({ lines: { rr: block("router ospf", "max-metric router-lsa administrative") } }),
  "change the timers on both ends": (choose) => {
    const name = choose("west", "east");
    const lines = ["ip ospf hello-interval 5", "ip ospf dead-interval 20"];
    return { lines: { rr: port(name, ...lines), [name]: port("rr", ...lines) } };
  },
  "set a metric on exported routes": (choose) => ({
    lines: { [choose("west", "east")]: block("route-map export-ipv4 permit 10", `set metric ${choose(50, 200)}`) },
  }),
  "filter the customer's routes": () => ({
    lines: {
      east: text(
        `ip prefix-list CUSTOMER seq 10 permit ${CUSTOMER_PREFIX}`,
        unicast(neighbor(CUSTOMER, "prefix-list CUSTOMER in")),
      ),
    },
  }),
};

export const backbone: Design = {
  name: "backbone",
  managed: MANAGED,
  external: EXTERNAL,
  igp: "ospfd",
  hosts: {
    server: { router: "rr", address: "192.0.2.2/27", gateway: "192.0.2.1" },
    desk: { router: "east", address: "10.9.0.2/24", gateway: "10.9.0.1" },
  },
  links: ["rr west", "rr east", "west east", "west transit", "east ix", "east customer"],
  configurations,
  pings: [
    ["transit", "198.51.100.1", ["192.0.2.2", "192.0.2.65"]],
    ["ix", "198.51.100.129", ["192.0.2.2", "192.0.2.65"]],
    ["server", "192.0.2.2", ["192.0.2.65"]],
  ],
  // OSPF's dead interval is 40 s. None of the edits needs BGP's hold time to show.
  harmShowsWithinSeconds: 45,
  slips,
  maintenance,
};
