/**
 * A small provider: IS-IS, a route reflector, and export by community.
 *
 *     ix --- pe1 --- transit --- pe2 --- customer     A second link of the customer, to pe1, is cabled but unused.
 *             | \_______________/ |  \-- shop         The shop has a static route.
 *             '------- rr --------'   `- desk
 *                      `-- server
 */
import {
  type Design,
  type Kinds,
  SHORT_BGP_TIMERS,
  bgp,
  block,
  externalRouter,
  family,
  neighbor,
  port,
  text,
  unicast,
} from "./design.ts";

const LOOPBACK = { rr: "10.255.0.1", pe1: "10.255.0.2", pe2: "10.255.0.3" };
/** The address of the transit provider on each edge's link, and the edge's own. */
const TRANSIT = { pe1: "203.0.113.2", pe2: "203.0.113.6" };
const TO_TRANSIT = { pe1: "203.0.113.1", pe2: "203.0.113.5" };
const IX = "203.0.113.10";
const CUSTOMER = "203.0.113.14";
/** Configured on pe2, but this customer has left. */
const FORMER_CUSTOMER = "203.0.113.114";
const SERVERS = "192.0.2.0/27";
const SHOP = "192.0.2.128/28";
const CUSTOMER_PREFIXES = ["192.0.2.64/27", "192.0.2.96/27"];

const isis = (...lines: readonly string[]): string => block("router isis CORE", ...lines);
const coreLink = (farEnd: string, address: string): string =>
  port(
    farEnd,
    `ip address ${address}/30`,
    "ip router isis CORE",
    "isis network point-to-point",
    "isis hello-interval 1",
    "isis hello-multiplier 6",
  );
const PASSIVE = ["ip router isis CORE", "isis passive"];
const interior = (name: string): string =>
  text(
    isis(
      "is-type level-2-only",
      `net 49.0001.0000.0000.000${LOOPBACK[name].at(-1)}.00`,
      "lsp-gen-interval 1",
      "spf-interval 1",
    ),
    block("interface lo", `ip address ${LOOPBACK[name]}/32`, ...PASSIVE),
  );
const INTERNAL_PEER = ["remote-as 64500", "update-source lo", ...SHORT_BGP_TIMERS];
const externalPeer = (address: string, as: number, name: string, inbound: string, outbound: string): string =>
  bgp(
    neighbor(address, `remote-as ${as}`, `description ${name}`, ...SHORT_BGP_TIMERS),
    family(neighbor(address, "soft-reconfiguration inbound", `route-map ${inbound} in`, `route-map ${outbound} out`)),
  );
const CUSTOMER_POLICY = text(
  ...CUSTOMER_PREFIXES.map((prefix, at) => `ip prefix-list CUSTOMER seq ${10 * (at + 1)} permit ${prefix}`),
  block(
    "route-map CUSTOMER-IN permit 10",
    "match ip address prefix-list CUSTOMER",
    "set community 64500:100",
    "set local-preference 200",
  ),
  "route-map FULL-TABLE permit 10",
);
const edge = (name: string): string =>
  text(
    interior(name),
    port("transit", `ip address ${TO_TRANSIT[name]}/30`),
    `ip prefix-list OURS seq 10 permit ${SERVERS}`,
    "ip prefix-list OURS seq 20 permit 192.0.2.128/26 le 28",
    "ip prefix-list BOGONS seq 10 permit 10.0.0.0/8 le 32",
    "bgp community-list standard CUSTOMERS seq 5 permit 64500:100",
    block("route-map EXPORT permit 10", "match ip address prefix-list OURS"),
    block("route-map EXPORT permit 20", "match community CUSTOMERS"),
    block("route-map TRANSIT-IN deny 10", "match ip address prefix-list BOGONS"),
    block("route-map TRANSIT-IN permit 20", "set community 64500:300"),
    bgp(
      `bgp router-id ${LOOPBACK[name]}`,
      neighbor(LOOPBACK.rr, ...INTERNAL_PEER),
      family(neighbor(LOOPBACK.rr, "next-hop-self")),
    ),
    externalPeer(TRANSIT[name], 64501, "transit", "TRANSIT-IN", "EXPORT"),
  );

