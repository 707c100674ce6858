/** What the default check makes of a new subnet, a stub area and a peer group. */
import { describe, expect, test } from "vitest";
import { changeReach } from "../../../../analysis/health/change-reach.ts";
import { changedSettings } from "../../../../analysis/health/changed-settings.ts";
import { differingSettings } from "../../../../analysis/health/group-settings.ts";
import { isManagedInBand } from "../../../../analysis/health/in-band.ts";
import { newSubnets, stubbedSources } from "../../../../analysis/health/removals.ts";
import { readFacts } from "../../../../analysis/links/read-facts.ts";
import { planLosses } from "../../../../plan/filters/route-warnings.ts";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { predictLosses } from "../../../../plan/state/predict-losses.ts";
import { StateRead } from "../../../../plan/state/state-read.ts";
import { stateFailures } from "../../../../plan/state/state-text.ts";
import { filterChanges } from "../../../../services/filters/filter-changes.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

const { profile, schema, read } = await cliModel("frr");
const LAN = "192.0.2.64/26";
const LAB = "10.8.0.0/24";
const ANYWHERE = "0.0.0.0/0";
const NO_REMOVALS = { sessions: [], severed: [], ports: [], discards: [], forwards: [], rejected: [], limits: [] };

/** Each group is `[protocol, port, ...prefixes]`. */
function tablesOf(...paths) {
  const groups = paths.map(([protocol, port, ...prefixes]) => ({ protocol, port, prefixes }));
  return [
    { name: "bgp", rows: [{ key: "10.255.0.1", value: "established" }] },
    { name: "routes", rows: [{ key: "ospf (ipv4)", value: 1 }], lists: [{ key: "all sources (ipv4)", groups }] },
  ];
}

function planned(before, after) {
  const change = { profile, schema, before: read(before), after: read(after) };
  const settings = changedSettings(change, []);
  const reach = changeReach({
    ...filterChanges(profile, change.before, change.after),
    settings,
    facts: readFacts(change.before, profile),
    takesDown: { interfaces: [], sessions: [] },
    listsRoutes: true,
    differingSettings: differingSettings(change, settings),
  });
  return { change, reach };
}

function refusals({ change, reach }, tables, otherDevices = []) {
  const found = { subnets: newSubnets(change, reach.ports), stubbed: stubbedSources(change, reach) };
  const removals = { ...NO_REMOVALS, narrowed: [], deleted: [], ...found };
  const losses = predictLosses(new StateRead(tables), removals, { listsPrefixes: true });
  const device = { name: "r1", state: { onLoss: "undo" }, routes: { losses } };
  return planLosses([device, ...otherDevices]);
}

describe("a new subnet", () => {
  const tables = tablesOf(["ospf", "up", LAN, "10.0.0.0/30", "10.255.0.1/32", "10.255.1.53/32"]);
  const adding = (lines, others?) => refusals(planned("", `interface lan\n ${lines}`), tables, others);

  test.for(["192.0.2.65/26", "192.0.2.66/26"])("is refused if the router has a route to it: %s", (address) => {
    const problem = `r1 would lose its path to ${LAN}: that subnet is in use elsewhere, and lan would get it too`;
    expect(adding(`ip address ${address}`)).toEqual([{ problem, statements: [LAN] }]);
  });

  test("is refused if it is the address of a BGP peer", () => {
    expect(adding("ip address 10.255.0.1/32")).toMatchObject([{ statements: ["10.255.0.1/32"] }]);
  });

  test.for([
    ["unused", "ip address 192.0.2.129/26"],
    ["an anycast address", "ip address 10.255.1.53/32"],
    ["the second end of a link", "ip address 10.0.0.2/30"],
    ["on a port with OSPF", "ip address 192.0.2.66/26\n ip ospf area 0\nrouter ospf"],
    ["on a port with OSPFv3", "ip address 192.0.2.66/26\n ipv6 ospf6 area 0"],
    ["that of a new peer", "ip address 192.0.2.66/26\nrouter bgp 64500\n neighbor 192.0.2.65 remote-as 64501"],
    ["behind a shared gateway", "ip address 192.0.2.66/26\n vrrp 1 ip 192.0.2.126"],
  ])("may be %s", ([, lines]) => {
    expect(adding(lines)).toEqual([]);
  });

  test("is not that of a port that is only enabled", () => {
    const port = "interface lan\n ip address 192.0.2.66/26";
    expect(refusals(planned(`${port}\n shutdown`, port), tables)).toEqual([]);
  });

  test("may move from another device of the plan", () => {
    const old = { name: "r2", routes: { losses: [] }, deletedPrefixes: [LAN] };
    expect(adding("ip address 192.0.2.65/26", [old])).toEqual([]);
  });
});

