/** The rules that the default check adds: whom it blames, what it predicts, and which evidence it waits for. */
import { describe, expect, test } from "vitest";
import { prefixLimits } from "../../../../analysis/health/removals.ts";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { firstAwaited, stillAwaited, withoutRenewed } from "../../../../plan/state/evidence.ts";
import { predictLosses } from "../../../../plan/state/predict-losses.ts";
import { readPrefixName } from "../../../../plan/state/prefix-names.ts";
import { settlingTime, whileConverging } from "../../../../plan/state/settling.ts";
import { judgeRound } from "../../../../server/intent/state/check-rounds.ts";
import { isUnrelated } from "../../../../plan/state/shared-blame.ts";
import { StateRead } from "../../../../plan/state/state-read.ts";
import { reportAfter } from "../../../../plan/state/state-report.ts";
import { stateFailures } from "../../../../plan/state/state-text.ts";
import { stateRow } from "../../../../plan/state/tables.ts";

const [A, B, LAN] = ["198.51.100.0/26", "198.51.100.64/26", "192.0.2.128/25"];
const [ISP, CUSTOMER] = ["203.0.113.2", "203.0.113.6"];
const REACH = { ports: [], cuts: [], filters: [], severs: [] };
const NO_REMOVALS = {
  sessions: [],
  severed: [],
  ports: [],
  discards: [],
  forwards: [],
  rejected: [],
  limits: [],
  narrowed: [],
  subnets: [],
  stubbed: [],
  deleted: [],
};

/** `peers` has the prefixes that each established peer supplies. */
function router(peers, isLanUp = true) {
  const rows = Object.entries(peers).map(([name, all]) =>
    stateRow("bgp-received", { name, detail: "ipv4 unicast", value: all.length }),
  );
  const groups = [
    { protocol: "bgp", port: "wan", prefixes: [...new Set(Object.values(peers).flat())] },
    { protocol: "connected", port: "lan", prefixes: isLanUp ? [LAN] : [] },
  ];
  return [
    { name: "interfaces", rows: [{ key: "lan", value: isLanUp ? "up" : "down" }] },
    { name: "bgp", rows: Object.keys(peers).map((key) => ({ key, value: "established" })) },
    { name: "bgp-received", rows, lists: rows.map(({ key, of }) => ({ key, groups: [{ prefixes: peers[of] }] })) },
    { name: "routes", rows: [{ key: "ebgp (ipv4)", value: 1 }], lists: [{ key: "all sources (ipv4)", groups }] },
  ];
}

function failures(before, after, { excused, down, ...fields } = {}) {
  const reach = { ...REACH, ...fields };
  const none = { interfaces: [], sessions: [] };
  const expected = { up: none, down: { ...none, ...down } };
  return stateFailures(compareTables(before, after, { reach, expected, blame: { reach, excused } }));
}

describe("blame", () => {
  const withdrawal = [router({ [ISP]: [A, B] }), router({ [ISP]: [B] })];
  const lostA = [`route to ${A} is lost`];

  test("a peer may withdraw a prefix, unless the change could have rejected it", () => {
    expect(failures(...withdrawal)).toEqual([]);
    expect(failures(...withdrawal, { filters: [CUSTOMER] })).toEqual([]);
    expect(failures(...withdrawal, { filters: [ISP] })).toEqual(lostA);
  });

  test("a prefix may go if the reads of all devices excuse it, or if a new summary covers it", () => {
    expect(failures(...withdrawal, { filters: [ISP], excused: [`${A}@default`] })).toEqual([]);
    const replaced = (prefix) => failures(withdrawal[0], router({ [ISP]: [B, prefix] }), { filters: [ISP] });
    expect([replaced("198.51.100.0/24"), replaced("0.0.0.0/0")]).toEqual([[], lostA]);
  });

  test("a session that the change could reset must be back with its prefixes", () => {
    expect(failures(router({ [ISP]: [A] }), router({ [ISP]: [] }), { cuts: [ISP] })).toEqual(lostA);
  });

  test("a prefix that has come back during the check may go again", async () => {
    const [whole, lacking] = withdrawal;
    const load = async () => ({ tables: whole });
    let report = { before: "first", isDefault: true, reach: { ...REACH, filters: [ISP] } };
    const losses = [];
    for (const tables of [lacking, lacking, whole, lacking]) {
      report = await reportAfter(report, { tables }, load);
      losses.push(stateFailures(report).length);
    }
    expect(losses).toEqual([1, 1, 0, 0]);
  });

  test("a neighbor may get another name", () => {
    const seeing = (...names) => [
      { name: "isis", rows: names.map((name) => stateRow("isis", { name, interface: "e1", value: "up" })) },
    ];
    expect([failures(seeing("a"), seeing("b")), failures(seeing("a", "c"), seeing("b")).length]).toEqual([[], 2]);
  });

  test("a host may unplug its port, unless the change touches it", () => {
    expect(failures(router({}), router({}, false))).toEqual([]);
    expect(failures(router({}), router({}, false), { ports: ["lan"] })).toEqual(["interface lan: up -> down"]);
  });

  test("a port that is shut down excuses its subnet, but a removed peer not its prefixes", () => {
    expect(failures(router({}), router({}, false), { ports: ["lan"], down: { interfaces: ["lan"] } })).toEqual([]);
    expect(failures(router({ [CUSTOMER]: [A] }), router({}), { down: { sessions: [CUSTOMER] } })).toEqual(lostA);
  });
});

