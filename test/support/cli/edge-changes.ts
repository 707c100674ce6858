/** Seeded changes to the edges of `edge-network.ts`. About half are mistakes, but only the routers say which do harm. */
import * as fc from "fast-check";
import { CUSTOMERS, OURS, PEERS, PRIVATE, THEIRS, UNICAST } from "./edge-network.ts";

const block = (header, ...lines) => [header, ...lines.map((line) => line.replaceAll(/^/gmu, " "))].join("\n");
const bgp = (...lines) => block("router bgp 64500", ...lines);
const unicast = (...lines) => bgp(block(UNICAST, ...lines));
const deny = (prefix) => `ip prefix-list OURS seq 2 deny ${prefix}`;
const ALLOW_PRIVATE = `ip prefix-list OURS seq 3 permit ${PRIVATE}\n${unicast(`network ${PRIVATE}`)}`;
const dropIn = (prefix) =>
  `ip prefix-list DROP seq 10 permit ${prefix}\n${block("route-map IN deny 10", "match ip address prefix-list DROP")}`;

const MISTAKES = {
  "filter one of our prefixes": ({ ours }) => deny(ours),
  "swap one of our prefixes": ({ ours }) => `${deny(ours)}\n${ALLOW_PRIVATE}`,
  "filter the customer's prefix": () => deny(CUSTOMERS),
  "delete a network line": ({ ours }) => unicast(`no network ${ours}`),
  "bind the wrong route map": ({ isp }) => unicast(`neighbor ${isp} route-map TYPO out`),
  "remove a spare peer and bind the wrong route map": ({ isp, spare }) =>
    bgp(`no neighbor ${spare}`, block(UNICAST, `neighbor ${isp} route-map TYPO out`)),
  "refuse the routes of the customer or partner": ({ customer, partner }) =>
    unicast(`neighbor ${customer ?? partner} route-map TYPO in`),
  "send the partner nothing": ({ partner }) => unicast(`neighbor ${partner} route-map TYPO out`),
  "keep the next hop for the partner": ({ partner }) => unicast(`no neighbor ${partner} next-hop-self`),
  "mistype the upstream's AS": ({ isp }) => bgp(`neighbor ${isp} remote-as 64511`),
  "shut down the upstream": ({ isp }) => bgp(`neighbor ${isp} shutdown`),
  "make the core link passive": () => block("interface to-core", "ip ospf passive"),
  "change the hello interval on one end": () => block("interface to-core", "ip ospf hello-interval 2"),
  "take the loopback out of OSPF": () => block("interface lo", "no ip ospf area 0"),
};

const ROUTINE = {
  "lower the local preference": () => block("route-map IN permit 20", "set local-preference 90"),
  "raise the local preference": () => block("route-map IN permit 20", "set local-preference 200"),
  "prepend the AS path": () => block("route-map OUT permit 10", "set as-path prepend 64500 64500"),
  "set a metric": ({ number }) => block("route-map OUT permit 10", `set metric ${number}`),
  "set a community": ({ number }) => block("route-map OUT permit 10", `set community 64500:${number}`),
  "take one prefix from the partner": ({ theirs }) => dropIn(theirs),
  "advertise another prefix": () => ALLOW_PRIVATE,
  "drain the router": () => bgp("bgp graceful-shutdown"),
  "prefer the partner": ({ partner, number }) => unicast(`neighbor ${partner} weight ${number}`),
  "remove a spare peer": ({ spare }) => bgp(`no neighbor ${spare}`),
  "add a peer": () => bgp("neighbor 203.0.113.251 remote-as 64504"),
  "raise an OSPF cost": ({ number }) => block("interface to-core", `ip ospf cost ${100 * number}`),
  "redistribute the links": () => block("router ospf", "redistribute connected"),
};

/** Mistakes and routine changes alternate, and each kind is taken before one is repeated. */
export async function edgeChanges(seed: number, count: number) {
  const choices = fc.record({
    edge: fc.constantFrom("e1", "e2"),
    // The pings of the core come from the last prefix.
    ours: fc.constantFrom(...OURS.slice(0, -1)),
    theirs: fc.constantFrom(...THEIRS),
    number: fc.integer({ min: 1, max: 500 }),
  });
  return (await fc.sample(choices, { seed, numRuns: count })).map((choice, at) => {
    const kinds = Object.entries(at % 2 === 0 ? MISTAKES : ROUTINE);
    const [name, textOf] = kinds[(seed + Math.floor(at / 2)) % kinds.length];
    return { name, edge: choice.edge, text: `${textOf({ ...choice, ...PEERS[choice.edge] })}\n` };
  });
}
