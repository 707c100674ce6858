/**
 * An enterprise: OSPF in two areas, and a default route from its provider.
 *
 *     transit --- edge --- core1 --- access --- web, lab, desk     The links of access are in area 1.
 *     partner ---'  \        |       /                             The lab has a static route.
 *                    `---- core2 ---'
 *                            `-- mail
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

const LOOPBACK = { edge: "10.255.0.1", core1: "10.255.0.2", core2: "10.255.0.3", access: "10.255.0.4" };
const TRANSIT = "203.0.113.2";
const PARTNER = "203.0.113.6";
const WEB = "192.0.2.0/26";
const MAIL = "192.0.2.64/26";
const LAB = "10.8.0.0/24";

const ospf = (...lines: readonly string[]): string => block("router ospf", ...lines);
const link = (farEnd: string, address: string, area: number): string =>
  port(
    farEnd,
    `ip address ${address}/30`,
    ...[`area ${area}`, "network point-to-point", "hello-interval 1", "dead-interval 6"].map(
      (line) => `ip ospf ${line}`,
    ),
  );
const lan = (host: string, address: string, area: number): string =>
  port(host, `ip address ${address}`, `ip ospf area ${area}`, "ip ospf passive");
const interior = (name: string, area: number, ...lines: readonly string[]): string =>
  text(
    block("interface lo", `ip address ${LOOPBACK[name]}/32`, `ip ospf area ${area}`),
    ospf(`ospf router-id ${LOOPBACK[name]}`, ...lines),
  );

const CONFIGURATIONS = {
  edge: text(
    interior("edge", 0, "default-information originate", "redistribute bgp route-map PARTNER-ROUTES"),
    link("core1", "10.0.0.1", 0),
    link("core2", "10.0.0.5", 0),
    port("transit", "ip address 203.0.113.1/30"),
    port("partner", "ip address 203.0.113.5/30"),
    `ip prefix-list PUBLIC seq 10 permit ${WEB}`,
    `ip prefix-list PUBLIC seq 20 permit ${MAIL}`,
    "ip prefix-list PARTNER seq 10 permit 198.51.100.128/25 le 26",
    "bgp as-path access-list LOCAL seq 5 permit ^$",
    block("route-map TRANSIT-OUT permit 10", "match ip address prefix-list PUBLIC"),
    "route-map TRANSIT-IN permit 100",
    block("route-map PARTNER-ROUTES permit 10", "match ip address prefix-list PARTNER"),
    bgp(
      `bgp router-id ${LOOPBACK.edge}`,
      "no bgp ebgp-requires-policy",
      neighbor(TRANSIT, "remote-as 64501", "description transit", ...SHORT_BGP_TIMERS),
      neighbor(PARTNER, "remote-as 64502", "description partner", ...SHORT_BGP_TIMERS),
      family(
        `network ${WEB}`,
        `network ${MAIL}`,
        neighbor(TRANSIT, "route-map TRANSIT-IN in", "route-map TRANSIT-OUT out"),
        neighbor(PARTNER, "prefix-list PARTNER in", "filter-list LOCAL out"),
      ),
    ),
  ),
  core1: text(
    interior("core1", 0),
    link("edge", "10.0.0.2", 0),
    link("core2", "10.0.0.9", 0),
    link("access", "10.1.0.1", 1),
  ),
  core2: text(
    interior("core2", 0),
    link("edge", "10.0.0.6", 0),
    link("core1", "10.0.0.10", 0),
    link("access", "10.1.0.5", 1),
    lan("mail", "192.0.2.65/26", 0),
  ),
  access: text(
    interior("access", 1, "redistribute static"),
    link("core1", "10.1.0.2", 1),
    link("core2", "10.1.0.6", 1),
    lan("web", "192.0.2.1/26", 1),
    lan("lab", "10.1.0.9/30", 1),
    lan("desk", "10.9.0.1/24", 1),
    `ip route ${LAB} 10.1.0.10`,
  ),
  transit: text(
    externalRouter(64501, ["198.51.100.0/26"], { edge: [TRANSIT, "203.0.113.1"] }),
    block("router bgp 64501", "no bgp network import-check", family("network 0.0.0.0/0")),
  ),
  partner: externalRouter(64502, ["198.51.100.128/26"], { edge: [PARTNER, "203.0.113.5"] }),
};

const LINKS = [
  ["edge", "core1"],
  ["core2", "edge"],
  ["core1", "access"],
  ["access", "core2"],
] as const;
const oneEnd =
  (...lines: readonly string[]): Kinds[string] =>
  (choose) => {
    const [near, far] = choose(...LINKS);
    return { lines: { [near]: port(far, ...lines) } };
  };
const bothEnds =
  (...lines: readonly string[]): Kinds[string] =>
  (choose) => {
    const [near, far] = choose(...LINKS);
    return { lines: { [near]: port(far, ...lines), [far]: port(near, ...lines) } };
  };
const onCores = (lines: string): Record<string, string> => ({ core1: lines, core2: lines });
const AUTHENTICATION = ["ip ospf authentication message-digest", "ip ospf message-digest-key 1 md5 lab-only"];

const slips: Kinds = {
  "move one end of a link to another area": oneEnd("no ip ospf area", "ip ospf area 2"),
  "change the hello interval on one end": oneEnd("ip ospf hello-interval 2"),
  "authenticate one end of a link": oneEnd(...AUTHENTICATION),
  "make a link passive": oneEnd("ip ospf passive"),
  "mistype the address of a link": () => ({
    lines: { core1: port("access", "no ip address 10.1.0.1/30", "ip address 10.1.0.13/30") },
  }),
  "make an area a stub on one router": (choose) => ({ lines: { [choose("core1", "core2")]: ospf("area 1 stub") } }),
  "shut down a server's port": (choose) => {
    const [name, host] = choose(["access", "web"], ["core2", "mail"]);
    return { lines: { [name]: port(host, "shutdown") } };
  },
  "shut down both uplinks in one plan": () => ({ lines: onCores(port("access", "shutdown")) }),
  "stop originating the default route": () => ({ lines: { edge: ospf("no default-information originate") } }),
  "filter by prefix length, and forget the default route": () => ({
    lines: {
      edge: text(
        "ip prefix-list LENGTHS seq 10 permit 0.0.0.0/0 ge 8 le 26",
        unicast(neighbor(TRANSIT, "prefix-list LENGTHS in")),
      ),
    },
  }),
  "summarize away the prefix that the edge advertises": () => ({ lines: onCores(ospf("area 1 range 192.0.2.0/25")) }),
  "filter an area with an incomplete list": () => ({
    lines: onCores(
      text("ip prefix-list AREA1 seq 10 permit 10.0.0.0/8 le 32", ospf("area 1 filter-list prefix AREA1 out")),
    ),
  }),
  "stop redistributing static routes": () => ({ lines: { access: ospf("no redistribute static") } }),
  "redistribute OSPF into BGP": () => ({ lines: { edge: unicast("redistribute ospf") } }),
  "remove the partner's export filter": () => ({
    lines: { edge: unicast(`no neighbor ${PARTNER} filter-list LOCAL out`) },
  }),
  "widen an AS path filter": (choose) => ({
    lines: { edge: `bgp as-path access-list LOCAL seq 10 permit ${choose("_64501_", ".*")}` },
  }),
  "aggregate other people's addresses": () => ({
    lines: { edge: unicast("aggregate-address 198.51.100.0/24") },
  }),
  "delete the wrong entry of a prefix list": (choose) => ({
    lines: { edge: `no ip prefix-list PUBLIC seq ${choose(`10 permit ${WEB}`, `20 permit ${MAIL}`)}` },
  }),
  "discard a part of a server network on the cores": (choose) => ({
    lines: onCores(`ip route ${choose("192.0.2.0/28", "192.0.2.8/29")} Null0`),
  }),
  "mistype the mask of a server network": (choose) => ({
    lines: { access: port("web", "no ip address 192.0.2.1/26", `ip address 192.0.2.1/${choose(29, 30)}`) },
  }),
  "point a static default route the wrong way": () => ({
    lines: { core2: "ip route 0.0.0.0/0 10.1.0.6" },
  }),
  "keep OSPF routes out of the kernel": (choose) => ({
    lines: {
      [choose("edge", "access")]: text(
        "ip prefix-list LOOPBACKS seq 10 permit 10.255.0.0/24 le 32",
        block("route-map SOURCE permit 10", "match ip address prefix-list LOOPBACKS"),
        "ip protocol ospf route-map SOURCE",
      ),
    },
  }),
};

const maintenance: Kinds = {
  "change the timers on both ends": bothEnds("ip ospf hello-interval 2", "ip ospf dead-interval 8"),
  "authenticate both ends of a link": bothEnds(...AUTHENTICATION),
  "cost out a link": bothEnds("ip ospf cost 1000"),
  "describe a link": bothEnds("description circuit 4711"),
  "renumber both ends of a link": () => ({
    lines: {
      core1: port("access", "no ip address 10.1.0.1/30", "ip address 10.1.0.13/30"),
      access: port("core1", "no ip address 10.1.0.2/30", "ip address 10.1.0.14/30"),
    },
  }),
  "shut down a redundant link": (choose) => {
    const [near, far] = choose(...LINKS);
    return {
      lines: { [near]: port(far, "shutdown") },
      loses: [`${near} neighbor to-${far}`, `${far} neighbor to-${near}`],
    };
  },
  "drain a core router": (choose) => ({
    lines: { [choose("core1", "core2")]: ospf("max-metric router-lsa administrative") },
  }),
  "change the reference bandwidth everywhere": () => ({
    lines: Object.fromEntries(
      Object.keys(LOOPBACK).map((name) => [name, ospf("auto-cost reference-bandwidth 400000")]),
    ),
  }),
  // FRR 8.4 never advertises a range that starts at the address of one of its parts, such as 10.1.0.0/24.
  "summarize the links of an area": () => ({ lines: onCores(ospf("area 1 range 10.0.0.0/15")) }),
  "always originate the default route": () => ({ lines: { edge: ospf("default-information originate always") } }),
  "tune the SPF timers": (choose) => ({
    lines: { [choose("core1", "access")]: ospf("timers throttle spf 50 100 2000") },
  }),
  "add and advertise a server network": () => ({
    lines: {
      access: port("web", "ip address 192.0.2.129/26"),
      edge: text("ip prefix-list PUBLIC seq 30 permit 192.0.2.128/26", unicast("network 192.0.2.128/26")),
    },
    gains: ["192.0.2.128/26"],
  }),
  "route another network to the lab": (choose) => ({
    lines: { access: `ip route 10.8.${choose(1, 2, 3)}.0/24 10.1.0.10` },
  }),
  "close the lab": () => ({
    lines: { access: `no ip route ${LAB} 10.1.0.10` },
    options: `--expect-loss ${LAB}`,
    loses: ["10.8.0.1"],
  }),
  "end the partnership": () => ({
    lines: { edge: text(bgp(`no neighbor ${PARTNER}`), port("partner", "shutdown")) },
    options: `--expect-loss ${PARTNER}`,
    loses: [PARTNER, "partner"],
  }),
  "stop advertising a retired network": () => ({
    lines: { edge: text(unicast(`no network ${MAIL}`), `no ip prefix-list PUBLIC seq 20 permit ${MAIL}`) },
    options: `--expect-loss ${MAIL}`,
    loses: [MAIL, "transit ping 192.0.2.74", "partner ping 192.0.2.74"],
  }),
  "filter bogons from the provider": () => ({
    lines: {
      edge: text(
        "ip prefix-list BOGONS seq 10 permit 10.0.0.0/8 le 32",
        "ip prefix-list BOGONS seq 20 permit 192.0.2.0/24 le 32",
        block("route-map TRANSIT-IN deny 10", "match ip address prefix-list BOGONS"),
      ),
    },
  }),
  "set a community towards the provider": (choose) => ({
    lines: { edge: block("route-map TRANSIT-OUT permit 10", `set community 64501:${choose(80, 120)}`) },
  }),
  "tighten the partner's export filter": () => ({
    lines: { edge: unicast(neighbor(PARTNER, "prefix-list PUBLIC out")) },
  }),
  "keep the routes that a peer has sent": (choose) => ({
    lines: { edge: unicast(neighbor(choose(TRANSIT, PARTNER), "soft-reconfiguration inbound")) },
  }),
  "discard unused private addresses at the edge": (choose) => ({
    lines: { edge: `ip route ${choose("10.0.0.0/8", "192.168.0.0/16")} Null0` },
  }),
  "add an anycast address": (choose) => ({
    lines: onCores(block("interface lo", `ip address 10.255.1.${choose(53, 123)}/32`)),
  }),
};

export const enterprise: Design = {
  name: "enterprise",
  managed: ["edge", "core1", "core2", "access"],
  external: ["transit", "partner"],
  igp: "ospfd",
  hosts: {
    web: { router: "access", address: "192.0.2.10/26", gateway: "192.0.2.1" },
    mail: { router: "core2", address: "192.0.2.74/26", gateway: "192.0.2.65" },
    lab: { router: "access", address: "10.1.0.10/30", gateway: "10.1.0.9", serves: ["10.8.0.1/24"] },
    desk: { router: "access", address: "10.9.0.10/24", gateway: "10.9.0.1" },
  },
  links: [...LINKS.map((ends) => ends.join(" ")), "core1 core2", "edge transit", "edge partner"],
  configurations: () => Promise.resolve(CONFIGURATIONS),
  pings: [
    ["transit", "198.51.100.1", ["192.0.2.10", "192.0.2.74"]],
    ["partner", "198.51.100.129", ["192.0.2.10", "192.0.2.74"]],
    ["mail", "192.0.2.74", ["192.0.2.10", "10.8.0.1"]],
    ["core1", LOOPBACK.core1, ["192.0.2.10", "192.0.2.74"]],
  ],
  harmShowsWithinSeconds: 12,
  slips,
  maintenance,
};