describe("blame by the reads of all devices", () => {
  const NEIGHBOR = "10.0.0.1";
  const CHANGE = {
    linkPorts: [],
    changedPeers: [],
    mayReject: () => false,
    mayOriginate: () => false,
  };
  const watched = (before, after, change) => ({
    before: new StateRead(router(before)),
    after: new StateRead(router(after)),
    managedPeers: change?.managedPeers ?? [NEIGHBOR],
    change: change && { ...CHANGE, ...change },
  });
  const witness = watched({ [NEIGHBOR]: [A, B] }, { [NEIGHBOR]: [B] });
  const unrelated = (changed, others = [witness]) => isUnrelated(readPrefixName(A), [changed, ...others]);

  test("a witness may lose what a peer has withdrawn from the changed device, unless its policy may reject that", () => {
    const changed = (change) => watched({ [ISP]: [A, B] }, { [ISP]: [B] }, change);
    expect([unrelated(changed({})), unrelated(changed({ mayReject: () => true }))]).toEqual([true, false]);
  });

  test("it must not lose what the changed device still has", () => {
    expect(unrelated(watched({ [ISP]: [A] }, { [ISP]: [A] }, {}))).toBe(false);
  });

  test("it may lose what the changed device never had, unless that may originate it", () => {
    const changed = (change) => watched({ [ISP]: [B] }, { [ISP]: [B] }, change);
    expect([unrelated(changed({})), unrelated(changed({ mayOriginate: () => true }))]).toEqual([true, false]);
  });

  test("a removed session may take a prefix along only if its other peer has withdrawn it too", () => {
    const changed = watched({ [ISP]: [A] }, {}, {});
    const otherEdge = watched({ [CUSTOMER]: [A] }, { [CUSTOMER]: [] });
    expect([unrelated(changed), unrelated(changed, [witness, otherEdge])]).toEqual([false, true]);
  });

  test("a peer that the change could reset has withdrawn a prefix only if its others are back", () => {
    const reset = (left) => unrelated(watched({ [ISP]: [A, B] }, { [ISP]: left }, { cuts: [ISP] }));
    expect([reset([B]), reset([])]).toEqual([true, false]);
  });

  test("the changed device may lose what its managed neighbor has lost too", () => {
    const changed = watched({ [ISP]: [A, B] }, { [ISP]: [B] }, { managedPeers: [ISP], mayReject: () => true });
    const keeping = watched({ [NEIGHBOR]: [A] }, { [NEIGHBOR]: [A] });
    expect([unrelated(changed), unrelated(changed, [keeping])]).toEqual([true, false]);
  });
});

