/** What the default check excuses beside the device that it changes. */
import { expect, test } from "vitest";
import { neighborhoodOf } from "../../../../analysis/health/neighborhood.ts";
import { defaultState } from "../../../../analysis/health/plan-state.ts";
import { findLinks } from "../../../../analysis/links/find-links.ts";
import { reportAfter } from "../../../../plan/state/state-report.ts";
import { stateFailures, stateReportLines } from "../../../../plan/state/state-text.ts";
import { planTerms } from "../../../../plan/review/header-review.ts";
import { planNeighbors } from "../../../../server/delivery/plans/planning/plan-neighbors.ts";
import { changeDifferences } from "../../../../server/delivery/plans/carry/compare-changes.ts";
import { withLinkGroups } from "../../../../server/delivery/transactions/link-groups.ts";
import { withStateReports } from "../../../../server/intent/state/state-subjects.ts";

const port = (name, address) => ({ name, enabled: true, addresses: [address] });
const router = (name, ...ports) => ({ device: name, name, facts: { ports, peers: [] } });
const ROUTERS = [
  router("e1", port("core", "10.0.0.1/30"), port("isp", "192.0.2.1/30"), port("lan", "198.51.100.1/24")),
  router("e2", port("core", "10.0.0.2/30")),
];
const change = ({ interfaces = [], sessions = [], deletedPrefixes = [] }) => ({
  down: { interfaces, sessions },
  except: [],
  deletedPrefixes,
});

function neighborhood(changes) {
  const links = findLinks(new Set(Object.keys(changes)), ROUTERS);
  const devices = new Map(ROUTERS.map((each) => [each.device, each]));
  return neighborhoodOf({ links, devices }, new Map(Object.entries(changes)));
}

/** What the transaction of e1 alone expects of e2. */
async function witness(changes, documents) {
  const state = { ...defaultState([], []), reach: { ports: [], cuts: [], filters: [], severs: [] } };
  const e1 = { progress: { device: "e1", reference: { name: "e1" }, operations: 1 }, state };
  const store = { plan: async () => undefined, documents };
  const [{ witnessReports }] = await withStateReports(store, "p", [e1], { neighborhood: neighborhood(changes) });
  return witnessReports[0];
}

test("a neighbor that the same plan changes in another transaction may lose what the plan lists for it", async () => {
  const e2 = change({ sessions: ["203.0.113.9"], deletedPrefixes: ["203.0.113.0/25@default"] });
  expect(await witness({ e1: change({}), e2 })).toMatchObject({
    device: "e2",
    down: { sessions: ["203.0.113.9"] },
    deleted: ["203.0.113.0/25@default"],
  });
  expect(await witness({ e1: change({}) })).toMatchObject({ down: { sessions: [] }, deleted: undefined });
});

test("the review and the outcome name the neighbors beyond the limit", async () => {
  const numbers = Array.from({ length: 103 }, (_, index) => index + 1);
  const hub = router("hub", ...numbers.map((number) => port(`to${number}`, `10.0.${number}.1/30`)));
  const all = [hub, ...numbers.map((number) => router(`spoke${number}`, port("up", `10.0.${number}.2/30`)))];
  const network = { links: findLinks(new Set(["hub"]), all), devices: new Map(all.map((each) => [each.device, each])) };
  const state = { ...defaultState([], []), reach: { ports: [], cuts: [], filters: [], severs: [] } };
  const documents = { get: async () => new TextEncoder().encode(JSON.stringify({ state })) };
  const store = { plan: async () => undefined, documents };
  const request = { sections: [{ device: "hub", section: "hub-section", operations: 1 }], options: {} };
  const { header, contents } = await planNeighbors({ store }, request, { linksOf: async () => network });
  const rest = "spoke101..spoke103 (a transaction reads at most 100 neighbors)";
  const approval = { policy: "default", count: 1, author: "may-approve" };
  const terms = planTerms({ ...header, policy: "all-or-nothing", scope: {}, sections: {}, approval });
  expect(terms.filter((line) => line.includes("spoke"))).toEqual([
    "The state check also reads spoke1..spoke100.",
    `Not checked: ${rest}.`,
  ]);

  const opened = { progress: { device: "hub", reference: { name: "hub" }, operations: 1 }, state };
  const [{ stateReport, witnessReports }] = await withStateReports(store, "p", [opened], contents);
  expect(witnessReports).toHaveLength(100);
  const healthy = { ...stateReport, after: "read", compared: ["interfaces"], notCompared: [] };
  expect(stateReportLines({ kind: "applied", state: [healthy] })).toEqual([
    "state before and after: no difference in interfaces",
    `  not checked: ${rest}`,
  ]);
});