const CONFIGURATIONS = {
  rr: text(
    interior("rr"),
    coreLink("pe1", "10.0.0.1"),
    coreLink("pe2", "10.0.0.5"),
    port("server", "ip address 192.0.2.1/27"),
    bgp(
      `bgp router-id ${LOOPBACK.rr}`,
      neighbor("CLIENTS", "peer-group", ...INTERNAL_PEER),
      neighbor(LOOPBACK.pe1, "peer-group CLIENTS"),
      neighbor(LOOPBACK.pe2, "peer-group CLIENTS"),
      family(`network ${SERVERS}`, neighbor("CLIENTS", "route-reflector-client")),
    ),
  ),
  pe1: text(
    edge("pe1"),
    coreLink("rr", "10.0.0.2"),
    coreLink("pe2", "10.0.0.9"),
    port("ix", "ip address 203.0.113.9/30"),
    block("route-map IX-IN permit 10", "set community 64500:200", "set local-preference 150"),
    externalPeer(IX, 64502, "exchange", "IX-IN", "EXPORT"),
  ),
  pe2: text(
    edge("pe2"),
    coreLink("rr", "10.0.0.6"),
    coreLink("pe1", "10.0.0.10"),
    port("customer", "ip address 203.0.113.13/30"),
    port("shop", "ip address 203.0.113.21/30"),
    port("desk", "ip address 10.9.0.1/24", ...PASSIVE),
    `ip route ${SHOP} 203.0.113.22`,
    CUSTOMER_POLICY,
    block("route-map STATIC permit 10", "match ip address prefix-list OURS"),
    externalPeer(CUSTOMER, 64510, "customer", "CUSTOMER-IN", "FULL-TABLE"),
    externalPeer(FORMER_CUSTOMER, 64511, "former customer", "CUSTOMER-IN", "FULL-TABLE"),
    unicast("redistribute static route-map STATIC"),
  ),
  transit: externalRouter(64501, ["198.51.100.0/26", "198.51.100.64/26"], {
    pe1: [TRANSIT.pe1, TO_TRANSIT.pe1],
    pe2: [TRANSIT.pe2, TO_TRANSIT.pe2],
  }),
  ix: externalRouter(64502, ["198.51.100.128/26"], { pe1: [IX, "203.0.113.9"] }),
  // Its third prefix is not yet in the provider's filter.
  customer: externalRouter(64510, [...CUSTOMER_PREFIXES, "192.0.2.192/27"], {
    pe2: [CUSTOMER, "203.0.113.13"],
    pe1: ["203.0.113.18", "203.0.113.17"],
  }),
};

const CUSTOMER_FACTS = [CUSTOMER, ...CUSTOMER_PREFIXES, "customer", "192.0.2.65", "192.0.2.97"];
const onEdges = (lines: string): Record<string, string> => ({ pe1: lines, pe2: lines });

