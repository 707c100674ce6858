/** The rule for prefixes, from reads of a small router to the failures of a check. */
import { describe, expect, test } from "vitest";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { exceptHint } from "../../../../plan/state/except-hint.ts";
import { exemptDeletions } from "../../../../plan/state/exempt-deletions.ts";
import { withPrefixLists } from "../../../../plan/state/list-prefixes.ts";
import { UNKNOWN_ROUTING, startProblem } from "../../../../plan/state/required-tables.ts";
import { comparisonLines, stateFailures, stateReportLines } from "../../../../plan/state/state-text.ts";
import { isStatement, statedExceptions } from "../../../../plan/state/stated-losses.ts";
import { NO_MODEL, stateRow } from "../../../../plan/state/tables.ts";

const [A, B, C] = ["198.51.100.0/28", "198.51.100.16/28", "198.51.100.32/28"];
const [ISP, CUSTOMER, PARTNER] = ["203.0.113.2", "203.0.113.6", "192.0.2.2"];
const many = (count) => Array.from({ length: count }, (_, at) => `10.${at >> 8}.${at & 255}.0/24`);

/**
 * `peers` gives the prefixes `received` from and `sent` to each established peer, and `igp` those over each port that is up.
 * `more` is a number of further BGP routes, which cannot be listed.
 */
function countsOf({ peers = {}, igp = {}, more = 0, vrf }) {
  const sessions = Object.entries(peers);
  const counts = (name, side) => ({
    name,
    rows: sessions.map(([peer, lists]) =>
      stateRow(name, { name: peer, vrf, detail: "ipv4 unicast", value: lists[side]?.length ?? 0 }),
    ),
  });
  const session = ([name]) => ({
    ...stateRow("bgp", { name, vrf, value: "established" }),
    ...(name === PARTNER && { internal: true }),
  });
  const source = (name, value) => stateRow("routes", { name, vrf, detail: "ipv4", value });
  return [
    { name: "interfaces", rows: ["lo", ...Object.keys(igp)].map((key) => ({ key, value: "up" })) },
    { name: "bgp", rows: sessions.map(session) },
    counts("bgp-received", "received"),
    counts("bgp-sent", "sent"),
    {
      name: "routes",
      rows: [source("ebgp", bgpRoutes(peers).length + more), source("ospf", Object.values(igp).flat().length)],
    },
  ];
}

/** The first peer that has a prefix wins. */
function bgpRoutes(peers) {
  const paths = Object.entries(peers).flatMap(([port, { received = [] }]) =>
    received.map((prefix) => [prefix, { prefix, protocol: "bgp", port }]),
  );
  return [...new Map(paths.reverse()).values()];
}

function read(router, named = [], asked = []) {
  const { peers = {}, igp = {} } = router;
  const ospf = Object.entries(igp).flatMap(([port, all]) => all.map((prefix) => ({ prefix, protocol: "ospf", port })));
  const paths = [...bgpRoutes(peers), ...ospf];
  const answer = (question, value) => Promise.resolve(asked.push(question)).then(() => value);
  const source = {
    routes: () => answer("routes", paths),
    route: (_, prefix) =>
      answer(
        prefix,
        paths.filter((path) => path.prefix === prefix),
      ),
    received: ({ peer }) => answer(`from ${peer}`, peers[peer].received),
    sent: ({ peer }) => answer(`to ${peer}`, [...(peers[peer].sent ?? []), ...(peers[peer].uncounted ?? [])]),
  };
  return withPrefixLists(countsOf(router), { source, named, describe: String });
}

async function failures(before, after, { original, prefixes, ...terms } = {}) {
  const expectations = { ...terms, original: original && (await read(original)) };
  return stateFailures(compareTables(await read(before, prefixes), await read(after, prefixes), expectations));
}

const withoutRoutes = (router) =>
  countsOf(router).map((each) => (each.name === "routes" ? { name: "routes", problem: NO_MODEL } : each));