test.for([
  ["a named witness", ["hub"], [{ device: "spoke102", name: "spoke102" }], ["spoke101", "spoke103"]],
  ["changed or read by another transaction", ["hub", "spoke101"], [], ["spoke103"]],
])("the review does not call a neighbor unchecked that is %s", async ([, changed, witnesses, unchecked]) => {
  const numbers = Array.from({ length: 103 }, (_, index) => index + 1);
  const hub = router("hub", ...numbers.map((number) => port(`to${number}`, `10.0.${number}.1/30`)));
  const across = { 101: [port("side", "10.1.0.1/30")], 102: [port("side", "10.1.0.2/30")] };
  const spoke = (number) => router(`spoke${number}`, port("up", `10.0.${number}.2/30`), ...(across[number] ?? []));
  const all = [hub, ...numbers.map(spoke)];
  const network = { links: findLinks(new Set(changed), all), devices: new Map(all.map((each) => [each.device, each])) };
  const state = { ...defaultState([], witnesses), reach: { ports: [], cuts: [], filters: [], severs: [] } };
  const store = { documents: { get: async () => new TextEncoder().encode(JSON.stringify({ state })) } };
  const sections = changed.map((device) => ({ device, section: `${changed.length}-${device}`, operations: 1 }));
  const request = { sections, options: { policy: "per-device" } };
  const { header } = await planNeighbors({ store }, request, { linksOf: async () => network });
  expect(header.neighbors.unchecked).toEqual(unchecked);
});

test("a prefix that every device deletes is gone for good, but one that only some delete may be moving", () => {
  const [gone, moved] = ["203.0.113.0/25@default", "203.0.113.128/25@default"];
  const changes = { e1: change({ deletedPrefixes: [gone, moved] }), e2: change({ deletedPrefixes: [gone] }) };
  expect(neighborhood(changes).deletedEverywhere).toEqual([gone]);
});

test("each report names the prefixes of the whole plan by a digest, and may lose them", async () => {
  const gone = "203.0.113.0/25";
  const stored = new Map();
  const put = async (text) => {
    stored.set("listed", JSON.parse(text));
    return "listed";
  };
  const report = await witness({ e1: change({ deletedPrefixes: [gone] }) }, { put });
  expect(report).toMatchObject({ deleted: undefined, listed: "listed" });

  const routes = (...prefixes) => {
    const lists = [{ key: "all sources (ipv4)", groups: [{ protocol: "ospf", port: "core", prefixes }] }];
    return [{ name: "routes", rows: [{ key: "ospf (ipv4)", value: prefixes.length }], lists }];
  };
  stored.set("first", { tables: routes(gone, "192.0.2.64/26", "198.51.100.0/24") });
  const after = { tables: routes("198.51.100.0/24") };
  const compared = await reportAfter({ ...report, before: "first" }, after, async (digest) => stored.get(digest));
  expect(stateFailures(compared)).toEqual(["route to 192.0.2.64/26 is lost"]);
});

test("a shut port takes along the subnet of its link to an unmanaged peer, but not one with hosts", () => {
  const { prefixes } = neighborhood({ e1: change({ interfaces: ["isp", "lan"] }) });
  expect(prefixes).toEqual(["192.0.2.0/30", "192.0.2.1/32"]);
});

test("the default check takes no wildcard and no table from another check", () => {
  expect(defaultState([{ check: "interfaces", except: ["*", "eth*", "bgp", "eth7"] }], []).except).toEqual(["eth7"]);
});

test("an approval covers fewer expected losses, but no further one", () => {
  const parts = (losses) => ({ common: new Map(), devices: new Map(), losses });
  expect(changeDifferences(parts(["core on e2"]), parts([]))).toEqual([]);
  expect(changeDifferences(parts([]), parts(["core on e2"]))).toEqual(["it expects further losses: core on e2"]);
});

const editing = (ports, more = {}) => ({ ...change({}), reach: { ports, cuts: [], filters: [], severs: [], ...more } });

test.each([
  ["both change their end", editing(["core"]), "direct", ["e1", "e1"]],
  ["one changes another port", editing(["lan"]), "direct", [undefined, undefined]],
  ["one is managed in band", editing(["core"], { isInBand: true }), "direct", [undefined, undefined]],
  ["their commit classes differ", editing(["core"]), "self-guarded", [undefined, undefined]],
])("which neighbors are written at once: %s", (_, e1, commitClass, groups) => {
  const devices = [
    { device: "e1", commitClass },
    { device: "e2", commitClass: "direct" },
  ];
  const grouped = withLinkGroups(devices, neighborhood({ e1, e2: editing(["core"]) }));
  expect(grouped.map(({ linkGroup }) => linkGroup)).toEqual(groups);
});
