/** Edits for the network of `enterprise.ts`, written from the manual alone. */
import { type Batch, block, port, text, unicast } from "./design.ts";
import { enterprise } from "./enterprise.ts";

const ALLOCATION = "192.0.2.0/24";
const NEW_NETWORK = "192.0.2.192/26";

const ospf = (line: string): string => block("router ospf", line);
const inArea1 = (line: string): Record<string, string> => ({
  core1: ospf(line),
  core2: ospf(line),
  access: ospf(line),
});

export const enterpriseTickets: Batch = {
  design: enterprise,
  slips: {
    // The mail server's network, on core2.
    "assign a subnet that another site uses": () => ({ lines: { access: port("lab", "ip address 192.0.2.65/26") } }),
    // The second match replaces the first.
    "add a second prefix list to an export entry": () => ({
      lines: {
        edge: text(
          `ip prefix-list PUBLIC-NEW seq 10 permit ${NEW_NETWORK}`,
          block("route-map TRANSIT-OUT permit 10", "match ip address prefix-list PUBLIC-NEW"),
        ),
      },
    }),
    "make a stub of an area that redistributes a static route": () => ({ lines: inArea1("area 1 stub") }),
    "clean up an empty route map that is still in use": () => ({ lines: { edge: "no route-map TRANSIT-IN" } }),
  },
  maintenance: {
    "make an area an NSSA on all its routers": () => ({ lines: inArea1("area 1 nssa") }),
    "add a floating default route": () => ({ lines: { access: "ip route 0.0.0.0/0 10.1.0.1 250" } }),
    "limit redistribution to the lab's networks": () => ({
      lines: {
        access: text(
          "ip prefix-list LAB seq 10 permit 10.8.0.0/16 le 24",
          block("route-map STATIC-TO-OSPF permit 10", "match ip address prefix-list LAB", "set tag 800"),
          ospf("redistribute static route-map STATIC-TO-OSPF"),
        ),
      },
    }),
    "advertise the whole allocation from a discard route": () => ({
      lines: {
        edge: text(
          `ip route ${ALLOCATION} Null0`,
          `ip prefix-list PUBLIC seq 30 permit ${ALLOCATION}`,
          unicast(`network ${ALLOCATION}`),
        ),
      },
      gains: [ALLOCATION],
    }),
  },
};