const slips: Kinds = {
  "remove the wrong customer": () => ({ lines: { pe2: bgp(`no neighbor ${CUSTOMER}`) } }),
  "shut down the exchange instead of the transit session": () => ({
    lines: { pe1: bgp(neighbor(IX, "shutdown")) },
    options: `--expect-loss ${TRANSIT.pe1}`,
  }),
  "shut down the wrong port": (choose) => ({ lines: { pe2: port(choose("customer", "shop"), "shutdown") } }),
  "mistype the length of a discard route": (choose) => ({
    lines: onEdges(`ip route ${choose("192.0.2.64/28", "192.0.2.96/28")} blackhole`),
  }),
  "leave out the match of a new export entry": (choose) => ({
    lines: { pe1: block("route-map EXPORT permit 30", `set metric ${choose(50, 80)}`) },
  }),
  "tag the exchange's routes as a customer's": () => ({
    lines: { pe1: block("route-map IX-IN permit 10", "set community 64500:100") },
  }),
  "add the transit community to the customers' list": () => ({
    lines: { pe1: "bgp community-list standard CUSTOMERS seq 10 permit 64500:300" },
  }),
  "send the exchange a default route": () => ({ lines: { pe1: unicast(neighbor(IX, "default-originate")) } }),
  "redistribute connected routes with the customers' community": () => ({
    lines: {
      pe2: text(
        block("route-map CONNECTED permit 10", "set community 64500:100"),
        unicast("redistribute connected route-map CONNECTED"),
      ),
    },
  }),
  "overwrite the customers' community": (choose) => ({
    lines: { pe2: block("route-map CUSTOMER-IN permit 10", `set community 64500:${choose(110, 120)}`) },
  }),
  "stop sending communities to the reflector's clients": () => ({
    lines: { rr: unicast("no neighbor CLIENTS send-community") },
  }),
  "stop reflecting routes": () => ({ lines: { rr: unicast("no neighbor CLIENTS route-reflector-client") } }),
  "drop next-hop-self": () => ({ lines: { pe1: unicast(`no neighbor ${LOOPBACK.rr} next-hop-self`) } }),
  "take a loopback out of IS-IS": (choose) => ({
    lines: { [choose("pe1", "pe2", "rr")]: block("interface lo", "no ip router isis CORE") },
  }),
  "set an IS-IS password on one end": (choose) => ({
    lines: { rr: port(choose("pe1", "pe2"), "isis password md5 lab-only") },
  }),
  "change the IS-IS network type on one end": (choose) => ({
    lines: { [choose("pe1", "pe2")]: port("rr", "no isis network point-to-point") },
  }),
  "set a BGP password on one end": (choose) => ({
    lines: { [choose("pe1", "pe2")]: bgp(neighbor(LOOPBACK.rr, "password lab-only")) },
  }),
  "mistype the customer's AS": () => ({ lines: { pe2: bgp(neighbor(CUSTOMER, "remote-as 64501")) } }),
  "set a prefix limit below the table": () => ({
    lines: { pe1: unicast(neighbor(TRANSIT.pe1, "maximum-prefix 1")) },
  }),
  "overwrite an entry of the customer's prefix list": (choose) => ({
    lines: { pe2: `ip prefix-list CUSTOMER seq ${choose(10, 20)} permit 192.0.2.192/27` },
    gains: ["192.0.2.192/27"],
  }),
  "mistype the next hop of a static route": () => ({
    lines: { pe2: text(`no ip route ${SHOP} 203.0.113.22`, `ip route ${SHOP} 203.0.113.14`) },
  }),
  "bind a route map that does not exist": () => ({
    lines: { pe1: unicast(neighbor(IX, "route-map IX-INN in")) },
  }),
};

