/** New advertisements: which a plan lists, which it must state, and which fail its check. */
import { describe, expect, test } from "vitest";
import { exposures, listedGains, newAggregates } from "../../../../analysis/health/change-gains.ts";
import { removedServices } from "../../../../analysis/health/removed-services.ts";
import { unstatedLeaks } from "../../../../plan/filters/unstated-leaks.ts";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { gainHint } from "../../../../plan/state/except-hint.ts";
import { foreignAggregates, predictLeaks } from "../../../../plan/state/predict-leaks.ts";
import { StateRead } from "../../../../plan/state/state-read.ts";
import { stateFailures } from "../../../../plan/state/state-text.ts";
import { stateRow } from "../../../../plan/state/tables.ts";

const [OURS, THEIRS, NEW] = ["192.0.2.0/24", "198.51.100.0/25", "198.51.100.128/25"];
const [ISP, EXCHANGE, CUSTOMER] = ["203.0.113.2", "203.0.113.6", "203.0.113.10"];

function peerTable(name, peers) {
  const rows = Object.entries(peers).map(([peer, all]) =>
    stateRow(name, { name: peer, detail: "ipv4 unicast", value: all.length }),
  );
  return { name, rows, lists: rows.map(({ key, of }) => ({ key, groups: [{ prefixes: peers[of] }] })) };
}

/** It sends these prefixes to the ISP. */
function router(sent, supplied = {}) {
  const received = { [ISP]: [], [EXCHANGE]: [THEIRS], [CUSTOMER]: [], ...supplied };
  const groups = [{ protocol: "bgp", prefixes: [OURS, ...new Set(Object.values(received).flat())] }];
  return [
    { name: "bgp", rows: Object.keys(received).map((key) => ({ key, value: "established" })) },
    peerTable("bgp-received", received),
    peerTable("bgp-sent", { [ISP]: sent }),
    { name: "routes", rows: [{ key: "ebgp (ipv4)", value: 2 }], lists: [{ key: "all sources (ipv4)", groups }] },
  ];
}

function compared(before, after, { stated = [], managed = [], ...fields } = {}) {
  const reach = { ports: [], cuts: [], filters: [], severs: [], ...fields };
  return compareTables(before, after, { gains: { reach, stated, managed } });
}

describe("after the write", () => {
  const leaks = (after, terms) => stateFailures(compared(router([OURS]), after, terms));
  const leaking = router([OURS, THEIRS]);

  test("another peer's prefix is a leak, and the outcome says how to allow it", () => {
    expect(leaks(leaking)).toEqual([`new advertisement of ${THEIRS} to ${ISP}`]);
    expect(gainHint(compared(router([OURS]), leaking)).join()).toContain(`--expect-gain: ${THEIRS}`);
  });

  test.for([{ stated: [THEIRS] }, { stated: [ISP] }, { announces: [THEIRS] }, { opens: [ISP] }, { managed: [ISP] }])(
    "it is none with %j",
    (terms) => expect(leaks(leaking, terms)).toEqual([]),
  );

  test("a prefix that a peer has begun to supply is none, unless the change filters that peer and it had a route", () => {
    expect(leaks(router([OURS, NEW], { [CUSTOMER]: [NEW] }), { filters: [CUSTOMER] })).toEqual([]);
    const preferred = router([OURS, THEIRS], { [CUSTOMER]: [THEIRS] });
    expect([leaks(preferred), leaks(preferred, { filters: [CUSTOMER] }).length]).toEqual([[], 1]);
  });

  test("a default route is one even over an opened filter", () => {
    expect(leaks(router([OURS, "0.0.0.0/0"]), { opens: [ISP] })).toHaveLength(1);
  });

  test.for([
    [4, 11, 1],
    [4, 8, 0],
    [100, 150, 0],
  ])("a count that rises from %i to %i gives %i", ([before, after, count]) => {
    const counting = (length) => router(Array.from({ length })).map(({ name, rows }) => ({ name, rows }));
    expect(stateFailures(compared(counting(before), counting(after)))).toHaveLength(count);
  });
});

