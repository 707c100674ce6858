/** Edits for the network of `provider.ts`, written from the manual alone. */
import { type Batch, bgp, block, family, neighbor, unicast } from "./design.ts";
import { provider } from "./provider.ts";

const TRANSIT_OF_PE1 = "203.0.113.2";
const IX = "203.0.113.10";
const CUSTOMER = "203.0.113.14";
const RETURNED_PREFIX = "192.0.2.96/27";

const isis = (line: string): string => block("router isis CORE", line);

export const providerTickets: Batch = {
  design: provider,
  slips: {
    "bind an import policy in the outbound direction": () => ({
      lines: { pe1: unicast(neighbor(IX, "route-map IX-IN out")) },
    }),
    "put one router into the wrong IS-IS level": () => ({ lines: { pe2: isis("is-type level-1") } }),
    "turn on TTL security before the customer does": () => ({
      lines: { pe2: bgp(neighbor(CUSTOMER, "ttl-security hops 1")) },
    }),
    "advertise only an aggregate that the export policy denies": () => ({
      lines: { pe1: unicast("aggregate-address 192.0.2.0/24 summary-only") },
    }),
  },
  maintenance: {
    "move a transit session into a peer group": () => ({
      lines: {
        pe1: bgp(
          neighbor("UPSTREAMS", "peer-group"),
          family(neighbor("UPSTREAMS", "route-map TRANSIT-IN in", "route-map EXPORT out")),
          neighbor(TRANSIT_OF_PE1, "peer-group UPSTREAMS"),
        ),
      },
    }),
    "send the customer the default route that it has ordered": () => ({
      lines: { pe2: unicast(neighbor(CUSTOMER, "default-originate")) },
      options: `--expect-gain ${CUSTOMER}`,
      gains: ["customer path 0.0.0.0/0"],
    }),
    "authenticate the LSPs of all routers": () => ({
      lines: Object.fromEntries(provider.managed.map((name) => [name, isis("domain-password md5 lab-only")])),
    }),
    "stop accepting a prefix that the customer has returned": () => ({
      lines: { pe2: `no ip prefix-list CUSTOMER seq 20 permit ${RETURNED_PREFIX}` },
      options: `--expect-loss ${RETURNED_PREFIX}`,
      loses: [RETURNED_PREFIX, "192.0.2.97"],
    }),
  },
};
