import { expect, test } from "vitest";
import { nestedDiff } from "../../../../plan/review/nested-diff.ts";
import { findRows, parentsOf, reviewRows } from "../../../../plan/review/review-rows.ts";

const vlan = (id, name) => ({ op: "create", path: `/a:vlans/vlan[id='${id}']`, after: { id, name } });
const blocks = [
  { title: "r1..r3", devices: ["r1", "r2", "r3"], lines: nestedDiff([vlan(10, "voice"), vlan(20, "lab")]), notes: [] },
  { title: "core", devices: ["core"], lines: nestedDiff([vlan(30, "guest")]), notes: [] },
];

test.each([
  ["VLAN 20", ["r1..r3", "vlans", "vlan 20", 'name "lab"']],
  ["guest", ["core", "vlans", "vlan 30", 'name "guest"']],
  ["r2", ["r1..r3", "vlans", "vlan 10", 'name "voice"', "vlan 20", 'name "lab"']],
  ["absent", []],
])("a search for %s keeps parents and children", (text, rows) => {
  expect(findRows(blocks, text).map((row) => row.text)).toEqual(rows);
});

test("a page that starts inside a block names its parents", () => {
  expect([5, 6, 99].map((index) => parentsOf(reviewRows(blocks), index))).toEqual([
    ["r1..r3", "vlans", "vlan 20"],
    [],
    [],
  ]);
});