describe("before the write", () => {
  const opening = (permits, fields) => ({
    verdict: "changed",
    mayOpen: true,
    sessions: [{ peer: ISP, family: "ipv4", direction: "out" }],
    fateOf: ({ prefix }) => (permits(prefix) ? "permitted" : "same"),
    fatesOfPrefix: (prefix) => new Set([permits(prefix) ? "permitted" : "same"]),
    ...fields,
  });
  const read = new StateRead(router([OURS]));
  const problems = (found, { managed = [], open, expectGain } = {}) =>
    unstatedLeaks({ name: "e1", ...found, managed, open }, expectGain).map(({ problem }) => problem);
  const refused = (exposed, options) => problems({ leaks: predictLeaks(read, exposed) }, options);
  const wide = opening(() => true);

  test("a bounded filter is listed, but not one that passes everything or is not understood", () => {
    const opens = (change) => listedGains([], [change]).opens;
    expect(opens(opening((prefix) => prefix === NEW))).toEqual([ISP]);
    expect([opens(wide), opens(opening(() => false, { verdict: "unknown" }))]).toEqual([undefined, undefined]);
  });

  test.for([
    "network 192.0.2.0/24",
    "network 192.0.2.0 mask 255.255.255.0",
    "aggregate-address 192.0.2.0 255.255.255.0 summary-only",
  ])("%s names its prefix", (line) =>
    expect(listedGains([{ words: `router bgp 64500 > ${line}` }], []).announces).toEqual([OURS]),
  );

  test("all routes to an external peer are refused until the request states that peer", () => {
    const exposed = exposures([], [wide]);
    expect(refused(exposed)).toEqual([`e1 would advertise all routes to the external peer ${ISP}`]);
    expect([refused(exposed, { expectGain: [ISP] }), refused(exposed, { managed: [ISP] })]).toEqual([[], []]);
  });

  test("an aggregate of only an unmanaged peer's routes is refused until the request states it", () => {
    const aggregating = (prefix) => {
      const line = { words: `router bgp 64500 > aggregate-address ${prefix}`, written: {} };
      return { aggregates: foreignAggregates(read, newAggregates([line])) };
    };
    const foreign = aggregating("198.51.100.0/24");
    expect(problems(foreign)).toEqual([
      `e1 would originate 198.51.100.0/24, although its routes all come from ${EXCHANGE}`,
    ]);
    expect(problems(foreign, { expectGain: ["198.51.100.0/24"] })).toEqual([]);
    expect(problems(foreign, { managed: [EXCHANGE] })).toEqual([]);
    expect(problems(aggregating("192.0.0.0/5"))).toEqual([]);
    expect(problems(aggregating("10.0.0.0/8"))).toEqual([]);
  });

  test("a filter that only a community bounds is refused, but not on a new peer", () => {
    const byCommunity = (isNew) => exposures([], [{ ...wide, isNew, fateOf: () => "same" }]);
    expect([refused(byCommunity(false)).length, byCommunity(true)]).toEqual([1, []]);
  });

  test("a default route is refused until the request states it", () => {
    const exposed = exposures([{ words: `router bgp 64500 > neighbor ${ISP} default-originate`, written: {} }], []);
    expect([refused(exposed).length, refused(exposed, { expectGain: ["0.0.0.0/0"] })]).toEqual([1, []]);
  });

  test("a new address family is not refused while no peer supplies such routes", () => {
    expect(refused([{ session: ISP, routes: "all routes", family: "ipv6", isNew: false }])).toEqual([]);
  });

  test("a new peer without a filter is refused if it would get the routes of an unmanaged peer", () => {
    const exposed = [{ session: "203.0.113.14", routes: "all routes", isNew: true }];
    expect([refused(exposed).length, refused(exposed, { managed: [EXCHANGE] })]).toEqual([1, []]);
  });

  test("allRoutes in a document states the routes of a new peer, but not of an existing one", () => {
    const exposed = [{ session: "203.0.113.14", routes: "all routes", isNew: true }, ...exposures([], [wide])];
    expect(refused(exposed, { open: ["203.0.113.14", ISP] })).toEqual([expect.stringContaining(ISP)]);
  });
});

test.for([
  ["vrf definition red", { removesVrfs: ["red"], movesOverlay: true }],
  ["router bgp 64500 vrf red", { removesVrfs: ["red"], movesOverlay: true }],
  ["router bgp 64500 > address-family l2vpn evpn > vni 100", { movesOverlay: true }],
  ["router bgp 64500 > address-family l2vpn evpn > advertise-all-vni", {}],
  ["vrf red", {}],
])("the deletion of %s lists %j", ([words, listed]) => {
  expect(removedServices([{ words, isDeleted: true }])).toEqual(listed);
});