const NONE = { interfaces: [], sessions: [] };
const takesDown = (down) => ({ expected: { down: { ...NONE, ...down }, up: NONE } });
const sending = (...sent) => ({ peers: { [ISP]: { sent } } });
const receiving = (...received) => ({ peers: { [ISP]: { received } } });
const noRoute = (prefix) => `route to ${prefix} is lost`;
const withdrawn = (prefix) => `advertisement of ${prefix} to ${ISP} is lost`;

describe("listed prefixes", () => {
  test("one of many is missed, also if another takes its place", async () => {
    expect(await failures(sending(A, ...many(99)), sending(...many(99)))).toEqual([withdrawn(A)]);
    expect(await failures(sending(A, B), sending(B, C))).toEqual([withdrawn(A)]);
    expect(await failures(receiving(A, B), receiving(B, C))).toEqual([noRoute(A)]);
    expect(await failures(receiving(A), receiving())).toEqual([noRoute(A)]);
  });

  test("a best path that moves to an internal peer is reported, and is no loss", async () => {
    const before = { peers: { [ISP]: { received: [A, B] }, [PARTNER]: { sent: [A, B] } } };
    const after = { peers: { [PARTNER]: { received: [A, B] }, [ISP]: { received: [A, B] } } };
    const comparison = compareTables(await read(before), await read(after));
    expect(stateFailures(comparison)).toEqual([]);
    expect(comparisonLines("e1", comparison)).toContain("  another path: 2 prefixes");
  });

  test("a prefix need not be advertised to the peer that supplies it", async () => {
    const before = { peers: { [PARTNER]: { received: [A] }, [ISP]: { sent: [A, B] } } };
    expect(await failures(before, { peers: { [PARTNER]: {}, [ISP]: { received: [A] } } })).toEqual([withdrawn(B)]);
  });

  test("a removed session excuses only the prefixes that no other has supplied", async () => {
    const before = {
      peers: { [CUSTOMER]: { received: [A, B] }, [PARTNER]: { received: [B] }, [ISP]: { sent: [A, C] } },
    };
    const after = { peers: { [PARTNER]: {}, [ISP]: {} } };
    for (const terms of [takesDown({ sessions: [CUSTOMER] }), { except: [CUSTOMER] }])
      expect(await failures(before, after, terms)).toEqual([noRoute(B), withdrawn(C)]);
  });

  test("an exception for all sessions excuses none of their prefixes", async () => {
    expect(await failures(receiving(A), {}, { except: ["bgp"] })).toEqual([noRoute(A)]);
  });

  test("an originated default route is missed, although the device does not count it", async () => {
    expect(await failures({ peers: { [ISP]: { uncounted: ["0.0.0.0/0"] } } }, sending())).toEqual([
      withdrawn("0.0.0.0/0"),
    ]);
  });

  test("a check does not start if a named prefix has no route", async () => {
    const problem = async (prefixes) => startProblem(await read(receiving(A)), UNKNOWN_ROUTING, { prefixes });
    expect(await problem([A])).toBeUndefined();
    expect(await problem([A, `${A}@red`])).toContain(`found no route to ${A}@red,`);
  });

  test("an excepted session that stays up excuses no route", async () => {
    expect(await failures(receiving(A), receiving(), { except: [ISP] })).toEqual([noRoute(A)]);
  });

  test("a port that is shut down excuses only the routes that had no other port", async () => {
    const terms = takesDown({ interfaces: ["eth1"] });
    expect(await failures({ igp: { eth1: [A, B], eth2: [B, C] } }, { igp: { eth2: [] } }, terms)).toEqual([
      noRoute(B),
      noRoute(C),
    ]);
  });

  test.each([
    [[A], []],
    [["198.51.100.1/28@red"], []],
    [["198.51.100.*/*"], []],
    [["routes", "bgp-sent"], ["prefixes"]],
    [["routes", "bgp-sent", "bgp-received"], []],
    [["ebgp vrf red (ipv4)"], []],
    [["routes"], ["advertisement", "prefixes"]],
    [["bgp-sent"], ["route"]],
    [
      ["ospf", "198.51.100.*", "0.0.0.0/0", "*/28", `${A}@default`],
      ["route", "advertisement"],
    ],
  ])("except %j leaves the losses %j", async (except, expected) => {
    const router = (received) => ({ vrf: "red", peers: { [CUSTOMER]: { received }, [ISP]: { sent: received } } });
    const lost = await failures(router([A]), router([]), { except });
    expect(lost.map((text) => text.split(" ")[0])).toEqual(expected);
  });

  test("a list that cannot be read makes its table unreadable, unless it only names suppliers", async () => {
    const refuse = () => Promise.reject(new Error("refused"));
    const source = { routes: () => Promise.resolve([]), sent: refuse, received: refuse };
    const counts = countsOf({ peers: { [ISP]: { received: [A], sent: [B] } } });
    const tables = await withPrefixLists(counts, { source, named: [], describe: String });
    expect(tables.filter(({ problem }) => problem).map(({ name }) => name)).toEqual(["bgp-sent"]);
  });

  test("the default check keeps the counts of a list that cannot be read", async () => {
    const refuse = () => Promise.reject(new Error("unknown output"));
    const source = { routes: refuse, sent: refuse, received: refuse };
    const counts = countsOf({ peers: { [ISP]: { received: [A], sent: [B] } } });
    const tables = await withPrefixLists(counts, { source, named: [], describe: String, keepsCounts: () => true });
    expect(tables).toMatchObject(counts);
  });
});