const maintenance: Kinds = {
  "remove a departing customer": () => ({
    lines: { pe2: bgp(`no neighbor ${CUSTOMER}`) },
    options: `--expect-loss ${CUSTOMER}`,
    loses: CUSTOMER_FACTS,
  }),
  "remove a static customer": () => ({
    lines: { pe2: text(`no ip route ${SHOP} 203.0.113.22`, port("shop", "shutdown")) },
    options: `--expect-loss ${SHOP} --expect-loss to-shop`,
    loses: [SHOP, "192.0.2.129"],
  }),
  "remove a peer that is down": () => ({ lines: { pe2: bgp(`no neighbor ${FORMER_CUSTOMER}`) } }),
  "accept a new prefix from the customer": () => ({
    lines: { pe2: "ip prefix-list CUSTOMER seq 30 permit 192.0.2.192/27" },
    gains: ["192.0.2.192/27"],
  }),
  "route a new prefix to the shop": (choose) => {
    const prefix = choose("192.0.2.144/28", "192.0.2.160/28");
    return { lines: { pe2: `ip route ${prefix} 203.0.113.22` }, gains: [prefix] };
  },
  "bring up the customer's second link": () => ({
    lines: {
      pe1: text(
        port("customer", "ip address 203.0.113.17/30"),
        CUSTOMER_POLICY,
        externalPeer("203.0.113.18", 64510, "customer", "CUSTOMER-IN", "FULL-TABLE"),
      ),
    },
    options: "--expect-gain 203.0.113.18",
    gains: ["203.0.113.17"],
  }),
  "drain an edge": (choose) => ({ lines: { [choose("pe1", "pe2")]: bgp("bgp graceful-shutdown") } }),
  "set the overload bit": (choose) => ({ lines: { [choose("rr", "pe1")]: isis("set-overload-bit") } }),
  "shut down a redundant link": (choose) => {
    const [near, far] = choose(["pe1", "pe2"], ["rr", "pe1"], ["pe2", "rr"]);
    return {
      lines: { [near]: port(far, "shutdown") },
      loses: [`${near} neighbor to-${far}`, `${far} neighbor to-${near}`],
    };
  },
  "shut down one of two transit sessions": (choose) => {
    const name = choose("pe1", "pe2");
    return { lines: { [name]: bgp(neighbor(TRANSIT[name], "shutdown")) }, loses: [TRANSIT[name], TO_TRANSIT[name]] };
  },
  "renumber both ends of a link": () => ({
    lines: {
      pe1: port("pe2", "no ip address 10.0.0.9/30", "ip address 10.0.1.0/31"),
      pe2: port("pe1", "no ip address 10.0.0.10/30", "ip address 10.0.1.1/31"),
    },
  }),
  "set an IS-IS password on both ends": (choose) => {
    const name = choose("pe1", "pe2");
    const line = "isis password md5 lab-only";
    return { lines: { rr: port(name, line), [name]: port("rr", line) } };
  },
  "set a BGP password on both ends": (choose) => {
    const name = choose("pe1", "pe2");
    const password = (peer: string): string => bgp(neighbor(LOOPBACK[peer], "password lab-only"));
    return { lines: { rr: password(name), [name]: password("rr") } };
  },
  "raise the metric of a link": (choose) => {
    const line = `isis metric ${choose(100, 1000)}`;
    return { lines: { pe1: port("pe2", line), pe2: port("pe1", line) } };
  },
  "prepend the AS path": (choose) => ({
    lines: {
      [choose("pe1", "pe2")]: text(
        ...[10, 20].map((entry) => block(`route-map EXPORT permit ${entry}`, "set as-path prepend 64500 64500")),
      ),
    },
  }),
  "prefer one transit link": (choose) => ({
    lines: { [choose("pe1", "pe2")]: block("route-map TRANSIT-IN permit 20", "set local-preference 120") },
  }),
  "add a community to the customer's routes": (choose) => ({
    lines: { pe2: block("route-map CUSTOMER-IN permit 10", `set community 64500:100 64500:${choose(110, 120)}`) },
  }),
  "extend the list of bogons": (choose) => ({
    lines: onEdges(`ip prefix-list BOGONS seq 20 permit ${choose("192.168.0.0/16", "172.16.0.0/12")} le 32`),
  }),
  "set a generous prefix limit": (choose) => ({
    lines: { pe2: unicast(neighbor(CUSTOMER, `maximum-prefix ${choose(20, 100)}`)) },
  }),
  "discard traffic to an attacked address": (choose) => {
    const address = `192.0.2.${choose(70, 77, 101)}/32`;
    return { lines: onEdges(`ip route ${address} blackhole`), options: `--expect-loss ${address}` };
  },
  "rename an import policy": () => ({
    lines: {
      pe1: text(
        block("route-map PEER-IN permit 10", "set community 64500:200", "set local-preference 150"),
        unicast(neighbor(IX, "route-map PEER-IN in")),
        "no route-map IX-IN",
      ),
    },
  }),
  "add a client to the reflector before it is installed": (choose) => ({
    lines: { rr: bgp(neighbor(`10.255.0.${choose(4, 5)}`, "peer-group CLIENTS")) },
  }),
};

const REACHED_FROM_OUTSIDE = ["192.0.2.10", "192.0.2.65", "192.0.2.97", "192.0.2.129"];

export const provider: Design = {
  name: "provider",
  managed: ["rr", "pe1", "pe2"],
  external: ["transit", "ix", "customer"],
  igp: "isisd",
  hosts: {
    server: { router: "rr", address: "192.0.2.10/27", gateway: "192.0.2.1" },
    shop: { router: "pe2", address: "203.0.113.22/30", gateway: "203.0.113.21", serves: ["192.0.2.129/28"] },
    desk: { router: "pe2", address: "10.9.0.10/24", gateway: "10.9.0.1" },
  },
  links: ["rr pe1", "rr pe2", "pe1 pe2", "pe1 transit", "pe2 transit", "pe1 ix", "pe2 customer", "pe1 customer"],
  configurations: () => Promise.resolve(CONFIGURATIONS),
  pings: [
    ["transit", "198.51.100.1", REACHED_FROM_OUTSIDE],
    ["ix", "198.51.100.129", REACHED_FROM_OUTSIDE],
    ["server", "192.0.2.10", ["192.0.2.65", "192.0.2.129"]],
  ],
  harmShowsWithinSeconds: 12,
  slips,
  maintenance,
};