describe("a stub area or NSSA", () => {
  const ospf = "interface up\n ip address 10.1.0.2/30\n ip ospf area 1\nrouter ospf\n redistribute static";
  const making = (type, more = "") => planned(more + ospf, `${more}${ospf}\n area 1 ${type}`);

  test("a stub is refused on a router that redistributes routes and has no other area", () => {
    const tables = tablesOf(["static", "lab", LAB, ANYWHERE]);
    const backbone = "interface core\n ip address 10.0.0.1/30\n ip ospf area 0\n";
    const problem = `r1 would stop advertising ${LAB} in OSPF: a stub area carries no redistributed routes`;
    expect(refusals(making("stub"), tables)).toEqual([{ problem, statements: [LAB] }]);
    expect([refusals(making("nssa"), tables), refusals(making("stub", backbone), tables)]).toEqual([[], []]);
  });

  test("its default route replaces a route if it is new or leads the same way", () => {
    const lost = (before, { reach } = making("nssa")) => {
      const after = tablesOf(["ospf", "up", ANYWHERE]);
      return stateFailures(compareTables(tablesOf(...before), after, { reach, blame: { reach } })).length;
    };
    const sameWay = [["ospf", "up", ANYWHERE, LAB]];
    const fromInside = ["ospf", "down", LAB];
    expect([lost(sameWay), lost([fromInside])]).toEqual([0, 0]);
    expect(lost([["ospf", "up", ANYWHERE], fromInside])).toBe(1);
    expect(lost(sameWay, making("range 10.1.0.0/16"))).toBe(1);
  });
});

describe("a peer that joins a group", () => {
  const PEER = "203.0.113.2";
  const router = (lines, family) =>
    [
      "route-map IN permit 10\nroute-map NONE deny 10\nrouter bgp 64500",
      ` neighbor ${PEER} remote-as 64501${lines}`,
      ` address-family ipv4 unicast\n  ${family}`,
    ].join("\n");
  const joining = (setting, more = "") => {
    const before = router(more, `neighbor ${PEER} route-map IN in`);
    const after = router(`${more}\n neighbor G peer-group\n neighbor ${PEER} peer-group G`, `neighbor G ${setting}`);
    return planned(before, after).reach;
  };

  test("may still withdraw prefixes if its policy stays the same", () => {
    const { filters, policies, cuts } = joining("route-map IN in");
    expect({ filters, policies }).toEqual({ filters: [], policies: undefined });
    expect(cuts).toContain(PEER);
  });

  test("is judged by the policy of the group", () => {
    expect(joining("route-map NONE in")).toMatchObject({ filters: [], policies: [PEER] });
  });

  test("may lose any prefix by a setting that is not evaluated, or beside a listen range", () => {
    expect(joining("distribute-list 10 in").filters).toContain(PEER);
    expect(joining("route-map IN in", "\n bgp listen range 10.0.0.0/8 peer-group G").filters).toContain(PEER);
  });
});

test.each([
  ["10.255.0.1", [], true],
  ["192.0.2.1", [], false],
  ["198.51.100.1", [], false],
  ["192.0.2.1", [{ impact: "management-path" }], true],
])("a session to %s with the operations %j is in band: %s", (address, operations, isInBand) => {
  const text = "interface lo\n ip address 10.255.0.1/32\nexit\ninterface mgmt0\n ip address 192.0.2.1/24\nexit\n";
  expect(isManagedInBand({ profile, before: read(text) }, operations, address)).toBe(isInBand);
});

test("a stated IPv6 management address is in band in any spelling", () => {
  const before = read("interface lo\n ipv6 address 2001:db8::1/128\nexit\n");
  const stated = { ...profile, options: { managementAddress: "2001:DB8:0::1" } };
  expect(isManagedInBand({ profile: stated, before }, [], "127.0.0.1")).toBe(true);
});