describe("predictions", () => {
  const read = new StateRead(router({ [ISP]: ["0.0.0.0/0", B], [CUSTOMER]: [A, B] }));
  const predicted = ({ addsSession = false, listsPrefixes = true, kept = [], ...removals }) =>
    predictLosses(read, { ...NO_REMOVALS, ...removals }, { addsSession, listsPrefixes, keptSubnets: new Set(kept) });

  test("a removed peer takes away what no other supplies, certainly so unless another is added", () => {
    expect(predicted({ sessions: [CUSTOMER] })).toMatchObject([{ prefixes: [A], isCertain: true }]);
    expect(predicted({ sessions: [CUSTOMER], addsSession: true })).toMatchObject([{ isCertain: false }]);
  });

  test("where prefixes are only counted, a removed peer is a loss if the others supply fewer", () => {
    const removing = (...sessions) => predicted({ sessions, listsPrefixes: false }).length;
    expect([removing(ISP), removing(ISP, CUSTOMER)]).toEqual([0, 2]);
  });

  test("a deleted static route is a loss if its prefix has no other", () => {
    const groups = [
      { protocol: "static", prefixes: [A, B] },
      { protocol: "ospf", prefixes: [B] },
    ];
    const tables = [
      { name: "routes", rows: [{ key: "static (ipv4)", value: 2 }], lists: [{ key: "all sources (ipv4)", groups }] },
    ];
    const losses = predictLosses(new StateRead(tables), { ...NO_REMOVALS, deleted: [A, B] }, { listsPrefixes: true });
    expect(losses).toMatchObject([{ prefixes: [A], isDeleted: true }]);
  });

  test("a policy takes away what it rejects and no other peer supplies", () => {
    const rejected = [{ row: { key: `${CUSTOMER} (ipv4 unicast)` }, prefixes: [A, B] }];
    expect(predicted({ rejected })).toMatchObject([{ prefixes: [A], isCertain: true }]);
  });

  test("a limit below the number of a peer's prefixes ends its session", () => {
    const limited = (line) => predicted({ limits: prefixLimits([{ words: `neighbor ${ISP} ${line}`, written: {} }]) });
    const lines = ["maximum-prefix 1", "maximum-prefix 2", "maximum-prefix 1 warning-only", "maximum-routes 0"];
    expect(lines.map((line) => limited(line).length)).toEqual([1, 0, 0, 0]);
  });

  test("a longer mask takes away the rest of a live subnet", () => {
    const narrowed = [LAN, "192.0.2.0/25"].map((prefix) => ({ port: "lan", prefix }));
    expect(predicted({ narrowed })).toMatchObject([{ prefixes: [LAN], isDeleted: true }]);
  });

  test("a port takes away the subnet of its hosts, but not that of a link to a peer", () => {
    expect(predicted({ ports: ["lan"] })).toMatchObject([{ table: "interfaces", prefixes: [LAN] }]);
    expect(predicted({ ports: ["lan"], severed: ["192.0.2.130"] })).toEqual([]);
    expect(predicted({ ports: ["lan"], kept: [LAN] })).toEqual([]);
  });

  test("where prefixes are only counted, an established session over a shut port is a loss", () => {
    expect(predicted({ severed: [ISP, "203.0.113.99"], listsPrefixes: false })).toMatchObject([{ row: { key: ISP } }]);
  });

  test("a static route takes a live prefix's path if it leads over another port, unless it is a fallback", () => {
    const route = { name: `${A}@default`, gateway: "192.0.2.130", distance: 10 };
    expect(predicted({ forwards: [route] })).toMatchObject([{ prefixes: [A], newPort: "lan", isCertain: true }]);
    const harmless = [{ distance: 21 }, { port: "wan" }, { gateway: "10.9.9.9" }, { name: "198.51.100.0/28" }];
    expect(predicted({ forwards: harmless.map((fields) => ({ ...route, ...fields })) })).toEqual([]);
  });

  test("a discard route takes addresses from a live prefix, but not from the default route", () => {
    expect(predicted({ discards: ["198.51.100.16/28@default", "10.0.0.0/8@default"] })).toMatchObject([
      { row: { key: A }, prefixes: ["198.51.100.16/28"] },
    ]);
  });
});

describe("counts", () => {
  const counting = (peers, detail = "ipv4 unicast") => [
    { name: "bgp", rows: Object.keys(peers).map((key) => ({ key, value: "established" })) },
    {
      name: "bgp-received",
      rows: Object.entries(peers).map(([name, value]) => stateRow("bgp-received", { name, detail, value })),
    },
  ];
  const routes = (value) => [{ name: "routes", rows: [{ key: "ospf (ipv4)", value }] }];

  test("may fall by what an untouched peer withdraws", () => {
    const reads = [counting({ [ISP]: 10, [CUSTOMER]: 2 }), counting({ [ISP]: 7, [CUSTOMER]: 2 })];
    expect(failures(...reads, { filters: [CUSTOMER] })).toEqual([]);
    expect(failures(...reads, { filters: [ISP] })).toHaveLength(1);
  });

  test("of an EVPN may fall by half, and further only if the plan removes a member", () => {
    const fall = (to, reach) =>
      failures(counting({ [ISP]: 10 }, "l2vpn evpn"), counting({ [ISP]: to }, "l2vpn evpn"), {
        filters: [ISP],
        ...reach,
      });
    expect([fall(6), fall(4).length, fall(0, { movesOverlay: true })]).toEqual([[], 1, []]);
  });

  test("may fall by a neighbor's deleted subnet, and by the prefixes of its stated peer", () => {
    const lost = (terms) => stateFailures(compareTables(routes(8), routes(7), { reach: REACH, ...terms })).length;
    const statedElsewhere = counting({ [CUSTOMER]: 1 })[1].rows;
    expect([lost({}), lost({ deleted: ["192.0.2.20/30"] }), lost({ statedElsewhere })]).toEqual([1, 0, 0]);
  });
});