describe("a revert", () => {
  test("may withdraw what the change has added, and nothing that worked both times", async () => {
    expect(await failures(sending(A, B, C), sending(A), { original: sending(A) })).toEqual([]);
    expect(await failures(sending(A, B, C), sending(C), { original: sending(A) })).toEqual([withdrawn(A)]);
  });

  test("must keep a prefix whose old path has failed since", async () => {
    const original = { peers: { [PARTNER]: { received: [A] }, [ISP]: {} } };
    const recent = { peers: { [PARTNER]: {}, [ISP]: { received: [A] } } };
    expect(await failures(recent, { peers: { [PARTNER]: {}, [ISP]: {} } }, { original })).toEqual([noRoute(A)]);
  });

  test("must keep such a prefix even if it deletes the session or static route that supplies it now", async () => {
    const original = { peers: { [PARTNER]: { received: [A] } } };
    const recent = { peers: { [PARTNER]: {}, [ISP]: { received: [A, B] } } };
    for (const terms of [takesDown({ sessions: [ISP] }), { deleted: [A, B] }])
      expect(await failures(recent, { peers: { [PARTNER]: {} } }, { ...terms, original })).toEqual([noRoute(A)]);
  });

  test("need not bring back what was lost before it", async () => {
    expect(await failures(sending(B), sending(B), { original: sending(A, B) })).toEqual([]);
  });

  test("excuses nothing by an original table that was not read", async () => {
    const original = [{ name: "bgp-sent", problem: "refused" }];
    expect(stateFailures(compareTables(await read(sending(A)), await read(sending()), { original }))).toEqual([
      withdrawn(A),
    ]);
  });

  test("compares totals with an original read that has only counts", async () => {
    const lost = async (after) =>
      stateFailures(
        compareTables(await read(sending(A, B, C)), await read(after), { original: countsOf(sending(A, B)) }),
      );
    expect(await lost(sending(A, B))).toEqual([]);
    expect(await lost(sending(A))).toEqual([withdrawn(B), withdrawn(C)]);
  });
});

