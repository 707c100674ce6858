/** Edits for the network of `backbone.ts`, written from the manual alone. */
import { backbone } from "./backbone.ts";
import { type Batch, bgp, family, neighbor, text, unicast } from "./design.ts";

const LOOPBACK = { west: "10.0.0.2", east: "10.0.0.3" };
const IX = "203.0.113.6";
const CUSTOMER = "203.0.113.10";

const internalPeer = (name: keyof typeof LOOPBACK): string =>
  bgp(
    neighbor(LOOPBACK[name], "remote-as 64500", `description ${name}`, "update-source lo"),
    family(neighbor(LOOPBACK[name], "activate", "next-hop-self")),
  );

export const backboneTickets: Batch = {
  design: backbone,
  slips: {
    "present a new AS number before the peer expects it": () => ({
      lines: { east: bgp(neighbor(IX, "local-as 64499 no-prepend replace-as")) },
    }),
    "copy another customer's AS path filter": () => ({
      lines: {
        east: text(
          "bgp as-path access-list CUSTOMER-AS seq 5 permit ^64511(_64511)*$",
          unicast(neighbor(CUSTOMER, "filter-list CUSTOMER-AS in")),
        ),
      },
    }),
  },
  maintenance: {
    "add a direct session between the edges": () => ({
      lines: { west: internalPeer("east"), east: internalPeer("west") },
      gains: [`west session ${LOOPBACK.east}`, `east session ${LOOPBACK.west}`],
    }),
    "shorten the BGP timers of the customer": () => ({ lines: { east: bgp(neighbor(CUSTOMER, "timers 10 30")) } }),
  },
};