describe("settling", () => {
  const seconds = (change, fields = { keepsSessions: true }, settle = 60) => {
    const report = { isDefault: true, changes: [{ key: A, verdict: "loss", ...change }], ...fields };
    return settlingTime(report, settle);
  };
  const lostRoute = { table: "routes", prefix: A, before: "present", since: 0 };

  test("is short for a prefix while all sessions stay up, unless the request raises it", () => {
    expect([seconds(lostRoute), seconds({ ...lostRoute, table: "bgp-sent" })]).toEqual([15, 7]);
    expect([seconds(lostRoute, {}), seconds(lostRoute, undefined, 120)]).toEqual([35, 120]);
  });

  test("is not shortened while a session is down on any device", () => {
    const session = { table: "bgp", key: ISP, before: "established", verdict: "loss" };
    const [report] = whileConverging([{ changes: [{ ...lostRoute, verdict: "loss" }] }, { changes: [session] }]);
    expect(settlingTime(report, 60)).toBe(60);
  });

  test("does not end for a leak that only the read before a lost login has shown", async () => {
    const leak = { table: "bgp-sent", key: `${A} to ${ISP}`, prefix: A, after: "present", verdict: "loss", since: 0 };
    const stateReport = { device: "r1", name: "r1", isDefault: true, changes: [leak], notCompared: [] };
    const finalAfter = async (failedReads) => {
      const devices = { r1: { device: "r1", stateTiming: { settleSeconds: 60 }, stateReport, failedReads } };
      const transactions = { get: () => ({ plan: "p", devices }), update: async () => undefined };
      return (await judgeRound({ store: { transactions } }, "t", { reads: [], seconds: 5 })).settleSeconds;
    };
    expect(await Promise.all([0, 1, 2, 3].map(finalAfter))).toEqual([1, 6, 6, 1]);
  });

  test("lets a late loss show that it lasts", () => {
    expect(seconds({ ...lostRoute, since: 100 })).toBe(107);
  });

  test("does not apply to a leak, which a second read confirms", () => {
    expect(seconds({ table: "bgp-sent", prefix: A, after: "present", since: 4 }, {})).toBe(5);
  });
});

describe("evidence", () => {
  const read = (session, adjacency) => [
    { name: "bgp", rows: [{ key: ISP, value: "established", ...session }] },
    { name: "ospf", rows: [{ key: "192.0.2.9 on e1", of: "e1", value: "full", ...adjacency }] },
  ];
  const counted = (sent, received) => ({ hold: 90, messages: { sent, received } });
  const first = firstAwaited([ISP, "e1"], read(counted(7, 7), { expires: 32 }), 0);
  const open = (tables, seconds) => stillAwaited(first, tables, seconds).map(({ table }) => table);

  test("is awaited only of what the change could cut, for its own timer or else the default", () => {
    expect(first.map(({ seconds }) => seconds)).toEqual([92, 50]);
    expect(firstAwaited(["*"], read(), 0).map(({ seconds }) => seconds)).toEqual([182, 42]);
    expect(firstAwaited(["e2", CUSTOMER], read(), 0)).toEqual([]);
  });

  test("has whole seconds, because the journal stores no fractions", () => {
    expect(firstAwaited([ISP], read(), 0.4)[0].seconds).toBe(183);
  });

  test("is a session that is younger than the write", () => {
    expect([3, 60].map((uptime) => withoutRenewed(first, read({ uptime }), 10).length)).toEqual([1, 2]);
  });

  test("is a message each way, or the end of the timer", () => {
    expect(open(read(counted(8, 7), { expires: 27 }), 5)).toEqual(["bgp", "ospf"]);
    expect(open(read(counted(8, 8), { expires: 27 }), 5)).toEqual(["ospf"]);
    expect(open(read(counted(8, 7), { expires: 37 }), 5)).toEqual(["bgp", "ospf"]);
    expect(open(read(counted(7, 7)), 92)).toEqual([]);
  });
});
