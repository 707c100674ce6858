import { expect, test } from "vitest";
import { compareTables } from "../../../../plan/state/compare-tables.ts";
import { gainedRows } from "../../../../plan/state/gained-rows.ts";
import { rowText, stateFailures } from "../../../../plan/state/state-text.ts";
import { stateRow } from "../../../../plan/state/tables.ts";

const table = (name, rows) => ({ name, rows: Object.entries(rows).map(([key, value]) => ({ key, value })) });
const neighbor = (name, port) => ({ name, rows: [stateRow(name, { name: "a", value: "up", interface: port })] });
const gains = (before, after) => gainedRows(before, after).map(rowText);
const losses = (before, after, gained) => stateFailures(compareTables(before, after, { gained }));

test("a neighbor that has come up is a gain, and one that stays down is none", () => {
  const before = table("ospf", { a: "full", b: "init" });
  const after = table("ospf", { a: "full", b: "full", c: "full", d: "init" });
  expect(gains([before], [after])).toEqual(["OSPF neighbor b", "OSPF neighbor c"]);
});

test("a count is a gain only if it was zero", () => {
  const before = table("routes", { bgp4: 1, ospf4: 0 });
  expect(gains([before], [table("routes", { bgp4: 9, ospf4: 3 })])).toEqual(["routes from ospf4"]);
});

test("a table that was not read before has no gains, and the other tables keep theirs", () => {
  const before = [{ name: "routes", problem: "refused" }, table("ospf", {})];
  expect(gains(before, [table("routes", { ospf4: 3 }), table("ospf", { a: "full" })])).toEqual(["OSPF neighbor a"]);
});

test("a new BGP session to an old OSPF neighbor is a gain, which does not cover that neighbor", () => {
  const before = [table("bgp", {}), neighbor("ospf", "eth0")];
  const after = [table("bgp", { a: "established" }), neighbor("ospf", "eth0")];
  const gained = gainedRows(before, after);
  expect(losses(after, before, gained)).toEqual([]);
  expect(losses(after, [table("bgp", {}), table("ospf", {})], gained)).toEqual([
    "OSPF neighbor a on eth0: up -> absent",
  ]);
});

test.each(["*", "lldp"])("a gain named %s covers no other row", (key) => {
  const before = [table("lldp", { a: "present", [key]: "present" })];
  expect(losses(before, [table("lldp", {})], [{ table: "lldp", key }])).toEqual(["LLDP neighbor a: present -> absent"]);
});

test.each([
  ["eth1", "eth1"],
  ["GigabitEthernet0/1", "Gi0/1"],
  ["Ethernet1", "Et1"],
  ["ge-0/0/0", "ge-0/0/0.0"],
])("the gained interface %s covers a neighbor that came up later on %s", (key, shown) => {
  const before = [table("interfaces", { [key]: "up" }), neighbor("ospf", shown)];
  const after = [table("interfaces", { [key]: "down" }), table("ospf", {})];
  expect(losses(before, after, [{ table: "interfaces", key }])).toEqual([]);
  expect(losses(before, after, [])).toHaveLength(2);
});

test.each(["Gi0/1.20", "Gi0/10", "Te0/1"])("a gained GigabitEthernet0/1 does not cover a neighbor on %s", (shown) => {
  const gained = [{ table: "interfaces", key: "GigabitEthernet0/1" }];
  expect(losses([neighbor("ospf", shown)], [table("ospf", {})], gained)).toHaveLength(1);
});

test("a gained interface does not cover its subinterfaces", () => {
  const state = (status) => [table("interfaces", { eth1: status, "eth1.20": status })];
  const gained = [{ table: "interfaces", key: "eth1" }];
  expect(losses(state("up"), state("down"), gained)).toEqual(["interface eth1.20: up -> down"]);
});

test("a gained session covers the prefixes that it received later", () => {
  const received = (value) => [{ name: "bgp-received", rows: [stateRow("bgp-received", { name: "a", value })] }];
  expect(losses(received(9), received(0), [{ table: "bgp", key: "a" }])).toEqual([]);
  expect(losses(received(9), received(0), [{ table: "interfaces", key: "a" }])).toHaveLength(1);
});

test("an interface is no gain if it had a neighbor while it was down", () => {
  const state = (status) => [table("interfaces", { eth1: status, eth2: status }), neighbor("lldp", "eth1")];
  expect(gains(state("down"), state("up"))).toEqual(["interface eth2"]);
});