describe("counts", () => {
  const counted = (before, after, terms) => stateFailures(compareTables(countsOf(before), countsOf(after), terms));

  test("a table of a million routes is never listed, but the named prefixes are looked up", async () => {
    const asked = [];
    await read({ ...receiving(A, B), more: 1_000_000 }, [A, "2001:db8::/32", `${B}@red`], asked);
    expect(asked).toEqual([A, `to ${ISP}`]);
    const full = (...prefixes) => ({ ...receiving(...prefixes), more: 1_000_000 });
    expect(await failures(full(A, B), full(), { prefixes: [A] })).toEqual([noRoute(A)]);
    expect(await failures(full(A), { ...full(A), more: 900_000 })).toEqual([
      "routes from all sources (ipv4): 1000001 -> 900001",
    ]);
  });

  test.each([
    [100, 95, undefined, false],
    [100, 94, undefined, true],
    [8, 7, undefined, true],
    [8, 7, 20, false],
    [100, 99, 0, true],
  ])("a fall from %i to %i with the tolerance %s is a loss: %s", (from, to, tolerance, isLoss) => {
    const lost = counted(sending(...many(from)), sending(...many(to)), { tolerance });
    expect(lost).toEqual(isLoss ? [`prefixes sent to ${ISP} (ipv4 unicast): ${from} -> ${to}`] : []);
  });

  test("routes that move to another source are no loss, and the report says that counts have decided", () => {
    const comparison = compareTables(countsOf(receiving(A, B)), countsOf({ ...receiving(), igp: { eth1: [A, B] } }));
    expect(stateFailures(comparison)).toEqual([]);
    expect(comparisonLines("r1", comparison)).toContain("  compared by count: routes");
  });

  test("a removed session excuses as many as it has supplied", () => {
    const before = { peers: { [CUSTOMER]: { received: [A] }, [ISP]: { sent: [A, B, C] } } };
    const terms = takesDown({ sessions: [CUSTOMER] });
    expect(counted(before, sending(B, C), terms)).toEqual([]);
    expect(counted(before, sending(B), terms)).toEqual([`prefixes sent to ${ISP} (ipv4 unicast): 3 -> 1`]);
  });

  test("a removed upstream excuses neither the routes of the other, nor our own prefixes", () => {
    const upstream = { received: many(50) };
    const before = { peers: { [CUSTOMER]: upstream, [ISP]: { ...upstream, sent: [A, B] } } };
    expect(counted(before, sending(), takesDown({ sessions: [CUSTOMER] }))).toEqual([
      "routes from all sources (ipv4): 50 -> 0",
      `prefixes sent to ${ISP} (ipv4 unicast): 2 -> 0`,
    ]);
  });

  test("an excepted prefix lowers the required total by one", () => {
    expect(counted(sending(A, B, C), sending(B, C), { except: [A] })).toEqual([]);
    expect(counted(sending(A, B, C), sending(C), { except: [A, "2001:db8::/32"] })).toHaveLength(1);
  });

  test("received prefixes decide on a device that gives no routes", () => {
    expect(stateFailures(compareTables(withoutRoutes(receiving(A, B)), withoutRoutes(receiving(A))))).toEqual([
      "prefixes received from all peers (ipv4 unicast): 2 -> 1",
    ]);
  });

  test("a check that names prefixes does not start on counts alone, but an undo does", () => {
    const tables = countsOf(receiving(A));
    expect(startProblem(tables, UNKNOWN_ROUTING, { prefixes: [A] })).toContain("only counts of routes");
    expect(startProblem(tables, UNKNOWN_ROUTING, { prefixes: [A], isUndo: true })).toBeUndefined();
  });
});

test("a deleted prefix is exempt on another device only if one device is changed", () => {
  const deletes = { device: "r1", deletedPrefixes: [A] };
  const exempt = (...writes) => ["r1", "r2", "witness"].map(exemptDeletions(writes));
  expect(exempt(deletes, { device: "r1", deletedPrefixes: [B] })).toEqual(Array(3).fill([A, B]));
  expect(exempt(deletes, { device: "r2" })).toEqual([[A], undefined, undefined]);
});

describe("a stated loss", () => {
  const leaf = { peers: { [CUSTOMER]: { received: [A, B] }, [ISP]: { received: [B, C] } } };

  test("of a peer covers, on another device, the prefixes that only it supplies", async () => {
    const edge = (...all) => ({ peers: { [PARTNER]: { received: all }, [ISP]: { sent: all } } });
    const own = { name: "e1", tables: await read(edge(A, B)) };
    const except = statedExceptions([CUSTOMER], own, [{ name: "leaf", tables: await read(leaf) }]);
    expect(await failures(edge(A, B), edge(), { except })).toEqual([noRoute(B), withdrawn(B)]);
  });

  test("of one device's port covers its prefixes, and not the same port elsewhere", async () => {
    const tables = await read({ igp: { eth1: [A], eth2: [B] } });
    const lost = async (name) => {
      const except = statedExceptions(["r1:eth1"], { name, tables }, []);
      return stateFailures(compareTables(tables, await read({ igp: { eth2: [B] } }), { except }));
    };
    expect(await lost("r1")).toEqual([]);
    expect(await lost("r2")).toEqual(["interface eth1: up -> absent", noRoute(A)]);
  });

  test("of a port covers the BGP session in its subnet", async () => {
    const tables = await read({ ...leaf, igp: { eth2: [] } });
    const [{ groups }] = tables.at(-1).lists;
    groups.push({ protocol: "connected", port: "eth2", prefixes: ["203.0.113.4/30"] });
    expect(statedExceptions(["eth2"], { name: "leaf", tables }, [])).toEqual([
      "eth2",
      CUSTOMER,
      `${A}@default`,
      "203.0.113.4/30@default",
    ]);
  });

  test("names one prefix, peer or port", () => {
    const valid = [A, `${A}@red`, "2001:db8::/32", "2001:DB8::1@red", ISP, "Gi0/1.10", "r1:et-0/0/0:1"];
    expect(valid.filter((each) => !isStatement(each))).toEqual([]);
    expect(["", "*", "bgp", "a b", "10.0.0.0/33", "10.0.0/8", "10.0.0.256"].filter(isStatement)).toEqual([]);
  });
});

describe("the except that a failed check names", () => {
  const entriesOf = (comparison, omitted) =>
    exceptHint(comparison, omitted)[0]
      ?.split(/(?:except|expect-loss): /u)[1]
      .split(", ");

  function allowing(before, after, terms = {}) {
    const except = entriesOf(compareTables(before, after, terms));
    expect(stateFailures(compareTables(before, after, { ...terms, except }))).toEqual([]);
    return except;
  }

  test("allows a moved best path on a device that gives no routes, and still guards the other peers", () => {
    const router = (fromPartner, fromIsp = [A, B]) =>
      withoutRoutes({ peers: { [ISP]: { received: fromIsp }, [PARTNER]: { received: fromPartner } } });
    const except = allowing(router([A, B]), router([]));
    expect(except).toEqual([`${PARTNER} (ipv4 unicast)`]);
    expect(stateFailures(compareTables(router([A, B]), router([], [A]), { except }))).toHaveLength(1);
  });

  test("allows the prefixes of a removed customer on a router with a full table", async () => {
    const before = { peers: { [CUSTOMER]: { received: [A] }, [ISP]: { sent: [A, B] } }, more: 1_000_000 };
    const after = { ...sending(B), more: 1_000_000 };
    expect(allowing(await read(before), await read(after), takesDown({ sessions: [CUSTOMER] }))).toEqual([
      `${A}@default`,
    ]);
  });

  test("allows a prefix that another device has deleted, in its VRF only", async () => {
    const router = (received) => read({ vrf: "red", peers: { [PARTNER]: { received }, [ISP]: { sent: received } } });
    expect(allowing(await router([A, B]), await router([B]))).toEqual([`${A}@red`]);
  });

  test("is not the count of an uplink, which could then fall to zero", () => {
    const comparison = compareTables(countsOf(sending(A, B)), countsOf(sending(A)));
    expect(entriesOf(comparison)).toEqual(["each prefix that is no longer counted"]);
  });

  test("says when it is incomplete", async () => {
    const comparison = compareTables(await read(sending(...many(11))), await read(sending()));
    expect(entriesOf(comparison).slice(9)).toEqual([expect.any(String), "and the other lost prefixes"]);
  });

  test("is left out if a session is lost too, and in a report or a revert", async () => {
    expect(exceptHint(compareTables(await read(receiving(A)), await read({})))).toEqual([]);
    const report = { name: "r1", after: "b", ...compareTables(await read(receiving(A)), await read(receiving())) };
    const hasHint = (terms) =>
      stateReportLines({ kind: "rolled-back", state: [{ ...report, ...terms }] }).some((line) =>
        line.includes("--expect-loss"),
      );
    expect([{ checked: true }, {}, { checked: true, isUndo: true }].map(hasHint)).toEqual([true, false, false]);
  });
});
